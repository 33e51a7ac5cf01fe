/* catalog/search/query/missing.h - describes which parts of a query a hit lacks, or meets only
 * indirectly.  The parts are the plan's concepts, or else the required words of a relaxed plan. */
#ifndef CATALOG_SEARCH_QUERY_MISSING_H
#define CATALOG_SEARCH_QUERY_MISSING_H

#include "catalog/search/query/search.h"

#define CATALOG_INDEX_MISSING_ALL UINT64_MAX /* of a neighbour */

/* Set missing and indirect of a hit in the window that was matched last. */
void catalog_index_missing_note(const struct catalog_index_search *search,
				struct catalog_index_hit *hit);

/* Return the share of the query's weight that a partial match covers; 0 for a neighbour. */
double catalog_index_missing_share(const struct catalog_index_plan *plan,
				   const struct catalog_index_hit *hit);

/* Return whether a hit lacks nothing but a period, and states none. */
bool catalog_index_missing_is_undated(const struct catalog_index_search *search,
				      const struct catalog_index_hit *hit);

/* Set missing, by_translation, matched and is_undated of ret_hit.  Returns 0, -ENOMEM. */
int catalog_index_missing_describe(const struct catalog_index_search *search,
				   const struct catalog_index_hit *hit,
				   struct catalog_hit *ret_hit);

#endif
