/* catalog/search/query/facet_filter.h - counts a filtered facet as if its own filter were absent,
 * in the same pass that finds the results.
 */
#ifndef CATALOG_SEARCH_QUERY_FACET_FILTER_H
#define CATALOG_SEARCH_QUERY_FACET_FILTER_H

#include <stdint.h>

#include "catalog/search/query/index.h"
#include "catalog/search/lists/list.h"

struct catalog_index_part;
struct catalog_index_search;

struct catalog_index_facet_filter {
	uint32_t facets;  /* counted without their own filters; a bit set, as below */
	uint32_t settled; /* facets whose counts are final */
	uint32_t now;     /* facets whose filters are deferred in this pass */
	uint32_t full;    /* facets, filtered or not, that have counted a full match */
};

/* Return the facets that a query both filters by and counts, except "permits": a further value of
 * that narrows the results, so it is counted among them. */
uint32_t catalog_index_facet_filter_of(const struct catalog_query *query);

/* Count a set of facets over the matches in bits. Partial matches count only as long as there is no
 * full match, or always for a page, or never while a set is decided. Returns 0, -EIO. */
int catalog_index_facet_filter_count(struct catalog_index_search *search,
				     const struct catalog_index_part *part, uint32_t window,
				     uint32_t facets, const uint64_t *bits);

/* Count the facets of the deferred filters in a window.  On entry, bits marks the matches of all
 * other filters; on return, the matches of all filters.  Returns 0, -EIO. */
int catalog_index_facet_filter_window(struct catalog_index_search *search,
				      const struct catalog_index_part *part, uint32_t window,
				      uint64_t bits[CATALOG_INDEX_LIST_WINDOW_WORDS]);

#endif
