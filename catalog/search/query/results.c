#include "catalog/search/query/results.h"

#include <errno.h>
#include <float.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/query/answer.h"
#include "catalog/search/query/missing.h"

#define WINDOW       CATALOG_INDEX_LIST_WINDOW
#define DAYS_IN_YEAR 365.2425

static int explain_concepts(struct catalog_index_search *search,
			    const struct catalog_index_hit *hit, struct catalog_buffer *buffer)
{
	struct catalog_buffer trace = {0};
	int r = catalog_index_match_trace(
		search->match, &search->state.segments[hit->segment],
		catalog_index_prepared_lists(search->question, hit->segment), hit->slot, &trace);

	if (r == 0)
		r = catalog_buffer_print(buffer, "%.3f = [%.*s", hit->key, (int)trace.len,
					 (const char *)trace.bytes);
	catalog_buffer_close(&trace);
	return r == 0 ? catalog_buffer_append(buffer, "", 1) : r;
}

static int explain(struct catalog_index_search *search, const struct catalog_index_hit *hit,
		   struct catalog_buffer *buffer)
{
	const struct catalog_index_plan *plan = search->plan;
	const struct catalog_index_list *lists =
		catalog_index_prepared_lists(search->question, hit->segment);
	float gives[CATALOG_INDEX_PLAN_LEAVES_MAX];
	int r = catalog_index_match_explain(search->match, &search->state.segments[hit->segment],
					    lists, hit->slot, gives);

	return r != 0 ? r
		      : catalog_index_answer_explain(plan, gives, hit, search->query->sort, buffer);
}

int catalog_index_results_seek(const struct catalog_index_search *search,
			       const struct catalog_index_hit *hit, uint8_t kind,
			       struct catalog_index_column *ret_column)
{
	const struct catalog_index_segment *segment = &search->state.segments[hit->segment];
	uint32_t w = hit->slot / WINDOW;

	return catalog_index_columns_seek(search->columns, segment->id, w, kind,
					  catalog_index_segment_window_slots(segment->slots, w),
					  ret_column);
}

/* Add what only pages show.  The title of a hit in a series is the series, even if ungrouped. */
static int describe(struct catalog_index_search *search, const struct catalog_index_hit *hit,
		    struct catalog_hit *ret_hit)
{
	struct catalog_index_column column;
	int r = catalog_index_results_seek(search, hit, CATALOG_INDEX_COLUMNS_YEARS, &column);

	ret_hit->is_series = r == 0 && catalog_index_columns_u32(&column, hit->slot % WINDOW) != 0;
	if (ret_hit->is_series)
		r = catalog_index_results_seek(search, hit, CATALOG_INDEX_COLUMNS_GROUP, &column);
	if (ret_hit->is_series && r == 0)
		ret_hit->title = catalog_index_columns_u32(&column, hit->slot % WINDOW);
	return r == 0 ? catalog_index_missing_describe(search, hit, ret_hit) : r;
}

static int give_hit(struct catalog_index_search *search, const struct catalog_index_hit *hit,
		    struct catalog_hit *ret_hit)
{
	struct catalog_index_column entry;
	struct catalog_buffer buffer = {0};
	int r = catalog_index_results_seek(search, hit, CATALOG_INDEX_COLUMNS_ENTRY, &entry);

	if (r != 0)
		return r;
	catalog_index_columns_entry(&entry, hit->slot % WINDOW, &ret_hit->log, &ret_hit->index);
	ret_hit->segment = hit->segment;
	ret_hit->slot = hit->slot;
	ret_hit->score = hit->key;
	ret_hit->title = hit->title;
	ret_hit->translated = hit->translated;
	ret_hit->is_similar |= hit->missing == CATALOG_INDEX_MISSING_ALL;
	ret_hit->is_partial = hit->missing != 0 && !ret_hit->is_similar;
	ret_hit->is_closest = ret_hit->is_partial || ret_hit->is_similar ||
			      (search->tiers.bar > 0 && !hit->whole);
	if (search->query->for_page)
		r = describe(search, hit, ret_hit);
	if (r == 0 && search->query->explain && ret_hit->is_similar) {
		ret_hit->explanation = strdup("0.000 = no score for words: similar in meaning");
		r = ret_hit->explanation == NULL ? -ENOMEM : 0;
	} else if (r == 0 && search->query->explain) {
		r = search->plan->concepts.count > 0 ? explain_concepts(search, hit, &buffer)
						     : explain(search, hit, &buffer);
		if (r == 0)
			ret_hit->explanation = (char *)buffer.bytes;
		else
			catalog_buffer_close(&buffer);
	}
	return r;
}

