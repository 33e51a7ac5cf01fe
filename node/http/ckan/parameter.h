/* node/http/ckan/parameter.h - checks the parameters of actions.
 *
 * package_search rejects an unsupported filter, field or order.  Other unsupported parameters are
 * ignored, as in CKAN, and named in the member "warnings" of the response.
 */
#ifndef NODE_HTTP_CKAN_PARAMETER_H
#define NODE_HTTP_CKAN_PARAMETER_H

#include "node/http/ckan/call.h"

/* Check the parameters of package_search, except for queries and facets.  Returns as an action. */
int node_ckan_parameter_check_search(struct node_ckan_call *ask);

/* Read ext_bbox as west, south, east and north, with longitudes wrapped to -180..180.  Returns 1, 0
 * if there is none, -EINVAL with a message in ask->error. */
int node_ckan_parameter_box(struct node_ckan_call *ask, double ret_box[4]);

/* Append `"warnings":[...],` if the action ignores any parameter.  Returns 0, -ENOMEM. */
int node_ckan_parameter_warn(const struct node_ckan_call *ask, struct catalog_buffer *json);

#endif
