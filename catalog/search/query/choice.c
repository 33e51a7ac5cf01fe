#include "catalog/search/query/choice.h"

#include <string.h>

#define WORDS CATALOG_INDEX_LIST_WINDOW_WORDS

void catalog_index_choice_begin(struct catalog_index_choice *choice, const float *scores,
				uint64_t *scored)
{
	for (uint32_t w = 0; w < WORDS; w++)
		for (uint64_t left = scored[w]; left != 0; left &= left - 1) {
			uint32_t at = w * 64 + (uint32_t)__builtin_ctzll(left);

			choice->before[at] = scores[at];
		}
	memcpy(choice->scored_before, scored, sizeof choice->scored_before);
	memset(choice->has, 0, sizeof choice->has);
	memset(scored, 0, sizeof choice->has);
}

void catalog_index_choice_take(struct catalog_index_choice *choice, const uint64_t *met,
			       const float *scores, uint64_t *scored)
{
	for (uint32_t w = 0; w < WORDS; w++) {
		for (uint64_t left = scored[w] & met[w]; left != 0; left &= left - 1) {
			uint32_t bit = (uint32_t)__builtin_ctzll(left), at = w * 64 + bit;

			if ((choice->has[w] >> bit & 1) == 0 || choice->best[at] < scores[at])
				choice->best[at] = scores[at];
		}
		choice->has[w] |= scored[w] & met[w];
	}
	memset(scored, 0, sizeof choice->has);
}

void catalog_index_choice_end(const struct catalog_index_choice *choice, float *scores,
			      uint64_t *scored)
{
	for (uint32_t w = 0; w < WORDS; w++) {
		scored[w] = choice->scored_before[w] | choice->has[w];
		for (uint64_t left = scored[w]; left != 0; left &= left - 1) {
			uint32_t bit = (uint32_t)__builtin_ctzll(left), at = w * 64 + bit;

			scores[at] =
				((choice->scored_before[w] >> bit & 1) != 0 ? choice->before[at]
									    : 0) +
				((choice->has[w] >> bit & 1) != 0 ? choice->best[at] : 0);
		}
	}
}
