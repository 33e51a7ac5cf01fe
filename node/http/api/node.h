/* node/http/api/node.h - the routes that describe the node itself, for monitoring and for joining.
 */
#ifndef NODE_HTTP_API_NODE_H
#define NODE_HTTP_API_NODE_H

#include "node/health/health.h"
#include "node/http/route.h"

/* One for each path (node/daemon/routes.c). */
node_http_route_answer node_http_node_health, node_http_node_metrics, node_http_node_charter;

/* /readyz: 503 while the store is damaged, or the search index is far from complete. */
node_http_route_answer node_http_node_ready;

/* Run the health checks, given the responses to "status" and "harvests", which may be NULL.
 * health starts zeroed, and stays so without a node directory. */
void node_http_node_check(const struct node_http_context *context,
			  const struct catalog_value *status, const struct catalog_value *harvests,
			  struct node_health *health);

#endif
