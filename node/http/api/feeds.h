/* node/http/api/feeds.h - the route handlers for feeds: they query recent listings and serialise
 * them.
 */
#ifndef NODE_HTTP_API_FEEDS_H
#define NODE_HTTP_API_FEEDS_H

#include "node/http/route.h"

node_http_route_answer node_http_feeds_answer;

#endif
