/* node/http/upgrade.h - GET /link: upgrades an HTTP connection to a WebSocket for a peer
 * (docs/wire.md).
 *
 * The socket leaves the HTTP server as soon as the response 101 has been sent, so the server's
 * connection limit and timeouts no longer apply to it.
 *
 * Threads  any.
 */
#ifndef NODE_HTTP_UPGRADE_H
#define NODE_HTTP_UPGRADE_H

#include "node/http/exchange.h"

struct node_http_options;

/* Whether the request asks for a WebSocket of the supported version. */
bool node_http_upgrade_is_requested(const struct node_http_exchange *exchange);

/* Respond to such a request with 101 or an error.  options must outlive the connection. */
enum MHD_Result node_http_upgrade_accept(struct node_http_options *options,
					 struct node_http_exchange *exchange);

/* The route's handler for all other requests: status 426. */
node_http_route_answer node_http_upgrade_answer;

#endif
