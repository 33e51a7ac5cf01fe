/* node/http/api/push.h - the routes for a member's individual listings. Reading is public; writing
 * needs a token (node/http/writes.h, docs/reference/write-api.md).
 *
 * A listing's entity tag is its version (node_follow_version()), which is the same on every node.
 */
#ifndef NODE_HTTP_API_PUSH_H
#define NODE_HTTP_API_PUSH_H

#include "node/http/route.h"

#define NODE_HTTP_PUSH_LISTING_MAX (1u << 20)  /* bytes of JSON */
#define NODE_HTTP_PUSH_LINES_MAX   (64u << 20) /* bytes of a bulk request */

/* Handle the listing routes.  _get returns the listing as it was submitted; the others run on the
 * writer. */
int node_http_push_get(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error);
int node_http_push_put(struct node_http_context *context, struct node_http_reply *reply,
		       struct node_error *ret_error);
int node_http_push_withdraw(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error);

#endif