uint64_t catalog_index_results_hash(struct catalog_txn *txn, const struct catalog_query *query)
{
	return catalog_index_cursor_hash(query, catalog_store_incarnation(catalog_store_of(txn)));
}

void catalog_index_results_start(const struct catalog_index_search *search,
				 struct catalog_index_cursor *ret_cursor)
{
	*ret_cursor = (struct catalog_index_cursor){
		.query = catalog_index_results_hash(search->txn, search->query),
		.key = FLT_MAX,
		.bound = search->bound,
		.relaxed = search->relaxed && !search->in_tail,
		.in_tail = search->in_tail,
		.is_one_list = search->is_one_list,
		.whole = true,
		.tier = CATALOG_INDEX_TIER_TITLE,
		.bar = search->tiers.bar,
		.basis = search->set == NULL ? CATALOG_INDEX_CURSOR_NO_SET
			 : search->is_deciding
				 ? CATALOG_INDEX_CURSOR_UNLISTED /* or it is discarded */
				 : search->set->basis,
		.promotes = search->plan->concepts.promotes,
		.titled = search->question->titled,
		.idf_count = search->plan->leaf_count};
	for (size_t i = 0; i < search->plan->leaf_count; i++)
		ret_cursor->idfs[i] = search->plan->leaves[i].idf;
}

static int cursor_after(const struct catalog_index_search *search,
			const struct catalog_index_hit *last,
			struct catalog_index_cursor *ret_cursor)
{
	struct catalog_index_column doc;
	int r = catalog_index_results_seek(search, last, CATALOG_INDEX_COLUMNS_DOC, &doc);

	if (r != 0)
		return r;
	catalog_index_results_start(search, ret_cursor);
	ret_cursor->key = last->key;
	ret_cursor->whole = last->whole;
	ret_cursor->tier = last->tier;
	ret_cursor->doc = catalog_index_columns_u32(&doc, last->slot % WINDOW);
	return 0;
}

static int give_cursor(struct catalog_index_search *search, const struct catalog_index_hit *last)
{
	struct catalog_index_cursor cursor;
	int r = cursor_after(search, last, &cursor);

	return r == 0 ? catalog_index_cursor_write(&cursor, &search->found->cursor) : r;
}

static int append_hit(struct catalog_index_search *search, const struct catalog_index_hit *hit)
{
	size_t at = search->found->count++;
	int r = give_hit(search, hit, &search->found->hits[at]);

	if (r != 0 || search->places == NULL)
		return r;
	search->places[at].hit = *hit;
	return cursor_after(search, hit, &search->places[at].cursor);
}

/* Leave out what is far from the best, before the rest is put in order. */
static void drop_poor(struct catalog_index_search *search)
{
	struct catalog_index_best *best = &search->best;
	size_t count = best->count;
	double most = 0;

	for (size_t i = 0; i < count; i++)
		most = fmax(most, best->hits[i].key);
	best->count = 0;
	for (size_t i = 0; i < count; i++) {
		const struct catalog_index_hit hit = best->hits[i]; /* its place may be taken */

		if (hit.key >= search->query->least * most)
			(void)catalog_index_best_keep(best, &hit); /* there is room */
	}
	search->found->total = best->count;
	search->found->more = 0;
}

bool catalog_index_results_prefers_latest(const struct catalog_index_search *search)
{
	const struct catalog_query *query = search->query;

	for (const char *at = query->text; *at != '\0'; at++)
		if (strspn(at, "0123456789") > 2)
			return false;
	return query->for_page && query->sort == CATALOG_QUERY_RELEVANCE && !query->explain &&
	       search->plan->concepts.mention_count == 0;
}

/* Count the groups of some hits, among the matches from a byte of search->met on.  The years that
 * the query or a filter names come first. */
static int count_groups(const struct catalog_index_search *search, size_t start,
			struct catalog_found *added)
{
	struct catalog_span met = catalog_buffer_span(&search->met);
	const struct catalog_query *query = search->query;
	const char *year = query->values[CATALOG_INDEX_FACET_YEAR];
	int from = year != NULL ? (int)strtol(year, NULL, 10) : 0, to = from;

	if (query->time_from != 0 || query->time_to != 0) { /* two days allow for leap years */
		from = 1970 + (int)floor((query->time_from + 2.0) / DAYS_IN_YEAR);
		to = 1970 + (int)floor((query->time_to - 2.0) / DAYS_IN_YEAR);
	}
	for (size_t i = 0; i < search->found->understood_count; i++) {
		const struct catalog_understood *period = &search->found->understood[i];

		if (period->is_place || period->to == 0)
			continue;
		from = to == 0 || period->from < from ? period->from : from;
		to = period->to > to ? period->to : to;
	}
	if (start > 0)
		met = (struct catalog_span){met.bytes + start, met.len - start};
	return catalog_index_same_title_count(met, from, to, added);
}

