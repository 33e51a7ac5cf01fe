#include "catalog/search/query/number.h"

#include <errno.h>
#include <math.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/index/summary.h"

#define WINDOW_WORDS CATALOG_INDEX_LIST_WINDOW_WORDS

static bool meets_box(const struct catalog_index_leaf *leaf, const float box[4])
{
	const float *asked = leaf->bbox;
	bool south_north, crosses = asked[0] > asked[2], own_crosses = box[0] > box[2];

	if (isnan(box[0]))
		return false;
	if (leaf->within) {
		south_north = box[1] >= asked[1] && box[3] <= asked[3];
		if (asked[0] <= -180 && asked[2] >= 180)
			return south_north;
		if (!crosses)
			return south_north && !own_crosses && box[0] >= asked[0] &&
			       box[2] <= asked[2];
		if (own_crosses)
			return south_north && box[0] >= asked[0] && box[2] <= asked[2];
		return south_north && (box[0] >= asked[0] || box[2] <= asked[2]);
	}
	south_north = box[1] <= asked[3] && box[3] >= asked[1];
	if (!crosses && !own_crosses)
		return south_north && box[0] <= asked[2] && box[2] >= asked[0];
	if (crosses && own_crosses)
		return south_north;
	return south_north && (box[0] <= asked[2] || box[2] >= asked[0]);
}

static bool is_unstated(const struct catalog_index_leaf *leaf,
			const struct catalog_index_column *column, uint32_t slot)
{
	uint32_t ids[CATALOG_INDEX_FACET_VALUES_MAX];
	uint32_t count = column->none ? 0 : catalog_index_columns_ids(column, slot, ids);

	return count == 0 || (count == 1 && ids[0] == leaf->from);
}

/* Whether the document in a slot meets a leaf, whose column this is. */
static bool meets(const struct catalog_index_leaf *leaf, const struct catalog_index_column *column,
		  uint32_t slot)
{
	int32_t start, end;
	float box[4];
	int64_t seconds;

	switch (leaf->kind) {
	case CATALOG_INDEX_LEAF_BBOX:
		catalog_index_columns_bbox(column, slot, box);
		return meets_box(leaf, box);
	case CATALOG_INDEX_LEAF_TIME:
		catalog_index_columns_time(column, slot, &start, &end);
		return start != CATALOG_INDEX_FACET_NO_DAY && start <= leaf->to &&
		       end >= leaf->from;
	case CATALOG_INDEX_LEAF_ISSUED:
		start = (int32_t)catalog_index_columns_u32(column, slot);
		return start != CATALOG_INDEX_FACET_NO_DAY && start >= leaf->from &&
		       start <= leaf->to;
	case CATALOG_INDEX_LEAF_MODIFIED:
		seconds = catalog_index_columns_u32(column, slot);
		return seconds > 0 && seconds >= leaf->from && seconds <= leaf->to;
	case CATALOG_INDEX_LEAF_UNSTATED: return is_unstated(leaf, column, slot);
	case CATALOG_INDEX_LEAF_WORD:
	case CATALOG_INDEX_LEAF_PHRASE:
	case CATALOG_INDEX_LEAF_PREFIX:
	case CATALOG_INDEX_LEAF_VALUE: break;
	}
	return false;
}

int catalog_index_number_window(struct catalog_txn *txn,
				const struct catalog_index_segment *segment,
				const struct catalog_index_leaf *leaf, uint32_t window,
				const uint64_t need[CATALOG_INDEX_LIST_WINDOW_WORDS],
				uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	uint8_t kind = leaf->kind == CATALOG_INDEX_LEAF_ISSUED     ? CATALOG_INDEX_COLUMNS_ISSUED
		       : leaf->kind == CATALOG_INDEX_LEAF_MODIFIED ? CATALOG_INDEX_COLUMNS_MODIFIED
		       : leaf->kind == CATALOG_INDEX_LEAF_TIME     ? CATALOG_INDEX_COLUMNS_TIME
								   : CATALOG_INDEX_COLUMNS_BBOX;
	uint32_t slots = catalog_index_segment_window_slots(segment->slots, window);
	bool is_facet = leaf->kind == CATALOG_INDEX_LEAF_UNSTATED;
	struct catalog_index_column column;
	struct catalog_span summary = {NULL, 0};
	int r = is_facet ? catalog_index_columns_get_facet(txn, segment->id, window, leaf->facet,
							   slots, &column)
			 : catalog_index_columns_get(txn, segment->id, window, kind, slots, &column);

	if (r == 0 && is_facet && leaf->from < 0)
		r = catalog_index_columns_summary(txn, segment->id, window, leaf->facet, &summary);
	if (r == 0 && summary.len > 0)
		return catalog_index_summary_unstated(summary, slots, bits) ? 0 : -EIO;
	for (uint32_t w = 0; r == 0 && (is_facet || !column.none) && w < WINDOW_WORDS; w++)
		for (uint64_t left = need[w]; left != 0; left &= left - 1) {
			uint32_t bit = (uint32_t)__builtin_ctzll(left);

			if (meets(leaf, &column, w * 64 + bit))
				bits[w] |= UINT64_C(1) << bit;
		}
	return r;
}
