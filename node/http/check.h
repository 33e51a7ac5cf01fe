/* node/http/check.h - rejects requests that are ambiguous or addressed to another host.
 * node/http/http.h lists the rules.
 */
#ifndef NODE_HTTP_CHECK_H
#define NODE_HTTP_CHECK_H

#include "node/http/framing.h"
#include "node/socket.h"

struct MHD_Connection;
struct node_http_route;

struct node_http_check {
	const char *method;
	const struct node_socket_address *listen;
	const char *public_url;               /* NULL or "": none, which disables OPTIONS */
	bool takes_post;                      /* the target accepts POST */
	const struct node_http_route *writes; /* the write route; NULL for a read */
	bool may_write;                       /* this write is accepted here */
	bool is_old;                          /* HTTP/1.0 */
};

/* Validate all request headers.  Returns 0, or an HTTP error status with the reason in *ret_why. */
unsigned node_http_check_headers(struct MHD_Connection *connection,
				 const struct node_http_check *check,
				 struct node_http_framing *ret_framing, const char **ret_why);

/* Return the message for a body that exceeds the limit of a write route, or of a read if that is
 * NULL. */
const char *node_http_check_too_large(const struct node_http_route *writes);

/* Return whether a request is local and not proxied: it comes from a loopback address, names a
 * loopback host and has none of the headers that proxies add (as required by
 * docs/reference/reverse-proxy.md). */
bool node_http_check_is_near(struct MHD_Connection *connection);

#endif
