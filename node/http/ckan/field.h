/* node/http/ckan/field.h - derives the fields of CKAN's search index from a dataset, for queries
 * and for the parameter fl (docs/reference/ckan.md).
 *
 * Pure functions.
 */
#ifndef NODE_HTTP_CKAN_FIELD_H
#define NODE_HTTP_CKAN_FIELD_H

#include "catalog/base/value.h"
#include "node/http/ckan/query.h"

/* Check that a leaf of a query is supported.  Returns 0, -EINVAL with a message. */
int node_ckan_field_check(const struct node_ckan_query_node *node, struct node_error *ret_error);

/* Whether a dataset matches such a leaf.  Returns 1, 0, -ENOMEM. */
int node_ckan_field_match(const struct catalog_value *dataset,
			  const struct node_ckan_query_node *node);

/* Whether fl can select this name. */
bool node_ckan_field_is_selectable(const char *name);

/* Replace *dataset by a map of the named fields.  Fields without a value are omitted, as in CKAN.
 * Returns 0, -ENOMEM; the caller frees *dataset in both cases. */
int node_ckan_field_select(const struct catalog_value *names, struct catalog_value **dataset);

#endif
