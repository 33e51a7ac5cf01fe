/* node/http/prefix.h - serving below the path of a public URL, such as "/catalogue".
 *
 * Every link that a server writes starts with the prefix.  A request may have it or not, because a
 * reverse proxy can remove it.  The server removes it on arrival, so that routes and handlers never
 * see it.  The links therefore also work for a client that connects directly.  Pure functions.
 */
#ifndef NODE_HTTP_PREFIX_H
#define NODE_HTTP_PREFIX_H

#include "node/home/config.h"

struct node_http_routes;

/* The path of a URL that has no trailing slash, borrowed from it; "" if it has none or is NULL. */
const char *node_http_prefix_of(const char *url);

/* Whether a request is for one of the comma-separated old_urls, the predecessors of url.  Of the
 * URLs with its host, it is for the one whose path matches most of the target; url wins a tie.  All
 * but target and ret_url may be NULL. */
bool node_http_prefix_find_old(const char *url, const char *old_urls, const char *host,
			       const char *target, char ret_url[NODE_CONFIG_URL_BYTES]);

/* Whether a server has a route for a path, which may be followed by a query. */
typedef bool node_http_prefix_is_route(const void *arg, const char *target);

/* Remove the prefix from a request target, in place.
 *
 * A prefix can also be the start of a route, as "/members" is.  A target that is a route as it
 * stands is then kept, unless a route follows the prefix too.  In that case it is kept only if the
 * proxy has declared that it removed the prefix (X-Forwarded-Prefix). */
void node_http_prefix_remove(const char *prefix, bool is_removed,
			     node_http_prefix_is_route *is_route, const void *arg, char *target);

/* The same for a route table.  If the target is the bare prefix and also a route without a page,
 * such as "/catalog", a client whose Accept header (NULL: none) names HTML gets the home page.
 *
 * Unless the request is direct, the prefix stays on the operator's routes, so they are not found. A
 * proxy that removes the prefix and blocks /PREFIX/metrics would pass on /PREFIX/PREFIX/metrics. */
void node_http_prefix_remove_for(const char *prefix, bool is_removed, bool is_direct,
				 const struct node_http_routes *routes, const char *accept,
				 char *target);

#endif
