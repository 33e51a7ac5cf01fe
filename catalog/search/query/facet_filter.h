/* catalog/search/query/facet_filter.h - counts a filtered facet as if its own filter were absent,
 * in the same pass that finds the results.
 */
#ifndef CATALOG_SEARCH_QUERY_FACET_FILTER_H
#define CATALOG_SEARCH_QUERY_FACET_FILTER_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/search/query/index.h"
#include "catalog/search/lists/list.h"

struct catalog_index_part;
struct catalog_index_search;

struct catalog_index_facet_filter {
	uint32_t facets;  /* counted without their own filters; a set of bits, as those below */
	uint32_t settled; /* whose counts stay as they are */
	uint32_t now;     /* whose filters this run does not apply by itself */
	struct {
		uint64_t total, good; /* as in a search without the filter */
	} each[CATALOG_INDEX_FACET_COUNTED];
};

/* The facets that a query both filters by and counts. */
uint32_t catalog_index_facet_filter_of(const struct catalog_query *query);

/* Begin a run, in which the facets that are not settled are counted anew. */
void catalog_index_facet_filter_begin(struct catalog_index_search *search);

/* Of a window, bits are what meets all but the filters that were set aside.  Count these filters'
 * facets, and leave what meets all.  Returns 0, -EIO. */
int catalog_index_facet_filter_window(struct catalog_index_search *search,
				      const struct catalog_index_part *part, uint32_t window,
				      uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);

/* Settle the facets of which enough was found to need none that has some of the words only. */
void catalog_index_facet_filter_settle(struct catalog_index_facet_filter *aside, bool ranked,
				       uint64_t enough);

#endif
