#include "catalog/search/query/facet_filter.h"

#include <string.h>

#include "catalog/search/index/bits.h"
#include "catalog/search/query/collect.h"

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
	return filtered & query->facets;
}

void catalog_index_facet_filter_begin(struct catalog_index_search *search)
{
	struct catalog_index_facet_filter *aside = &search->aside;

	aside->now =
		search->doing == CATALOG_INDEX_SEARCH_RANK ? aside->facets & ~aside->settled : 0;
	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		if ((aside->now & bit(f)) != 0)
			aside->each[f].total = aside->each[f].good = 0;
}

/* Count a facet over what meets all but its own filter. */
static int count(struct catalog_index_search *search, const struct catalog_index_part *part,
		 uint32_t window, int facet, const uint64_t *bits)
{
	uint16_t slots[WINDOW];
	size_t found = 0;

	(void)catalog_index_bits_list(bits, WINDOW, slots, &found); /* room for all */
	search->aside.each[facet].total += found;
	search->aside.each[facet].good += catalog_index_collect_good(search, slots, found);
	return catalog_index_tally_window(&search->tally, bit(facet),
					  &search->state.segments[part->at], window, slots, found);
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
		r = count(search, part, window, facets[i], others);
	}
	for (size_t i = 0; i < set; i++)
		catalog_index_bits_and(bits, filters[i]);
	return r;
}

void catalog_index_facet_filter_settle(struct catalog_index_facet_filter *aside, bool ranked,
				       uint64_t enough)
{
	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED; f++)
		if ((aside->now & bit(f)) != 0 &&
		    (ranked ? aside->each[f].good : aside->each[f].total) >= enough)
			aside->settled |= bit(f);
}
