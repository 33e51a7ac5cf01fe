#include "catalog/search/query/tally.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/index/columns.h"
#include "catalog/search/index/summary.h"

#define AHEAD 32 /* rows that are fetched while one is counted */

/* A byte of each row, and where it is counted. */
struct lane {
	const uint8_t *first;
	uint32_t *counts;
};

int catalog_index_tally_open(struct catalog_txn *txn, uint32_t facets,
			     const struct catalog_index_state *state,
			     struct catalog_index_tally *tally)
{
	int r;

	*tally = (struct catalog_index_tally){.txn = txn};
	if (facets == 0)
		return 0;
	tally->bytes = calloc(CATALOG_INDEX_FACET_COUNTED, sizeof *tally->bytes);
	r = tally->bytes == NULL
		    ? -ENOMEM
		    : catalog_store_cursor_open(txn, CATALOG_TABLE_DOCS, &tally->cursor);
	for (size_t f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++) {
		if ((facets >> f & 1) == 0)
			continue;
		tally->values[f] = state->values[f];
		tally->counts[f] = calloc(state->values[f] + 1, sizeof **tally->counts);
		r = tally->counts[f] == NULL ? -ENOMEM : 0;
	}
	return r;
}

void catalog_index_tally_close(struct catalog_index_tally *tally)
{
	catalog_store_cursor_close(tally->cursor);
	for (size_t f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		free(tally->counts[f]);
	free(tally->bytes);
	*tally = (struct catalog_index_tally){0};
}

void catalog_index_tally_reset(struct catalog_index_tally *tally, uint32_t facets)
{
	for (size_t f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++) {
		if (tally->counts[f] == NULL || ((facets & tally->used) >> f & 1) == 0)
			continue;
		memset(tally->counts[f], 0, tally->values[f] * sizeof **tally->counts);
		memset(tally->bytes[f], 0, sizeof *tally->bytes);
	}
}

/* Most of the time goes into waiting for a row, so all its bytes are counted at once, without a
 * branch on what they are, while those of later slots are on their way. */
static void count_rows(const struct lane *lanes, size_t lane_count, size_t stride,
		       const uint16_t *slots, size_t count)
{
	size_t fetched = 0;

	for (size_t i = 0; i < count; i++) {
		size_t at = slots[i] * stride;

		for (; fetched < count && fetched <= i + AHEAD; fetched++) {
			__builtin_prefetch(lanes[0].first + slots[fetched] * stride);
			__builtin_prefetch(lanes[lane_count - 1].first + slots[fetched] * stride);
		}
		for (size_t k = 0; k < lane_count; k++)
			lanes[k].counts[lanes[k].first[at]]++;
	}
}

/* List the slots of a window that are not among slots[0..count). */
static void list_others(const uint16_t *slots, size_t count, uint32_t in_window, uint16_t *ret_others)
{
	for (size_t i = 0, found = 0; count + found < in_window;) {
		if (i + 64 <= count && slots[i + 63] == i + 63 + found) {
			i += 64;
		} else if (i < count && slots[i] == i + found) {
			i++;
		} else {
			ret_others[found] = (uint16_t)(i + found);
			found++;
		}
	}
}

int catalog_index_tally_window(struct catalog_index_tally *tally, uint32_t facets,
			       const struct catalog_index_segment *segment, uint32_t window,
			       const uint16_t *slots, size_t count)
{
	uint32_t in_window = catalog_index_segment_window_slots(segment->slots, window);
	struct lane lanes[CATALOG_INDEX_FACET_COUNTED * CATALOG_INDEX_COLUMNS_ROW_IDS];
	size_t lane_count = 0, stride = 0;
	/* If most slots match, it is quicker to subtract the others from the summary. */
	bool is_most = in_window >= CATALOG_INDEX_SUMMARY_SLOTS_MIN && in_window - count <= in_window / 3;
	CATALOG_SCRATCH uint16_t others[CATALOG_INDEX_LIST_WINDOW / 3];
	struct catalog_span rows, summary = {NULL, 0};
	int r;

	if (count == 0 || tally->cursor == NULL)
		return 0;
	assert(slots[count - 1] < in_window);
	tally->used |= facets;
	if (is_most)
		list_others(slots, count, in_window, others);
	r = catalog_index_columns_rows(tally->cursor, segment->id, window, &rows);
	for (uint8_t f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++) {
		struct catalog_index_column column;

		if (tally->counts[f] == NULL || (facets >> f & 1) == 0)
			continue;
		r = catalog_index_columns_facet(tally->cursor, segment->id, window, rows,
						(enum catalog_index_facet)f, in_window, &column);
		if (r == 0 && is_most)
			r = catalog_index_columns_summary(tally->txn, segment->id, window,
							  (enum catalog_index_facet)f, &summary);
		if (r != 0 || column.none)
			continue;
		if (summary.len > 0) {
			if (!catalog_index_summary_add(summary, in_window, tally->counts[f],
						       tally->values[f]) ||
			    !catalog_index_columns_ids_subtract(&column, others, in_window - count,
								tally->counts[f], tally->values[f]))
				r = -EIO;
		} else if (column.bytes.bytes == rows.bytes) {
			stride = column.stride;
			for (size_t k = 0; k < column.each; k++)
				lanes[lane_count++] =
					(struct lane){column.ids + k, tally->bytes[f]};
		} else if (!catalog_index_columns_ids_tally(&column, slots, count, tally->counts[f],
							    tally->values[f])) {
			r = -EIO;
		}
	}
	if (r == 0 && lane_count > 0)
		count_rows(lanes, lane_count, stride, slots, count);
	return r;
}

int catalog_index_tally_sum(struct catalog_index_tally *tally)
{
	for (size_t f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		for (size_t id = 0; tally->counts[f] != NULL && id < UINT8_MAX; id++) {
			uint32_t *count = &tally->bytes[f][id + 1];

			if (*count == 0)
				continue;
			if (id >= tally->values[f])
				return -EIO;
			tally->counts[f][id] += *count;
			*count = 0;
		}
	return 0;
}
