/* catalog/search/query/index_query.h - the implementation of catalog_index_find(). */
#ifndef CATALOG_SEARCH_QUERY_INDEX_QUERY_H
#define CATALOG_SEARCH_QUERY_INDEX_QUERY_H

#include "catalog/search/query/index.h"

/* As catalog_index_find(), but that of the facets that are filtered by and counted only those of
 * *ret_free, a set of bits, are counted as if they were not filtered by. */
int catalog_index_query_run(struct catalog_txn *txn, const struct catalog_query *query,
			    struct catalog_found *ret_found, uint32_t *ret_free,
			    const char **ret_why);

#endif
