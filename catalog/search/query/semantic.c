#include "catalog/search/query/semantic.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/bits.h"
#include "catalog/search/query/admission.h"
#include "catalog/search/query/index_query.h"
#include "catalog/search/query/rank.h"
#include "catalog/search/query/results.h"

#define CHOSEN_MAX CATALOG_INDEX_CURSOR_CHOSEN_MAX
#define WINDOW     CATALOG_INDEX_LIST_WINDOW

/* --- queries ------------------------------------------------------------------------------ */

/* The parser leaves no trace of AND, or of an operator without an operand. */
static bool has_operator(const char *text)
{
	static const char separators[] = " \t\r\n()";

	for (size_t len; *(text += strspn(text, separators)) != '\0'; text += len) {
		len = strcspn(text, separators);
		if ((len == 2 && memcmp(text, "OR", len) == 0) ||
		    (len == 3 && (memcmp(text, "AND", len) == 0 || memcmp(text, "NOT", len) == 0)))
			return true;
	}
	return false;
}

static bool is_plain(const char *text)
{
	struct catalog_query_tree tree;
	const char *why;
	int r = catalog_query_parse(text, strlen(text), &tree, &why);

	for (size_t i = 0; r == 0 && i < tree.count; i++)
		if (tree.nodes[i].field != CATALOG_INDEX_FIELD_COUNT ||
		    (tree.nodes[i].kind != CATALOG_QUERY_TEXT &&
		     tree.nodes[i].kind != CATALOG_QUERY_AND))
			return false;
	return (r == 0 || r == -E2BIG) && strchr(text, '"') == NULL && !has_operator(text);
}

bool catalog_index_semantic_needs_vector(const struct catalog_query *query)
{
	struct catalog_query deciding;

	if (!catalog_index_wants_set(query))
		return query->cursor == NULL && catalog_index_semantic_applies(query);
	deciding = catalog_index_query_deciding(query);
	return catalog_index_semantic_applies(&deciding);
}

bool catalog_index_semantic_applies(const struct catalog_query *query)
{
	return query->sort == CATALOG_QUERY_RELEVANCE && query->lenient && query->continues &&
	       query->recognise && !query->rarest && query->offset == 0 && query->skip == 0 &&
	       query->title == 0 && query->unstated == 0 && query->least <= 0 &&
	       query->wants == NULL && query->sieve == NULL && is_plain(query->text);
}

size_t catalog_index_semantic_depth(const struct catalog_index_cursor *from, size_t limit)
{
	/* A chosen title can have one hit among the full matches, and another in the tail. */
	size_t depth = limit + (from == NULL ? 1 : 2) * (size_t)CHOSEN_MAX;

	if (from != NULL && from->chosen.returned == from->chosen.count)
		return depth;
	return depth > CATALOG_INDEX_RANK_HITS ? depth : CATALOG_INDEX_RANK_HITS;
}

/* --- pages -------------------------------------------------------------------------------- */

struct page {
	struct catalog_index_search *search;
	struct catalog_index_chosen chosen;
	/* Of each chosen document: whether it passed the checks, and then its place and title. */
	bool is_admitted[CHOSEN_MAX];
	struct catalog_index_hit located[CHOSEN_MAX];
	size_t word_count; /* of found->hits; similar ones follow */
	size_t *order;     /* the indexes in found->hits of the page's hits */
	size_t count, limit;
};

/* Return the index of a document among the first hits of the word search, or SIZE_MAX. */
static size_t find_word_hit(const struct page *page, uint32_t doc)
{
	for (size_t i = 0; i < page->word_count && i < CATALOG_INDEX_RANK_HITS; i++)
		if (page->search->places[i].cursor.doc == doc)
			return i;
	return SIZE_MAX;
}

/* A sieve that keeps only the chosen documents. */
static void keep_chosen(void *arg, size_t segment, uint32_t window, uint64_t *bits)
{
	const struct page *page = arg;
	uint64_t kept[CATALOG_INDEX_LIST_WINDOW_WORDS] = {0};

	for (size_t i = 0; i < page->chosen.count; i++) {
		const struct catalog_index_hit *hit = &page->located[i];

		if (page->is_admitted[i] && hit->segment == segment && hit->slot / WINDOW == window)
			kept[hit->slot % WINDOW / 64] |= UINT64_C(1) << hit->slot % 64;
	}
	catalog_index_bits_and(bits, kept);
}

