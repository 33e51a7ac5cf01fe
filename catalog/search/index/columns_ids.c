/* catalog/search/index/columns_ids.c - reads and counts the ids in a facet's column. */
#include "catalog/search/index/columns.h"

#include <assert.h>
#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/lists/little_endian.h"

#define AHEAD  32 /* slots whose ids are prefetched together */
#define COPIED 48 /* bytes that hold the ids of most slots */

static inline uint32_t get_id(const struct catalog_index_column *column, const uint8_t *bytes)
{
	if (column->width == 1)
		return bytes[0];
	if (column->width == 2)
		return bytes[0] | (uint32_t)bytes[1] << 8;
	if (column->width == 3)
		return bytes[0] | (uint32_t)bytes[1] << 8 | (uint32_t)bytes[2] << 16;
	return catalog_index_little_endian_u32(bytes);
}

/* How many ids there are in a column that says how many each slot has. */
static size_t id_count(const struct catalog_index_column *column)
{
	return (size_t)(column->bytes.bytes + column->bytes.len - column->ids) / column->width;
}

/* The position of a slot's first id.  The counts before it in its block of 64 are masked and added
 * without a branch, because their number is unpredictable. */
static inline size_t first_id(const struct catalog_index_column *column, uint32_t slot)
{
	typedef int8_t bytes __attribute__((vector_size(16)));
	typedef uint16_t pairs __attribute__((vector_size(16)));
	size_t at = catalog_index_little_endian_u32(column->starts + 4 * (size_t)(slot / 64));
	bytes places = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15};
	const uint8_t *block = column->counts + (slot - slot % 64);
	pairs sums = {0}, counts;
	uint64_t halves[2];

	if ((slot | 63) >= column->count) { /* the last block is short */
		for (uint32_t i = 0; i < slot % 64; i++)
			at += block[i];
		return at;
	}
#pragma GCC unroll 4
	for (size_t i = 0; i < 64; i += sizeof counts, places += 16) {
		memcpy(&counts, block + i, sizeof counts);
		counts &= (pairs)(places < (int8_t)(slot % 64));
		sums += (counts & 0xff) + (counts >> 8);
	}
	memcpy(halves, &sums, sizeof halves);
	return at + ((halves[0] + halves[1]) * UINT64_C(0x0001000100010001) >> 48);
}

uint32_t catalog_index_columns_ids(const struct catalog_index_column *column, uint32_t slot,
				   uint32_t ret_ids[CATALOG_INDEX_FACET_VALUES_MAX])
{
	size_t at;
	uint32_t n, id;

	assert(slot < column->count);
	if (column->none)
		return 0;
	for (n = 0; n < column->each; n++) {
		id = get_id(column,
			    column->ids + (size_t)slot * column->stride + n * column->width);
		if (id == 0)
			break;
		ret_ids[n] = id - 1;
	}
	if (column->each > 0)
		return n;
	at = first_id(column, slot);
	n = column->counts[slot];
	if (at + n > id_count(column))
		return 0;
	for (uint32_t i = 0; i < n; i++)
		ret_ids[i] = get_id(column, column->ids + (at + i) * column->width);
	return n;
}

static bool tally_each(struct catalog_index_column column, const uint16_t *slots, size_t count,
		       uint32_t step, uint32_t *counts, uint32_t room)
{
	for (size_t i = 0; i < count; i++)
		__builtin_prefetch(column.ids + (size_t)slots[i] * column.stride);
	for (size_t i = 0; i < count; i++)
		for (uint8_t k = 0; k < column.each; k++) {
			uint32_t id =
				get_id(&column, column.ids + (size_t)slots[i] * column.stride +
							k * column.width);

			if (id == 0)
				break;
			if (id > room)
				return false;
			counts[id - 1] += step;
		}
	return true;
}

/* The ids are first copied together, which avoids a mispredicted loop for each slot. */
static bool tally_any(struct catalog_index_column column, const uint16_t *all, size_t all_count,
		      uint32_t step, uint32_t *counts, uint32_t room)
{
	size_t width = column.width, end = id_count(&column) * width, firsts[AHEAD], len = 0;
	CATALOG_SCRATCH uint8_t ids[AHEAD * CATALOG_INDEX_FACET_VALUES_MAX * 4 + COPIED];
	uint32_t mask = UINT32_MAX >> (32 - 8 * width);
	uint16_t slots[AHEAD] = {0};
	size_t count = 0;

	for (size_t i = 0; i < all_count; i++) { /* many have no value */
		slots[count] = all[i];
		count += column.counts[all[i]] > 0;
	}
	for (size_t i = 0; i < count; i++) {
		firsts[i] = first_id(&column, slots[i]) * width;
		if (firsts[i] + column.counts[slots[i]] * width > end)
			return false;
		__builtin_prefetch(column.ids + firsts[i]);
	}
	for (size_t i = 0; i < count; i++) {
		size_t own = column.counts[slots[i]] * width;
		bool has_room = firsts[i] + COPIED <= end;

		/* As two branches of one condition, these become one call of variable length. */
		if (has_room)
			memcpy(ids + len, column.ids + firsts[i], COPIED);
		if (!has_room || own > COPIED)
			memcpy(ids + len, column.ids + firsts[i], own);
		len += own;
	}
	memset(ids + len, 0, sizeof mask);
	for (size_t at = 0; at < len; at += width) {
		uint32_t id = catalog_index_little_endian_u32(ids + at) & mask;

		if (id >= room)
			return false;
		counts[id] += step;
	}
	return true;
}

static bool tally(const struct catalog_index_column *column, const uint16_t *slots, size_t count,
		  uint32_t step, uint32_t *counts, uint32_t room)
{
	assert(count == 0 || slots[count - 1] < column->count);
	for (size_t at = 0; at < count && !column->none; at += AHEAD)
		if (!(column->each > 0 ? tally_each : tally_any)(
			    *column, slots + at, count - at < AHEAD ? count - at : AHEAD, step,
			    counts, room))
			return false;
	return true;
}

bool catalog_index_columns_ids_tally(const struct catalog_index_column *column,
				     const uint16_t *slots, size_t count, uint32_t *counts,
				     uint32_t room)
{
	return tally(column, slots, count, 1, counts, room);
}

bool catalog_index_columns_ids_subtract(const struct catalog_index_column *column,
					const uint16_t *slots, size_t count, uint32_t *counts,
					uint32_t room)
{
	return tally(column, slots, count, UINT32_MAX, counts, room);
}
