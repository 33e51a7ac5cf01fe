/* catalog/search/query/index_query.h - the implementation of catalog_index_find(). */
#ifndef CATALOG_SEARCH_QUERY_INDEX_QUERY_H
#define CATALOG_SEARCH_QUERY_INDEX_QUERY_H

#include "catalog/search/query/index.h"

/* Search like catalog_index_find().  Of the facets that are both filtered and counted, only those
 * in the bit set *ret_free are counted without their own filter. */
int catalog_index_query_run(struct catalog_txn *txn, const struct catalog_query *query,
			    struct catalog_found *ret_found, uint32_t *ret_free,
			    const char **ret_why);

/* Remove all filters but the scope.  Returns false if there were none. */
bool catalog_index_query_unfilter(struct catalog_query *query);

/* Return the search that decides the set of a query (close_set.h). */
struct catalog_query catalog_index_query_deciding(const struct catalog_query *query);

#endif
