/* node/http/api/node.h - the routes that describe the node itself, for monitoring and for joining.
 */
#ifndef NODE_HTTP_API_NODE_H
#define NODE_HTTP_API_NODE_H

#include "node/home/services.h"
#include "node/http/route.h"

/* One for each path (node/daemon/routes.c). */
node_http_route_answer node_http_node_health, node_http_node_metrics, node_http_node_charter;

/* /readyz: 503 while the store is damaged, or the search index is far from complete. */
node_http_route_answer node_http_node_ready;

/* Examine the services beside this node.  Without a node directory, states is unchanged. */
void node_http_node_services(struct node_session *session,
			     struct node_service_state states[NODE_SERVICES]);

#endif
