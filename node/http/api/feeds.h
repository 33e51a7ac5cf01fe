/* node/http/api/feeds.h - who answers for the feeds in the table of routes: asks what is new, and
 * has it written. */
#ifndef NODE_HTTP_API_FEEDS_H
#define NODE_HTTP_API_FEEDS_H

#include "node/http/route.h"

node_http_route_answer node_http_feeds_answer;

#endif
