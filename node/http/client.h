/* node/http/client.h - finds the address of an HTTP client, which may be behind a reverse proxy.
 *
 * X-Forwarded-For is believed only if the connection comes from a proxy.  Each proxy appends the
 * address that it observed, and the client can send any earlier entries.  The list is therefore
 * read from its end, and the client is the first address that is not in trusted-proxies.
 *
 * Threads  any.
 */
#ifndef NODE_HTTP_CLIENT_H
#define NODE_HTTP_CLIENT_H

#include <netinet/in.h>
#include <stdint.h>
#include <sys/socket.h>

struct MHD_Connection;

#define NODE_HTTP_CLIENT_HOPS_MAX 16 /* proxies in a row */

/* The senders of X-Forwarded-For that are believed.  Loopback always is. */
struct node_http_client_trust {
	bool is_private;     /* any connection from a private address */
	bool is_proven;      /* this connection, which has shown a secret */
	const char *proxies; /* from node_config_value_networks(), borrowed; NULL: none */
};

/* Numeric addresses without ports.  An IPv4-mapped address is written as IPv4. */
struct node_http_client {
	char address[INET6_ADDRSTRLEN]; /* "unknown" if the connection has no IP address */
	char proxy[INET6_ADDRSTRLEN];   /* that forwarded the address; "": none */
	uint64_t key;      /* the IPv4 address or IPv6 /64; 0: 127.0.0.1, ::1 or unknown */
	bool may_be_proxy; /* X-Forwarded-For is believed on this connection */
};

/* peer is the other end of the connection and forwarded its X-Forwarded-For header; both may be
 * NULL.  An invalid entry and those before it are ignored. */
void node_http_client_choose(const struct sockaddr *peer, const char *forwarded,
			     const struct node_http_client_trust *trust,
			     struct node_http_client *ret_client);

/* The same for the current request of a connection.  Repeated headers form one list. */
void node_http_client_find(struct MHD_Connection *connection,
			   const struct node_http_client_trust *trust,
			   struct node_http_client *ret_client);

#endif
