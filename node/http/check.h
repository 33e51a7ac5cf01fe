/* node/http/check.h - rejects requests that are ambiguous or addressed to another host.
 * node/http/http.h lists the rules.
 */
#ifndef NODE_HTTP_CHECK_H
#define NODE_HTTP_CHECK_H

#include <stdbool.h>

#include "node/http/framing.h"
#include "node/socket.h"

struct MHD_Connection;
struct node_http_route;

struct node_http_check {
	const char *method;
	const struct node_socket_address *listen;
	const char *public_url; /* NULL or "": none; then there is no OPTIONS */
	bool takes_post;        /* what is at the target */
	const struct node_http_route
		*writes; /* what this request would write; NULL: it only asks */
	bool may_write;  /* such a request is taken here */
	bool is_old;     /* HTTP/1.0 */
};

/* Look at all headers of a request.  Returns 0, or the status that refuses it and why. */
unsigned node_http_check_headers(struct MHD_Connection *connection,
				 const struct node_http_check *check,
				 struct node_http_framing *ret_framing, const char **ret_why);

/* The message for a body that exceeds the limit of a write route, or of a read if that is NULL. */
const char *node_http_check_too_large(const struct node_http_route *writes);

/* Whether a request comes from this machine itself, and no proxy has passed it on: from a loopback
 * address, to a loopback name, without a header that proxies add (docs/reference/reverse-proxy.md
 * tells them to).
 */
bool node_http_check_is_near(struct MHD_Connection *connection);

#endif
