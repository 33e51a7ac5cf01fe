/* node/http/api/follow.h - what has changed since a place, for engines that follow: an answer of
 * lines, or events for as long as a client listens. */
#ifndef NODE_HTTP_API_FOLLOW_H
#define NODE_HTTP_API_FOLLOW_H

#include "node/http/route.h"

/* Without an event for so long there is a remark, so that proxies see the connection alive. */
#define NODE_HTTP_FOLLOW_BEAT_S 15

/* Answer for a row of the table. */
int node_http_follow_changes(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error);

#endif
