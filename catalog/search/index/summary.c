#include "catalog/search/index/summary.h"

#include <endian.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/lists/little_endian.h"

#define PAIR_BYTES 4

static_assert(CATALOG_INDEX_LIST_WINDOW <= UINT16_MAX, "a count fits in 16 bits");

static size_t bitmap_len(uint32_t slots)
{
	return ((size_t)slots + 63) / 64 * 8;
}

int catalog_index_summary_encode(const struct catalog_index_values *values, uint32_t slots,
				 struct catalog_buffer *summary)
{
	uint8_t unstated[CATALOG_INDEX_LIST_WINDOW / 8] = {0};
	uint32_t largest = 0, previous = 0;
	uint16_t *counts;
	int r;

	for (size_t i = 0; i < values->id_count; i++)
		largest = values->ids[i] > largest ? values->ids[i] : largest;
	counts = calloc((size_t)largest + 1, sizeof *counts);
	if (counts == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < values->id_count; i++)
		counts[values->ids[i]]++;
	for (uint32_t i = 0; i < slots; i++)
		unstated[i / 8] |= (uint8_t)((values->counts[i] == 0) << i % 8);
	summary->len = 0;
	r = catalog_buffer_append(summary, unstated, bitmap_len(slots));
	for (uint32_t id = 0; r == 0 && id <= largest; id++) {
		uint32_t pair = htole32((id - previous) | (uint32_t)counts[id] << 16);

		if (counts[id] == 0 && id - previous < UINT16_MAX)
			continue;
		r = catalog_buffer_append(summary, &pair, PAIR_BYTES);
		previous = id;
	}
	free(counts);
	return r;
}

bool catalog_index_summary_add(struct catalog_span summary, uint32_t slots, uint32_t *counts,
			       uint32_t room)
{
	size_t at = bitmap_len(slots), id = 0;

	for (; at + PAIR_BYTES <= summary.len; at += PAIR_BYTES) {
		uint32_t pair = catalog_index_little_endian_u32(summary.bytes + at);

		id += pair & UINT16_MAX;
		if (id >= room)
			return false;
		counts[id] += pair >> 16;
	}
	return at == summary.len;
}

bool catalog_index_summary_unstated(struct catalog_span summary, uint32_t slots,
				    uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	if (summary.len < bitmap_len(slots))
		return false;
	for (size_t at = 0; at < bitmap_len(slots); at += 8) {
		uint64_t word;

		memcpy(&word, summary.bytes + at, sizeof word);
		bits[at / 8] |= le64toh(word);
	}
	return true;
}
