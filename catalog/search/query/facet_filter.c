#include "catalog/search/query/facet_filter.h"

#include <string.h>

#include "catalog/base/scratch.h"
#include "catalog/search/index/bits.h"
#include "catalog/search/query/search.h"

#define WINDOW       CATALOG_INDEX_LIST_WINDOW
#define WINDOW_WORDS CATALOG_INDEX_LIST_WINDOW_WORDS

static uint32_t bit(int facet)
{
	return UINT32_C(1) << facet;
}

uint32_t catalog_index_facet_filter_of(const struct catalog_query *query)
{
	uint32_t filtered = (query->member != NULL ? bit(CATALOG_INDEX_FACET_MEMBER) : 0) |
			    (query->country != NULL ? bit(CATALOG_INDEX_FACET_COUNTRY) : 0) |
			    (query->theme != NULL ? bit(CATALOG_INDEX_FACET_THEME) : 0);

	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		filtered |= query->values[f] != NULL ? bit(f) : 0;
	return filtered & query->facets & ~bit(CATALOG_INDEX_FACET_PERMITS);
}

int catalog_index_facet_filter_count(struct catalog_index_search *search,
				     const struct catalog_index_part *part, uint32_t window,
				     uint32_t facets, const uint64_t *bits)
{
	uint64_t full[WINDOW_WORDS];
	CATALOG_SCRATCH uint16_t slots[WINDOW];
	size_t found = 0;

	memcpy(full, bits, sizeof full);
	if (!catalog_index_search_counts_all(search))
		catalog_index_bits_and(full, catalog_index_match_whole(search->match));
	if (search->is_deciding && catalog_index_bits_are_none(full))
		return 0;
	if (!catalog_index_bits_are_none(full)) {
		catalog_index_tally_reset(&search->tally, facets & ~search->aside.full);
		search->aside.full |= facets;
	}
	(void)catalog_index_bits_list((search->aside.full & facets) != 0 ? full : bits, WINDOW,
				      slots, &found); /* room for all */
	return catalog_index_tally_window(&search->tally, facets, &search->state.segments[part->at],
					  window, slots, found);
}

int catalog_index_facet_filter_window(struct catalog_index_search *search,
				      const struct catalog_index_part *part, uint32_t window,
				      uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS])
{
	uint64_t filters[CATALOG_INDEX_FACET_COUNTED][WINDOW_WORDS], others[WINDOW_WORDS];
	int facets[CATALOG_INDEX_FACET_COUNTED], r = 0;
	size_t set = 0;

	if (catalog_index_bits_are_none(bits))
		return 0;
	for (int f = 0; r == 0 && f < CATALOG_INDEX_FACET_COUNTED; f++)
		if ((search->aside.now & bit(f)) != 0) {
			r = catalog_index_match_filter(search->match, f, window, bits,
						       filters[set]);
			facets[set++] = f;
		}
	for (size_t i = 0; r == 0 && i < set; i++) {
		memcpy(others, bits, sizeof others);
		for (size_t k = 0; k < set; k++)
			if (k != i)
				catalog_index_bits_and(others, filters[k]);
		r = catalog_index_facet_filter_count(search, part, window, bit(facets[i]), others);
	}
	for (size_t i = 0; i < set; i++)
		catalog_index_bits_and(bits, filters[i]);
	return r;
}
