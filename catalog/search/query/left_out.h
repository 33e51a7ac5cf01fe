/* catalog/search/query/left_out.h - counts the matches that a filter leaves out because they state
 * nothing that it could test.
 *
 * The search is repeated once for each filter, with that filter replaced by "states nothing".  A
 * filter is a parameter, or a term of the query text that every match must meet.
 */
#ifndef CATALOG_SEARCH_QUERY_LEFT_OUT_H
#define CATALOG_SEARCH_QUERY_LEFT_OUT_H

#include <stdint.h>

#include "catalog/search/query/index.h"

struct catalog_index_plan_builder;

/* Lower numbers are the facets. */
enum catalog_index_left_out_filter {
	CATALOG_INDEX_LEFT_OUT_TIME = CATALOG_INDEX_FACET_COUNTED,
	CATALOG_INDEX_LEFT_OUT_BBOX,
	CATALOG_INDEX_LEFT_OUT_SINCE,
	CATALOG_INDEX_LEFT_OUT_ISSUED,
	CATALOG_INDEX_LEFT_OUT_MODIFIED,
	CATALOG_INDEX_LEFT_OUT_FILTERS
};
static_assert(CATALOG_INDEX_LEFT_OUT_FILTERS <= 32, "a set of filters is 32 bits");

/* The name of a filter's parameter or field. */
const char *catalog_index_left_out_name(int filter);

/* Count the matches of query that meet every other filter and state nothing for one of
 * found->filters.  They are those in query->set, if the search has decided it, or else the full
 * matches.  Sets found->partial if the count may be too low.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_left_out_count(struct catalog_txn *txn, const struct catalog_query *query,
				 int filter, struct catalog_found *found, uint64_t *ret_count);

/* The last step of making a plan: set plan->filters, and replace the filter query->unstated.
 * Returns 0, -E2BIG, -ENOMEM, -EIO. */
int catalog_index_left_out_plan(struct catalog_index_plan_builder *maker,
				const struct catalog_query *query);

#endif
