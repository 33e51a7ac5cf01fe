/* node/daemon/routes.h - the HTTP routes of fedcatd.
 *
 * A new path is one row in routes.c and one handler. A test compares the table with
 * docs/reference/api.md.
 */
#ifndef NODE_DAEMON_ROUTES_H
#define NODE_DAEMON_ROUTES_H

#include "node/http/route.h"

extern const struct node_http_routes node_routes;

#endif
