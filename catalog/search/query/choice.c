#include "catalog/search/query/choice.h"

#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/index/bits.h"

#define WINDOW CATALOG_INDEX_LIST_WINDOW

static inline bool has(const uint64_t *bits, uint32_t at)
{
	return (bits[at / 64] >> at % 64 & 1) != 0;
}

void catalog_index_choice_begin(struct catalog_index_choice *choice, const float *scores,
				uint64_t *scored)
{
	CATALOG_SCRATCH uint16_t slots[WINDOW];
	size_t count;

	(void)catalog_index_bits_list(scored, WINDOW, slots, &count); /* room for all */
	for (size_t i = 0; i < count; i++)
		choice->before[slots[i]] = scores[slots[i]];
	memcpy(choice->scored_before, scored, sizeof choice->scored_before);
	memset(choice->has, 0, sizeof choice->has);
	memset(scored, 0, sizeof choice->has);
}

void catalog_index_choice_take(struct catalog_index_choice *choice, const uint64_t *met,
			       const float *scores, uint64_t *scored)
{
	CATALOG_SCRATCH uint16_t slots[WINDOW];
	size_t count;

	if (catalog_index_bits_are_none(scored))
		return;
	catalog_index_bits_and(scored, met);
	(void)catalog_index_bits_list(scored, WINDOW, slots, &count); /* room for all */
	for (size_t i = 0; i < count; i++)
		if (!has(choice->has, slots[i]) || choice->best[slots[i]] < scores[slots[i]])
			choice->best[slots[i]] = scores[slots[i]];
	catalog_index_bits_or(choice->has, scored);
	memset(scored, 0, sizeof choice->has);
}

void catalog_index_choice_end(const struct catalog_index_choice *choice, float *scores,
			      uint64_t *scored)
{
	CATALOG_SCRATCH uint16_t slots[WINDOW];
	size_t count;

	memcpy(scored, choice->scored_before, sizeof choice->has);
	catalog_index_bits_or(scored, choice->has);
	(void)catalog_index_bits_list(scored, WINDOW, slots, &count); /* room for all */
	for (size_t i = 0; i < count; i++) {
		uint32_t at = slots[i];

		scores[at] = (has(choice->scored_before, at) ? choice->before[at] : 0) +
			     (has(choice->has, at) ? choice->best[at] : 0);
	}
}
