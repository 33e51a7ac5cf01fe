#include "catalog/search/query/index.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/impact.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/query.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/query/facet_filter.h"
#include "catalog/search/query/index_query.h"
#include "catalog/search/query/shorten.h"
#include "catalog/search/query/spell.h"
#include "catalog/search/text/text.h"
#include "catalog/store/integrity.h"

/* Where a query has the filter of a facet. */
static const char **filter_of(struct catalog_query *query, enum catalog_index_facet facet)
{
	if (facet == CATALOG_INDEX_FACET_MEMBER && query->member != NULL)
		return &query->member;
	if (facet == CATALOG_INDEX_FACET_COUNTRY && query->country != NULL)
		return &query->country;
	if (facet == CATALOG_INDEX_FACET_THEME && query->theme != NULL)
		return &query->theme;
	return &query->values[facet];
}

/* Count a facet over what is found without its own filter, by a search of its own. */
static int count_freely(struct catalog_txn *txn, const struct catalog_query *query,
			enum catalog_index_facet facet, struct catalog_found *found)
{
	struct catalog_query free_query = *query;
	struct catalog_found other;
	struct catalog_facet counted;
	const char *why;
	uint32_t none;
	int r;

	*filter_of(&free_query, facet) = NULL;
	free_query.facets = UINT32_C(1) << facet;
	free_query.cursor = NULL;
	free_query.vectors = NULL;
	free_query.explain = free_query.gather = free_query.continues = false;
	free_query.offset = 0;
	free_query.limit = 1;
	r = catalog_index_query_run(txn, &free_query, &other, &none, &why);
	if (r != 0)
		return r;
	counted = found->facets[facet];
	found->facets[facet] = other.facets[facet];
	other.facets[facet] = counted;
	found->partial = found->partial || other.partial;
	catalog_index_found_close(&other);
	return 0;
}

int catalog_index_find(struct catalog_txn *txn, const struct catalog_query *query,
		       struct catalog_found *ret_found, const char **ret_why)
{
	struct catalog_found found;
	struct catalog_query searched = *query;
	uint32_t free_facets = 0, left;
	char *shortened = NULL;
	int r = catalog_index_query_run(txn, query, &found, &free_facets, ret_why);

	if (r == -E2BIG || r == -ESTALE) { /* a long question's cursor is for the shortened text */
		int status = catalog_index_shorten(txn, query, &shortened);

		if (status != 0)
			return status == -ENOENT ? r : status;
		searched.text = shortened;
		r = catalog_index_query_run(txn, &searched, &found, &free_facets, ret_why);
	}
	if (r != 0) {
		free(shortened);
		return catalog_integrity_report(r);
	}
	found.shortened = shortened;
	left = catalog_index_facet_filter_of(query) & ~free_facets;
	for (int f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++)
		if ((left >> f & 1) != 0)
			r = count_freely(txn, &searched, (enum catalog_index_facet)f, &found);
	if (r == 0)
		*ret_found = found;
	else
		catalog_index_found_close(&found);
	return r;
}

void catalog_index_found_close(struct catalog_found *found)
{
	for (size_t i = 0; i < found->count; i++) {
		free(found->hits[i].explanation);
		free(found->hits[i].missing);
		free(found->hits[i].by_translation);
		free(found->hits[i].matched);
	}
	free(found->hits);
	free(found->shortened);
	free(found->did_you_mean);
	free(found->cursor);
	free(found->understood);
	for (size_t f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		catalog_index_suggest_close(&found->facets[f]);
	*found = (struct catalog_found){0};
}

int catalog_index_search(struct catalog_txn *txn, const struct catalog_query *query,
			 struct catalog_hit *ret_hits, size_t *ret_count, uint64_t *ret_total)
{
	struct catalog_found found;
	const char *why;
	int r = catalog_index_find(txn, query, &found, &why);

	if (r != 0)
		return r;
	for (size_t i = 0; i < found.count; i++) {
		ret_hits[i] = found.hits[i];
		ret_hits[i].explanation = ret_hits[i].missing = NULL;
		ret_hits[i].by_translation = ret_hits[i].matched = NULL;
	}
	*ret_count = found.count;
	*ret_total = found.total;
	catalog_index_found_close(&found);
	return 0;
}

static int last_word(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct catalog_buffer *last = arg;

	if (form != CATALOG_INDEX_TEXT_WORD)
		return 0;
	last->len = 0;
	return catalog_buffer_append(last, word.bytes, word.len);
}

static int give_words(const struct catalog_index_spelled *words, size_t count,
		      struct catalog_facet *ret_words)
{
	struct catalog_facet given = {.values = calloc(count + 1, sizeof *given.values)};

	if (given.values == NULL)
		return -ENOMEM;
	for (; given.count < count; given.count++) {
		const struct catalog_index_spelled *word = &words[given.count];
		char *text = strndup((const char *)word->bytes, word->len);

		if (text == NULL) {
			catalog_index_suggest_close(&given);
			return -ENOMEM;
		}
		given.values[given.count] = (struct catalog_facet_value){text, word->count};
	}
	given.distinct = count;
	*ret_words = given;
	return 0;
}

int catalog_index_suggest(struct catalog_txn *txn, const char *text,
			  struct catalog_facet *ret_words)
{
	struct catalog_index_lender *lender = catalog_index_lender_of(catalog_store_of(txn));
	struct catalog_index_spelled words[CATALOG_INDEX_SUGGEST_MAX];
	struct catalog_span bytes = {(const uint8_t *)text, strlen(text)};
	struct catalog_index_state state;
	struct catalog_index_text *taker = NULL;
	struct catalog_buffer last = {0};
	size_t count = 0;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r != 0)
		return r;
	r = catalog_index_lender_borrow(lender, &taker);
	if (r == 0 && bytes.len <= CATALOG_QUERY_BYTES_MAX)
		r = catalog_index_text_words(taker, bytes, 0, last_word, &last);
	if (r == 0 && last.len > 0)
		r = catalog_index_spell_begin(txn, &state, catalog_buffer_span(&last),
					      1u << CATALOG_INDEX_FIELD_TITLE, words,
					      CATALOG_INDEX_SUGGEST_MAX, &count);
	catalog_index_lender_give_back(lender, taker);
	catalog_index_segment_state_close(&state);
	catalog_buffer_close(&last);
	return r == 0 ? give_words(words, count, ret_words) : r;
}

void catalog_index_suggest_close(struct catalog_facet *words)
{
	for (size_t i = 0; i < words->count; i++)
		free(words->values[i].value);
	free(words->values);
	*words = (struct catalog_facet){0};
}
