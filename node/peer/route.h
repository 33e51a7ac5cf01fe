/* node/peer/route.h - the ways to reach a peer's address, and dialling one of them.
 *
 * HOST:PORT is tried directly and then through the proxy.  A URL has one route: through the proxy
 * unless no-proxy matches its host.  gossip/book chooses among the addresses of a member.
 *
 * Threads  the loop's alone.
 */
#ifndef NODE_PEER_ROUTE_H
#define NODE_PEER_ROUTE_H

#include "node/peer/link.h"
#include "node/transport/tls.h"

enum node_route { NODE_ROUTE_DIRECT, NODE_ROUTE_PROXY };
#define NODE_ROUTE_COUNT 2

/* The routes to HOST:PORT or a URL, in order.  config may be NULL for no proxy.  Returns their
 * number, or 0 if the address is invalid. */
size_t node_route_list(const struct node_config *config, const char *address,
		       enum node_route ret_routes[NODE_ROUTE_COUNT]);

struct node_route_attempt {
	const struct node_config *config; /* may be NULL for NODE_ROUTE_DIRECT */
	struct node_tls_trust *trust;     /* must outlive the link */
	const char *address;
	enum node_route route;
	bool is_http; /* a URL gets no WebSocket layer: the caller sends its own request */
};

/* Dial as node_link_dial_layers() does.  Sets *ret_failure if it fails at once: with -EINVAL for an
 * invalid address, -EACCES for a forbidden one, or the error from reading the credentials. */
int node_route_dial(const struct node_route_attempt *attempt,
		    const struct node_link_options *options, struct node_link **ret_link,
		    struct node_step_failure *ret_failure);

#endif
