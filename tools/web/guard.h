/* tools/web/guard.h - restricts the IP addresses to which a command connects when it follows
 * untrusted links.
 *
 * libcurl calls the check with the resolved address before every connection, including redirects,
 * so neither a redirect nor DNS rebinding can reach a private network.
 *
 * A declared proxy may have a private address.  The host in the URL is then checked instead, before
 * every request.  If only the proxy can resolve that name, the proxy's own rules must protect the
 * network.
 */
#ifndef TOOLS_WEB_GUARD_H
#define TOOLS_WEB_GUARD_H

#include <sys/socket.h>

#include <curl/curl.h>

#include "node/socket.h"

#define TOOLS_GUARD_PROXIES_MAX 5

/* A plain value. */
struct tools_guard {
	bool may_private; /* allow private addresses (node/socket) */
	bool may_first;   /* allow one only if it is the first address contacted */
	bool has_first;
	struct sockaddr_storage first;
	bool is_first_pending; /* libcurl may still try other addresses of the first host */
	bool has_refused;      /* set when an address is refused; the caller clears it */
	CURL *curl;            /* the transfer; required if there are proxies */
	struct node_socket_place proxies[TOOLS_GUARD_PROXIES_MAX];
	size_t proxy_count;
	char first_host[NODE_SOCKET_HOST_BYTES]; /* the host of the first request */
	char last_host[NODE_SOCKET_HOST_BYTES];  /* the last host that was found to be public */
};

/* Implement CURLOPT_OPENSOCKETFUNCTION; guard is its CURLOPT_OPENSOCKETDATA.
 * Returns a new socket, or CURL_SOCKET_BAD. */
curl_socket_t tools_guard_open(void *guard, curlsocktype purpose, struct curl_sockaddr *address);

/* Implement CURLOPT_PREREQFUNCTION, for requests that reuse a connection to a proxy; guard is its
 * CURLOPT_PREREQDATA. */
[[nodiscard]] int tools_guard_request(void *guard, char *remote_ip, char *local_ip, int remote_port,
				      int local_port);

#endif
