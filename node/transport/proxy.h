/* node/transport/proxy.h - the web proxy for outgoing connections: its URL, its credentials, and
 * the hosts that bypass it.  Only node_proxy_credentials() does I/O.
 */
#ifndef NODE_TRANSPORT_PROXY_H
#define NODE_TRANSPORT_PROXY_H

#include "node/error.h"
#include "node/socket.h"

#define NODE_PROXY_CREDENTIALS_BYTES 512  /* "USER:PASSWORD", with the NUL */
#define NODE_PROXY_BYPASS_BYTES      4097 /* with the NUL */
#define NODE_PROXY_PATH_BYTES        1024 /* with the NUL */

/* A plain value.  All zero means that there is no proxy. */
struct node_proxy {
	struct node_socket_place place;                 /* host "": no proxy */
	char credentials[NODE_PROXY_CREDENTIALS_BYTES]; /* from the URL; never print them */
	char credentials_file[NODE_PROXY_PATH_BYTES];   /* takes precedence; "": none */
	char bypass[NODE_PROXY_BYPASS_BYTES];           /* the no-proxy list */
};

/* Set place and credentials from "[http://][USER:PASSWORD@]HOST[:PORT][/]".  The default port is
 * 1080, as in curl.  The error does not repeat the text.  Returns 0, -EINVAL. */
int node_proxy_parse(const char *text, struct node_proxy *proxy, struct node_error *ret_error);

/* Whether a no-proxy list matches a host (a name, or an address without brackets), by curl's rules.
 * Commas or spaces separate the entries.  A name matches itself and its subdomains, an address or
 * CIDR range matches numeric hosts, and "*" matches everything.  Invalid entries match nothing. */
bool node_proxy_is_bypassed(const char *list, const char *host);

/* Whether there is a proxy and host does not bypass it. */
bool node_proxy_applies(const struct node_proxy *proxy, const char *host);

/* Get "USER:PASSWORD", or "" if there are no credentials.  The file is read on every call, so a new
 * password needs no restart.  Returns 0, -EBADMSG, or the error from reading the file. */
int node_proxy_credentials(const struct node_proxy *proxy,
			   char ret_credentials[NODE_PROXY_CREDENTIALS_BYTES],
			   struct node_error *ret_error);

#endif
