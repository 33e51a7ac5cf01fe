#include "catalog/search/query/semantic.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/bits.h"
#include "catalog/search/query/admission.h"
#include "catalog/search/query/index_query.h"
#include "catalog/search/query/results.h"
#include "catalog/search/semantic/nonsense.h"
#include "catalog/search/semantic/vectors.h"

#define CHOSEN_MAX CATALOG_INDEX_CURSOR_CHOSEN_MAX
#define WINDOW     CATALOG_INDEX_LIST_WINDOW

/* --- the first hits --------------------------------------------------------------------------- */

/* Chooses the first hits of a semantic search:
 *
 *	rank = word score / best word score + 0.2 * z
 *
 * z is the listing's cosine with the query, in standard deviations above that of evenly spaced
 * listings, so the weight does not depend on the model.  The candidates are the first hits of
 * the word search, and the listings with the nearest sign bits, whose word score is 0. */

#define COMBINE_HITS 50 /* of the word search */

#define HITS_MAX    COMBINE_HITS
#define WEIGHT      0.2
#define FULL_WITHIN 3 /* the first full match stays among this many */

struct candidate {
	double rank; /* INFINITY: it stays first */
	uint32_t doc;
	uint32_t at; /* among the word search's hits; HITS_MAX: a neighbour */
};

struct combination {
	const struct catalog_index_search *search;
	double mean, deviation;
	size_t hit_count, count;
	struct candidate candidates[HITS_MAX + CATALOG_VECTORS_NEAREST_MAX];
	size_t title_count;
	uint32_t titles[HITS_MAX + CHOSEN_MAX]; /* of the groups that have a representative */
	const struct catalog_index_place *full; /* the first full match, until it is chosen */
};

/* NAN if the document has no vector. */
static double z_of(const struct combination *all, uint32_t doc)
{
	const struct catalog_query *query = all->search->query;
	double cosine;

	if (!catalog_vectors_cosine(query->vectors, doc, query->vector, &cosine))
		return NAN;
	return (cosine - all->mean) / all->deviation;
}

static int compare_numbers(const void *a, const void *b)
{
	const double *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static int compare_candidates(const void *a, const void *b)
{
	const struct candidate *x = a, *y = b;
	int order = compare_numbers(&y->rank, &x->rank);

	if (order == 0)
		order = (x->at > y->at) - (x->at < y->at);
	return order != 0 ? order : (x->doc < y->doc) - (x->doc > y->doc);
}

/* Record that a group has a representative.  Returns false if it had one already. */
static bool claim_title(struct combination *all, uint32_t title)
{
	if (title == 0 || all->search->best.titles == NULL)
		return true;
	for (size_t i = 0; i < all->title_count; i++)
		if (all->titles[i] == title)
			return false;
	all->titles[all->title_count++] = title;
	return true;
}

static bool is_exact_title(const struct catalog_index_search *search, size_t at)
{
	return search->question->titled &&
	       search->found->hits[at].score > (double)CATALOG_INDEX_PLAN_TITLE / 4;
}

/* Identifiers and URLs are matched like words.  A query without spaces is taken for one if it has
 * digits or punctuation, or only one match. */
static bool is_identifier(const struct catalog_index_search *search)
{
	const char *text = search->query->text + strspn(search->query->text, " ");
	size_t len = strcspn(text, " ");
	bool is_word = true;

	for (size_t i = 0; i < len; i++)
		is_word = is_word && strchr("0123456789-_./:#", text[i]) == NULL;
	return text[len + strspn(text + len, " ")] == '\0' &&
	       (!is_word || search->found->total == 1);
}

/* Add the hits of the word search.  Returns false if there are some, but none has a vector. */
static bool add_hits(struct combination *all)
{
	const struct catalog_index_search *search = all->search;
	const struct catalog_hit *hits = search->found->hits;
	double z[HITS_MAX] = {0}, known[HITS_MAX], best = 0, median;
	size_t count = 0;

	for (size_t i = 0; i < all->hit_count; i++) {
		z[i] = z_of(all, search->places[i].cursor.doc);
		if (!isnan(z[i]))
			known[count++] = z[i];
		if (!is_exact_title(search, i)) /* its bonus would dwarf the other scores */
			best = fmax(best, hits[i].score);
	}
	if (count == 0)
		return all->hit_count == 0;
	qsort(known, count, sizeof *known, compare_numbers);
	median = (known[(count - 1) / 2] + known[count / 2]) / 2;
	for (uint32_t i = 0; i < all->hit_count; i++) {
		const struct catalog_index_place *place = &search->places[i];
		double rank = (best > 0 ? hits[i].score / best : 0) +
			      WEIGHT * (isnan(z[i]) ? median : z[i]);

		if (!claim_title(all, hits[i].title))
			continue;
		if (is_exact_title(search, i) ||
		    (i == 0 && place->is_full && is_identifier(search)))
			rank = INFINITY;
		if (all->full == NULL && place->is_full)
			all->full = place;
		all->candidates[all->count++] = (struct candidate){rank, place->cursor.doc, i};
	}
	return true;
}

static void add_neighbours(struct combination *all, const uint64_t *allowed)
{
	const struct catalog_index_search *search = all->search;
	uint32_t docs[CATALOG_VECTORS_NEAREST_MAX];
	size_t count = catalog_vectors_nearest(search->query->vectors, search->query->vector,
					       allowed, search->bound, docs);

	for (size_t i = 0; i < count; i++) {
		double z = z_of(all, docs[i]);
		size_t at = 0;

		while (at < all->hit_count && search->places[at].cursor.doc != docs[i])
			at++;
		if (at == all->hit_count && !isnan(z))
			all->candidates[all->count++] =
				(struct candidate){WEIGHT * z, docs[i], HITS_MAX};
	}
}

static void choose_listing(struct combination *all, uint32_t doc,
			   struct catalog_index_chosen *chosen)
{
	for (size_t i = 0; i < chosen->count; i++)
		if (chosen->docs[i] == doc)
			return;
	chosen->docs[chosen->count++] = doc;
	if (all->full != NULL && all->full->cursor.doc == doc)
		all->full = NULL;
}

/* Choose for a finished word search whose query has vectors.  None is chosen if the search must use
 * words alone.  Returns 0, -EIO. */
static int choose_first_hits(const struct catalog_index_admission *admission,
			     struct catalog_index_chosen *ret_chosen)
{
	const struct catalog_index_search *search = admission->search;
	struct combination all = {.search = search};

	*ret_chosen = (struct catalog_index_chosen){0};
	all.hit_count = search->found->count < HITS_MAX ? search->found->count : HITS_MAX;
	if (search->flat || catalog_nonsense_is(search->query->text, all.hit_count == 0) ||
	    !catalog_vectors_spread(search->query->vectors, search->query->vector, &all.mean,
				    &all.deviation) ||
	    !add_hits(&all))
		return 0;
	add_neighbours(&all, admission->allowed);
	qsort(all.candidates, all.count, sizeof *all.candidates, compare_candidates);
	for (size_t i = 0; i < all.count && ret_chosen->count < CHOSEN_MAX; i++) {
		const struct candidate *next = &all.candidates[i];
		struct catalog_index_hit hit;

		if (all.full != NULL && ret_chosen->count == FULL_WITHIN - 1)
			choose_listing(&all, all.full->cursor.doc, ret_chosen);
		if (next->at == HITS_MAX) { /* checked only now, because few get this far */
			int r = catalog_index_admission_check(admission, next->doc, &hit);

			if (r != 0 && r != -ENOENT)
				return r;
			if (r != 0 || !claim_title(&all, hit.title))
				continue;
		}
		choose_listing(&all, next->doc, ret_chosen);
	}
	return 0;
}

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
	return depth > COMBINE_HITS ? depth : COMBINE_HITS;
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
	for (size_t i = 0; i < page->word_count && i < COMBINE_HITS; i++)
		if (page->search->places[i].cursor.doc == doc)
			return i;
	return SIZE_MAX;
}

