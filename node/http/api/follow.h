/* node/http/api/follow.h - the change feed over HTTP, as JSON lines or server-sent events. */
#ifndef NODE_HTTP_API_FOLLOW_H
#define NODE_HTTP_API_FOLLOW_H

#include "node/http/route.h"

/* Without an event for so long there is a remark, so that proxies see the connection alive. */
#define NODE_HTTP_FOLLOW_BEAT_S 15

/* Answer for a row of the table. */
int node_http_follow_changes(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error);

#endif
