/* node/transport/tunnel.h - a tunnel through an HTTP proxy (CONNECT, RFC 9110 section 9.3.6). */
#ifndef NODE_TRANSPORT_TUNNEL_H
#define NODE_TRANSPORT_TUNNEL_H

#include "node/transport/layer.h"

/* Create the layer.  authority is a valid HOST:PORT.  credentials is USER:PASSWORD for Basic
 * authentication, or "".  Both are copied.  Returns 0, -ENOMEM.
 *
 * The layer fails with -EKEYREJECTED at NODE_STEP_PROXY_AUTH for status 407, and at NODE_STEP_PROXY
 * with -ECONNREFUSED for any other refusal, or with -EBADMSG or -E2BIG for an invalid response. */
int node_tunnel_new(const char *authority, const char *credentials, struct node_layer **ret_layer);

#endif
