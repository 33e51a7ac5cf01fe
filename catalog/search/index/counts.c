#include "catalog/search/index/counts.h"

#include <errno.h>
#include <search.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/postings.h"
#include "catalog/search/index/words.h"

#define PENDING_MAX 256 /* listings that are tokenized together */

struct node {
	struct catalog_span term;
	uint32_t count;
};

static int compare(const void *a, const void *b)
{
	const struct node *x = a, *y = b;

	if (x->term.len != y->term.len)
		return x->term.len < y->term.len ? -1 : 1;
	return memcmp(x->term.bytes, y->term.bytes, x->term.len);
}

static struct node *find(const struct catalog_index_counts *counts, struct catalog_span term)
{
	struct node **found = tfind(&(struct node){.term = term}, &counts->tree, compare);

	return found != NULL ? *found : NULL;
}

static int add_term(struct catalog_index_counts *counts, struct catalog_span term, uint32_t count)
{
	struct node *node = find(counts, term);

	if (node != NULL) {
		node->count += count;
		return 0;
	}
	node = malloc(sizeof *node + term.len);
	if (node == NULL)
		return -ENOMEM;
	memcpy(node + 1, term.bytes, term.len);
	*node = (struct node){{(const uint8_t *)(node + 1), term.len}, count};
	if (tsearch(node, &counts->tree, compare) != NULL)
		return 0;
	free(node);
	return -ENOMEM;
}

int catalog_index_counts_flush(struct catalog_index_counts *counts)
{
	struct catalog_index_words *words = counts->pending;
	struct catalog_span term;
	size_t first, count;
	int r;

	if (words == NULL)
		return 0;
	r = catalog_index_words_sort(words);
	for (size_t i = 0; r == 0 && catalog_index_words_term(words, i, &term, &first, &count); i++)
		if (first == CATALOG_INDEX_POSTINGS_COUNTED ||
		    term.bytes[term.len - 1] == CATALOG_INDEX_TEXT_WORD)
			r = add_term(counts, term, (uint32_t)count);
	catalog_index_words_free(words);
	counts->pending = NULL;
	return r;
}

int catalog_index_counts_add(struct catalog_index_counts *counts,
			     const struct catalog_member *member,
			     const struct catalog_value *listing)
{
	uint32_t slot = 0;
	int r = 0;

	if (counts->pending == NULL)
		r = catalog_index_words_new(counts->lender, PENDING_MAX, &counts->pending);
	if (r == 0)
		r = catalog_index_words_begin(counts->pending, &slot);
	if (r == 0)
		r = catalog_index_words_add(counts->pending, member, listing, 0);
	return r == 0 && slot + 1 == PENDING_MAX ? catalog_index_counts_flush(counts) : r;
}

uint32_t catalog_index_counts_get(const struct catalog_index_counts *counts,
				  struct catalog_span term)
{
	const struct node *node = counts != NULL ? find(counts, term) : NULL;

	return node != NULL ? node->count : 0;
}

void catalog_index_counts_close(struct catalog_index_counts *counts)
{
	catalog_index_words_free(counts->pending);
	tdestroy(counts->tree, free);
	counts->pending = NULL;
	counts->tree = NULL;
}
