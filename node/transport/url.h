/* node/transport/url.h - parses the URL of a peer, such as https://data.example.org/catalogue.
 *
 * The peer's WebSocket is at that URL plus NODE_URL_LINK_PATH.  This module does no I/O.
 */
#ifndef NODE_TRANSPORT_URL_H
#define NODE_TRANSPORT_URL_H

#include <stddef.h>
#include <stdint.h>

#include "node/error.h"
#include "node/socket.h"

#define NODE_URL_BYTES     256 /* with the NUL; the same as for any other address of a peer */
#define NODE_URL_LINK_PATH "/link"

/* All strings are printable ASCII without spaces, so they are safe in a request and in the log. */
struct node_url {
	bool is_tls;
	struct node_socket_place place; /* lower case, no brackets; the default port is filled in */
	char authority[NODE_URL_BYTES]; /* for the Host header: without a default port */
	char path[NODE_URL_BYTES];      /* "" or "/catalogue": no slash at the end */
	char text[NODE_URL_BYTES];      /* the normalised URL: scheme, authority and path */
};

/* Whether an address is meant as a URL rather than as HOST:PORT.  It may still be invalid. */
bool node_url_is_url(const char *text);

/* Parse the URL of a peer.  It has no user name, query or fragment, and uses http only if
 * node_url_is_private_host().  The error does not repeat a password.  ret_error may be NULL.
 * Returns 0, -EINVAL. */
int node_url_parse(const char *text, struct node_url *ret_url, struct node_error *ret_error);

/* Parse the first len bytes of text as "HOST", "HOST:PORT" or "[IPV6]:PORT".
 * Returns 0, -EINVAL. */
int node_url_parse_authority(const char *text, size_t len, uint16_t default_port,
			     struct node_socket_place *ret_place);

/* Whether a host is private, judged without DNS: a private or loopback address, a name without a
 * dot, or a name in a domain that is reserved for local use, such as .internal. */
bool node_url_is_private_host(const char *host);

#endif
