/* node/http/ckan/count.h - counts datasets for search facets, organizations, groups and tags. */
#ifndef NODE_HTTP_CKAN_COUNT_H
#define NODE_HTTP_CKAN_COUNT_H

#include "node/http/ckan/call.h"

/* Count what is asked for ("facet.field") of an order, as CKAN's "facets" and "search_facets".  The
 * caller owns both.  Returns as an action. */
int node_ckan_count_facets(struct node_ckan_call *ask, struct catalog_txn *txn,
			   const struct node_ckan_order *order, struct catalog_value **ret_facets,
			   struct catalog_value **ret_search_facets);

/* The values that all datasets have of a facet: a list of {name, display_name, count}, the most
 * frequent first, at most 1,000.  Likewise. */
int node_ckan_count_all(struct node_ckan_call *ask, const char *field,
			struct catalog_value **ret_items);

/* The name of a group, by its name or id; NULL if there is none. */
const char *node_ckan_count_group(const char *id);

#endif
