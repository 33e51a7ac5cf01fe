/* node/http/ckan/sort.h - the sort orders of package_search: "name asc, metadata_modified desc". */
#ifndef NODE_HTTP_CKAN_SORT_H
#define NODE_HTTP_CKAN_SORT_H

#include "node/http/ckan/match.h"

#define NODE_CKAN_SORT_STANDARD "score desc, metadata_modified desc"

/* Check that every key of sort (may be NULL) is supported.  Views are not counted, so "views_total"
 * and "views_recent" are accepted and have no effect.  Returns 0, -EINVAL with a message. */
int node_ckan_sort_check(const char *sort, struct node_error *ret_error);

/* Whether the best come first. */
bool node_ckan_sort_is_by_score(const char *sort);

/* Whether a dataset has its place for ever: by id or name. */
bool node_ckan_sort_is_by_name(const char *sort);

/* Make the list of what a match has left: ranked rows first, which are the best, if the order is by
 * score, then the others as sort says, of which fields that are not known are passed over.  The
 * caller owns *ret_rows.  Returns 0, -ENOMEM, -EIO. */
int node_ckan_sort_rows(const struct node_ckan_match *match, const char *sort,
			const struct catalog_found *ranked, uint32_t **ret_rows, size_t *ret_count);

#endif
