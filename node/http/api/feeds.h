/* node/http/api/feeds.h - the route handlers for feeds: they query recent listings and serialise
 * them.
 */
#ifndef NODE_HTTP_API_FEEDS_H
#define NODE_HTTP_API_FEEDS_H

#include "node/http/route.h"

/* A node_http_route_answer, with the mark of struct node_feed. */
int node_http_feeds_answer(struct node_http_context *context, const char *mark,
			   struct node_http_reply *reply, struct node_error *ret_error);

#endif
