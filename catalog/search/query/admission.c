#include "catalog/search/query/admission.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/search/index/bits.h"
#include "catalog/search/query/index_query.h"
#include "catalog/search/query/results.h"

#define WINDOW       CATALOG_INDEX_LIST_WINDOW
#define WINDOW_WORDS CATALOG_INDEX_LIST_WINDOW_WORDS

static bool has(const uint64_t *bits, uint32_t at)
{
	return (bits[at / 64] >> at % 64 & 1) != 0;
}

/* The plan knows most filters.  It does not count a negated one, such as usage=unknown. */
static bool has_filter(const struct catalog_index_search *search)
{
	return search->plan->filters != 0 || search->query->usage != NULL ||
	       search->query->scope != NULL;
}

/* A sieve that records a window's matches, and leaves none to be ranked. */
static void note_window(void *arg, size_t segment, uint32_t window, uint64_t *bits)
{
	struct catalog_index_admission *admission = arg;
	const struct catalog_index_hit first = {.segment = (uint32_t)segment,
						.slot = window * WINDOW};
	struct catalog_index_column docs;

	if (admission->error == 0)
		admission->error = catalog_index_results_seek(admission->search, &first,
							      CATALOG_INDEX_COLUMNS_DOC, &docs);
	for (uint32_t i = 0; admission->error == 0 && i < WINDOW_WORDS; i++)
		for (uint64_t left = bits[i]; left != 0; left &= left - 1) {
			uint32_t doc = catalog_index_columns_u32(
				&docs, i * 64 + (uint32_t)__builtin_ctzll(left));

			if (doc < admission->search->state.doc_next)
				admission->allowed[doc / 64] |= UINT64_C(1) << doc % 64;
		}
	admission->count += catalog_index_bits_count(bits);
	catalog_index_bits_keep_first(bits, 0);
}

int catalog_index_admission_open(struct catalog_index_search *search,
				 struct catalog_index_admission *ret_admission)
{
	struct catalog_query filters = *search->query;
	struct catalog_found found;
	const char *why;
	uint32_t none;
	int r;

	*ret_admission = (struct catalog_index_admission){.search = search};
	if (!has_filter(search)) {
		const struct catalog_index_segment *segments = search->state.segments;

		for (size_t i = 0; i < search->state.count; i++)
			ret_admission->count += segments[i].slots - segments[i].dead;
		return 0;
	}
	ret_admission->allowed = calloc(search->state.doc_next / 64 + 1, sizeof(uint64_t));
	if (ret_admission->allowed == NULL)
		return -ENOMEM;
	filters.text = "";
	filters.set = NULL;
	filters.cursor = NULL;
	filters.widen = NULL;
	filters.sort = CATALOG_QUERY_BY_ENTRY;
	filters.facets = 0;
	filters.lenient = filters.gather = filters.continues = false;
	filters.limit = 1;
	filters.sieve = note_window;
	filters.sieve_arg = ret_admission;
	r = catalog_index_query_run(search->txn, &filters, &found, &none, &why);
	if (r != 0)
		return r;
	search->found->partial = search->found->partial || found.partial;
	catalog_index_found_close(&found);
	return ret_admission->error;
}

void catalog_index_admission_close(struct catalog_index_admission *admission)
{
	free(admission->allowed);
	admission->allowed = NULL;
}

int catalog_index_admission_slots(const struct catalog_index_search *search,
				  const struct catalog_index_segment *segment, uint32_t bound,
				  uint32_t *ret_slots)
{
	uint32_t low = 0, high = segment->slots, opened = UINT32_MAX;
	struct catalog_index_column column = {0};

	if (segment->doc_last < bound) {
		*ret_slots = segment->slots;
		return 0;
	}
	while (low < high) {
		uint32_t middle = low + (high - low) / 2, w = middle / WINDOW;
		int r = 0;

		if (w != opened)
			r = catalog_index_columns_get(
				search->txn, segment->id, w, CATALOG_INDEX_COLUMNS_DOC,
				catalog_index_segment_window_slots(segment->slots, w), &column);
		opened = w;
		if (r != 0)
			return r;
		if (catalog_index_columns_u32(&column, middle % WINDOW) < bound)
			low = middle + 1;
		else
			high = middle;
	}
	*ret_slots = low;
	return 0;
}

/* Read a hit's number in a column. */
static int read_number(const struct catalog_index_search *search,
		       const struct catalog_index_hit *hit, uint8_t kind, uint32_t *ret_number)
{
	struct catalog_index_column column;
	int r = catalog_index_results_seek(search, hit, kind, &column);

	if (r == 0)
		*ret_number = catalog_index_columns_u32(&column, hit->slot % WINDOW);
	return r;
}

int catalog_index_admission_check(const struct catalog_index_admission *admission, uint32_t doc,
				  struct catalog_index_hit *ret_hit)
{
	const struct catalog_index_search *search = admission->search;
	const struct catalog_index_state *state = &search->state;
	const struct catalog_index_segment *segment;
	struct catalog_index_hit hit = {0};
	uint64_t dead[WINDOW_WORDS] = {0};
	uint32_t stored = 0;
	int r;

	while (hit.segment < state->count && state->segments[hit.segment].doc_last < doc)
		hit.segment++;
	if (hit.segment == state->count || doc >= search->bound || doc >= state->doc_next ||
	    (admission->allowed != NULL && !has(admission->allowed, doc)))
		return -ENOENT;
	segment = &state->segments[hit.segment];
	if ((r = catalog_index_admission_slots(search, segment, doc, &hit.slot)) != 0)
		return r;
	if (hit.slot == segment->slots)
		return -ENOENT;
	if ((r = read_number(search, &hit, CATALOG_INDEX_COLUMNS_DOC, &stored)) != 0 ||
	    (r = catalog_index_segment_dead(search->txn, segment, hit.slot / WINDOW, dead)) != 0)
		return r;
	if (stored != doc || has(dead, hit.slot % WINDOW))
		return -ENOENT;
	if (search->best.titles != NULL)
		r = read_number(search, &hit,
				search->query->for_page ? CATALOG_INDEX_COLUMNS_GROUP
							: CATALOG_INDEX_COLUMNS_TITLE,
				&hit.title);
	*ret_hit = hit;
	return r;
}