/* Search again for the hits alone, with a changed copy of the query. */
static int search_again(const struct page *page, struct catalog_query *query,
			struct catalog_found *ret_found)
{
	const char *why;
	uint32_t none;

	query->cursor = NULL;
	query->facets = 0;
	return catalog_index_query_run(page->search->txn, query, ret_found, &none, &why);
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
	if (count > 0 && page->search->is_one_list)
		r = search_again(page, &query, &counted);
	if (r == 0)
		r = catalog_index_results_add_chosen(page->search, similar, count, &counted);
	catalog_index_found_close(&counted);
	for (size_t i = 0; r == 0 && i < page->count; i++)
		page->search->found->hits[page->order[i]].is_chosen = true;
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

/* The list for readers puts even weak full matches first, where they would displace better
 * candidates. It therefore takes the choice of an ordinary search, whose cursor records it. */
static int choose(struct page *page, const struct catalog_index_admission *admission)
{
	struct catalog_query query = *page->search->query;
	struct catalog_index_cursor cursor;
	struct catalog_found first = {0};
	int r;

	query.partial = CATALOG_QUERY_PARTIAL_AS_RELEVANCE;
	query.explain = false;
	query.limit = 1;
	r = page->search->is_one_list ? search_again(page, &query, &first) : 0;
	if (r == 0 && first.cursor == NULL) /* the order of at most one hit cannot differ */
		r = choose_first_hits(admission, &page->chosen);
	else if (r == 0 && (r = catalog_index_cursor_read(first.cursor, &cursor)) == 0)
		page->chosen = cursor.chosen;
	page->chosen.returned = 0;
	catalog_index_found_close(&first);
	return r;
}

/* Choose the first hits, or take them from the cursor, and check each against the index. */
static int admit_chosen(struct page *page, const struct catalog_index_cursor *from)
{
	struct catalog_index_admission admission;
	int r = catalog_index_admission_open(page->search, &admission);

	if (from != NULL)
		page->chosen = from->chosen;
	else if (r == 0)
		r = choose(page, &admission);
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

	search->found->is_semantic = page.chosen.count > 0;
	if (r == 0)
		r = add_chosen(&page);
	if (r == 0)
		r = add_rest(&page, from != NULL ? *from : search->start);
	if (r == 0)
		r = keep_page(&page);
	free(page.order);
	return r;
}