/* Put the chosen hits on the page that no earlier one has returned. */
static int add_chosen(struct page *page)
{
	struct catalog_index_chosen *chosen = &page->chosen;
	struct catalog_index_hit similar[CHOSEN_MAX];
	struct catalog_query query = *page->search->query;
	struct catalog_found counted = {0};
	size_t count = 0;
	const char *why;
	uint32_t none;
	int r = 0;

	for (; chosen->returned < chosen->count && page->count < page->limit; chosen->returned++) {
		size_t at = find_word_hit(page, chosen->docs[chosen->returned]);

		if (!page->is_admitted[chosen->returned])
			continue;
		if (at == SIZE_MAX) {
			at = page->word_count + count;
			similar[count++] = page->located[chosen->returned];
		}
		page->order[page->count++] = at;
	}
	/* The list counts every match, however far down, so none may be called similar. */
	query.sieve = keep_chosen;
	query.sieve_arg = page;
	query.gather = false;
	query.cursor = NULL;
	query.facets = 0;
	if (count > 0 && page->search->is_one_list)
		r = catalog_index_query_run(page->search->txn, &query, &counted, &none, &why);
	if (r == 0)
		r = catalog_index_results_add_chosen(page->search, similar, count, &counted);
	catalog_index_found_close(&counted);
	return r;
}

/* Whether a hit of the word search is one of the chosen, or in one of their groups. */
static bool is_covered(const struct page *page, size_t at)
{
	uint32_t title = page->search->found->hits[at].title;

	for (size_t i = 0; i < page->chosen.count; i++)
		if (page->is_admitted[i] &&
		    (page->chosen.docs[i] == page->search->places[at].cursor.doc ||
		     (page->located[i].title != 0 && page->located[i].title == title)))
			return true;
	return false;
}

/* Fill the page with hits of the word search, and write its cursor. */
static int add_rest(struct page *page, struct catalog_index_cursor next)
{
	const struct catalog_index_search *search = page->search;
	struct catalog_found *found = search->found;
	bool has_next = found->cursor != NULL;

	for (size_t i = 0; i < page->word_count; i++) {
		if (is_covered(page, i))
			continue;
		if (page->count == page->limit) {
			has_next = true;
			break;
		}
		page->order[page->count++] = i;
		next = search->places[i].cursor;
	}
	for (size_t i = page->chosen.returned; i < page->chosen.count; i++)
		has_next = has_next || page->is_admitted[i];
	/* As in a word search, the tail is counted only by the pages that reach it. */
	if (has_next && !next.in_tail && page->word_count > page->limit &&
	    !search->places[page->limit].cursor.in_tail)
		found->more -= search->in_tail ? search->all : 0;
	free(found->cursor);
	found->cursor = NULL;
	next.chosen = page->chosen;
	return has_next ? catalog_index_cursor_write(&next, &found->cursor) : 0;
}

/* Reduce the hits to those of the page. */
static int keep_page(const struct page *page)
{
	struct catalog_found *found = page->search->found;
	struct catalog_found rest = {.hits = found->hits, .count = found->count};
	struct catalog_hit *hits = calloc(page->limit, sizeof *hits);

	if (hits == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < page->count; i++) {
		assert(page->order[i] < rest.count);
		hits[i] = rest.hits[page->order[i]];
		rest.hits[page->order[i]] = (struct catalog_hit){0};
	}
	catalog_index_found_close(&rest);
	found->hits = hits;
	found->count = page->count;
	return 0;
}

/* Choose the first hits, or take them from the cursor, and check each against the index. */
static int admit_chosen(struct page *page, const struct catalog_index_cursor *from)
{
	const struct catalog_close_set *set = page->search->set;
	struct catalog_query query = *page->search->query;
	struct catalog_index_admission admission;
	struct catalog_index_ranked ranked;
	int r = catalog_index_admission_open(page->search, &admission);

	if (from != NULL) {
		page->chosen = from->chosen;
	} else if (set != NULL && set->has_chosen && !catalog_index_query_unfilter(&query)) {
		page->chosen = set->chosen;
	} else if (r == 0) {
		r = catalog_index_rank_choose(&admission, &ranked);
		page->chosen = ranked.chosen;
	}
	for (size_t i = 0; r == 0 && i < page->chosen.count; i++) {
		r = catalog_index_admission_check(&admission, page->chosen.docs[i],
						  &page->located[i]);
		page->is_admitted[i] = r == 0;
		r = r == -ENOENT ? 0 : r;
	}
	catalog_index_admission_close(&admission);
	return r;
}

int catalog_index_semantic_finish(struct catalog_index_search *search,
				  const struct catalog_index_cursor *from, size_t limit)
{
	struct page page = {.search = search,
			    .word_count = search->found->count,
			    .order = calloc(limit, sizeof *page.order),
			    .limit = limit};
	int r = page.order != NULL ? admit_chosen(&page, from) : -ENOMEM;

	search->found->is_semantic |= from != NULL;
	if (r == 0)
		r = add_chosen(&page);
	if (r == 0)
		r = add_rest(&page, from != NULL ? *from : search->start);
	if (r == 0)
		r = keep_page(&page);
	free(page.order);
	return r;
}
