/* tools/harvest/guard.h - restricts the IP addresses to which a command connects when it follows
 * untrusted links.
 *
 * libcurl calls the check with the resolved address before every connection, including redirects,
 * so neither a redirect nor DNS rebinding can reach a private network.
 */
#ifndef TOOLS_HARVEST_GUARD_H
#define TOOLS_HARVEST_GUARD_H

#include <stdbool.h>
#include <sys/socket.h>

#include <curl/curl.h>

/* A plain value. */
struct tools_guard {
	bool may_private; /* connect to private addresses (node/socket), too */
	bool may_first;   /* only to the first one, if nothing else was connected to before */
	bool has_first;
	struct sockaddr_storage first;
	bool has_refused; /* set when it was asked for one and may not; the caller clears it */
};

/* A CURLOPT_OPENSOCKETFUNCTION; guard is its CURLOPT_OPENSOCKETDATA.  Returns a new socket, or
 * CURL_SOCKET_BAD. */
curl_socket_t tools_guard_open(void *guard, curlsocktype purpose, struct curl_sockaddr *address);

#endif
