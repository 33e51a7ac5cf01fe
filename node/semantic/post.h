/* node/semantic/post.h - sends JSON in one HTTP POST request, on a connection of its own.
 *
 * It dials as for a peer's URL, but private hosts bypass the proxy.  It follows no redirects.
 *
 * Threads  the loop's.
 * Limits   those of node/transport/response.h.
 */
#ifndef NODE_SEMANTIC_POST_H
#define NODE_SEMANTIC_POST_H

#include "node/peer/route.h"

#define NODE_POST_KEY_BYTES_MAX 4096

struct node_post;

/* All is borrowed while a request runs. */
struct node_post_target {
	uv_loop_t *loop;
	const struct node_config *config; /* for the proxy */
	struct node_tls_trust *trust;
	const struct node_url *url;
	const char *path;     /* appended to the URL */
	const char *key_file; /* with a bearer token, which is read for each request; "": none */
};

struct node_post_result {
	unsigned status;                 /* 0 if no complete response arrived */
	struct catalog_span body;        /* any copy of the key in it is overwritten */
	struct catalog_span retry_after; /* that header field; it may be empty */
	struct node_error error;         /* the reason for status 0 */
};

/* result is borrowed.  The request no longer exists when this returns. */
typedef void node_post_done(void *arg, const struct node_post_result *result);

/* Start a request; json is copied.  Unless this fails, done is called later, once.
 * Returns 0, -ENOMEM. */
int node_post_start(const struct node_post_target *target, struct catalog_span json,
		    unsigned timeout_s, node_post_done *done, void *arg,
		    struct node_post **ret_post);

/* Make a request end soon.  done is still called.  NULL is allowed. */
void node_post_cancel(struct node_post *post);

#endif