int catalog_index_results_add_chosen(struct catalog_index_search *search,
				     const struct catalog_index_hit *hits, size_t count,
				     struct catalog_found *matches)
{
	struct catalog_found *found = search->found, added = {.count = count};
	int r = 0;

	if (count == 0)
		return 0;
	added.hits = realloc(found->hits, (found->count + count) * sizeof *found->hits);
	if (added.hits == NULL)
		return -ENOMEM;
	found->hits = added.hits;
	added.hits += found->count;
	for (size_t i = 0; r == 0 && i < count; i++) {
		struct catalog_hit *hit = &found->hits[found->count++];
		bool is_match = false;

		*hit = (struct catalog_hit){.is_similar = true};
		for (size_t k = 0; !is_match && k < matches->count; k++)
			if (matches->hits[k].segment == hits[i].segment &&
			    matches->hits[k].slot == hits[i].slot) {
				is_match = true;
				*hit = matches->hits[k];
				hit->is_closest |= hit->score < (double)search->tiers.bar;
				hit->title = hit->is_series ? hit->title : hits[i].title;
				matches->hits[k] = matches->hits[--matches->count];
			}
		r = is_match ? 0 : give_hit(search, &hits[i], hit);
	}
	return r == 0 && search->best.titles != NULL ? count_groups(search, 0, &added) : r;
}

int catalog_index_results_add_hits(struct catalog_index_search *search)
{
	struct catalog_found *found = search->found, added = {.hits = found->hits + found->count};
	size_t next = search->first;
	struct catalog_index_hit last;
	int r = 0;

	if (search->query->least > 0)
		drop_poor(search);
	catalog_index_best_sort(&search->best, search->first);
	while (r == 0 && next < search->best.count && found->count < search->query->limit)
		r = append_hit(search, &search->best.hits[next++]);
	added.count = next - search->first;
	/* Searches for the rarest words find similar datasets, which show no such count. */
	if (r == 0 && search->best.titles != NULL && !search->query->rarest)
		r = count_groups(search, search->met_head_len, &added);
	/* One more than was asked for was kept, to know whether there is a next page. */
	if (r != 0 || search->query->least > 0 || next >= search->best.count)
		return r;
	last = search->best.hits[added.count > 0 ? next - 1 : next];
	if (added.count == 0) /* the tail starts on the next page */
		last.key = FLT_MAX;
	return give_cursor(search, &last);
}

void catalog_index_results_keep(struct catalog_found *found, size_t count)
{
	for (; found->count > count; found->count--) {
		struct catalog_hit *hit = &found->hits[found->count - 1];

		free(hit->explanation);
		free(hit->missing);
		free(hit->by_translation);
		free(hit->matched);
	}
	free(found->cursor);
	found->cursor = NULL;
}

void catalog_index_results_clear(struct catalog_found *found)
{
	catalog_index_results_keep(found, 0);
	free(found->hits);
	found->hits = NULL;
	for (size_t f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		catalog_index_suggest_close(&found->facets[f]);
}

int catalog_index_results_fill(struct catalog_index_search *search)
{
	size_t most = search->query->facet_values > 0 ? search->query->facet_values
						      : CATALOG_INDEX_VALUES_DEFAULT;
	int r;

	search->found->hits = calloc(search->query->limit, sizeof *search->found->hits);
	r = search->found->hits != NULL ? catalog_index_results_add_hits(search) : -ENOMEM;
	if (r == 0)
		r = catalog_index_tally_sum(&search->tally);
	if (most > CATALOG_INDEX_VALUES_MAX)
		most = CATALOG_INDEX_VALUES_MAX;
	for (int f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++)
		if (search->tally.counts[f] != NULL)
			r = catalog_index_answer_facet(search->txn, f, search->tally.counts[f],
						       search->state.values[f], most,
						       &search->found->facets[f]);
	if (r != 0 || search->query->usage == NULL ||
	    search->tally.counts[CATALOG_INDEX_FACET_POLICY] == NULL)
		return r;
	return catalog_index_answer_usage(
		search->txn, search->query->usage, search->tally.counts[CATALOG_INDEX_FACET_POLICY],
		search->state.values[CATALOG_INDEX_FACET_POLICY],
		search->found->total > 0 && !catalog_index_search_counts_all(search)
			? search->found->total
			: search->all,
		search->found->usage);
}
