/* node/transport/websocket.h - the WebSocket layer of a peer connection (docs/wire.md). */
#ifndef NODE_TRANSPORT_WEBSOCKET_H
#define NODE_TRANSPORT_WEBSOCKET_H

#include "node/transport/layer.h"

/* A client that requests path, which ends in "/link", with this Host header.  Returns 0, -ENOMEM,
 * or -EINVAL if host or path cannot be part of a request. */
int node_websocket_client_new(const char *host, const char *path, struct node_layer **ret_layer);

/* A server whose response 101 has been sent; it is open.  Returns 0, -ENOMEM. */
int node_websocket_server_new(struct node_layer **ret_layer);

#endif
