/* node/http/writes.h - write requests (node_http_routes.writes): authentication, size limits, and
 * queueing for the writer. A queued connection holds no thread.
 *
 * The token (node/home/tokens.h) is checked before the body is read. If the node has no tokens,
 * requests are refused as if it had no write API.  A route with a screen needs no token.  Until the
 * screen has passed the start of its body, a request takes no share of the memory for bodies and
 * does not reach the writer.
 *
 * Threads  node_http_writes_new(), _stop(), _free(): one. All other functions: the server's.
 * Limits   the row's body_max per request, NODE_HTTP_WRITES_TOGETHER_MAX for all concurrent
 *          requests.
 */
#ifndef NODE_HTTP_WRITES_H
#define NODE_HTTP_WRITES_H

#include <stdatomic.h>
#include <microhttpd.h>

#include "node/handover.h"
#include "node/home/tokens.h"
#include "node/http/client.h"
#include "node/http/route.h"
#include "node/http/send.h"

#define NODE_HTTP_WRITES_TOGETHER_MAX (128u << 20) /* bytes */
#define NODE_HTTP_WRITES_SCREEN_BYTES 8192 /* passed to a screen, unless the body is shorter */

/* The client and the preconditions of a write, as passed to its handler. */
struct node_http_writer {
	const atomic_bool *is_stopped; /* set by node_http_writes_stop() */
	const struct node_http_client *client;
	bool is_leaf; /* whether this is a leaf node */
	struct node_token token;
	const char *match, *none_match; /* the headers If-Match and If-None-Match; NULL: none */
	const char *authorization;      /* that header; NULL: none */
};

struct node_http_writes;
struct node_http_write; /* one request */

/* All fields are borrowed. */
struct node_http_writes_options {
	struct node_handover *handover;
	const char *dir;    /* node directory; NULL: no tokens are accepted */
	const char *member; /* this node's member; NULL: a mirror */
	bool is_leaf;       /* the setting */
	struct catalog_store *store;
	struct node_control *control;
	const struct catalog_charter *charter;
	struct node_log *log;
	const struct node_http_send *send;
};

/* Create the write handler.  The caller owns *ret_writes.  Returns 0, -ENOMEM. */
int node_http_writes_new(const struct node_http_writes_options *options,
			 struct node_http_writes **ret_writes);

/* Log a write with credentials that is refused because node_http_writes_allow() is false, as it is
 * after the last token was revoked.  writes and log may be NULL. */
void node_http_writes_log_disabled(const struct node_http_writes *writes,
				   struct MHD_Connection *connection,
				   const struct node_http_client *client, struct node_log *log);

/* Refuse new requests, wait for the writer to finish those pending, then wait up to a second for
 * the responses to be sent. */
void node_http_writes_stop(struct node_http_writes *writes);
void node_http_writes_free(struct node_http_writes *writes); /* stopped; NULL is allowed */

/* Return whether a write route is served: it has a screen, or there is a token.  Both may be
 * NULL. */
bool node_http_writes_allow(const struct node_http_writes *writes,
			    const struct node_http_route *route);

/* Start a write request whose headers have been checked.  The caller owns *ret_write.
 * Returns 0, or an HTTP error status with the reason in *ret_why. */
unsigned node_http_writes_begin(struct node_http_writes *writes, struct MHD_Connection *connection,
				const struct node_http_client *client,
				const struct node_http_route *route,
				struct node_http_write **ret_write, const char **ret_why);

/* Append the next part of the body, up to the route's body_max bytes in total.
 * Returns 0, -E2BIG, -ENOMEM. */
int node_http_writes_take(struct node_http_write *write, const char *bytes, size_t len);

/* Return whether it has a valid token, or the start of its body has passed the route's screen. */
bool node_http_writes_is_authenticated(const struct node_http_write *write);

/* Execute a request once its body is complete, or respond once the writer has finished. */
enum MHD_Result node_http_writes_go_on(struct node_http_write *write, const char *target);

void node_http_writes_drop(struct node_http_write *write); /* NULL is allowed */

#endif
