/* node/peer/dial.h - tries the routes to one address in turn, and remembers which one worked.
 *
 * Threads  the loop's alone.
 */
#ifndef NODE_PEER_DIAL_H
#define NODE_PEER_DIAL_H

#include "node/peer/route.h"
#include "node/peer/seen.h"

/* What the dials of a node share. */
struct node_dial_context {
	const struct node_config *config;
	struct node_seen *seen;
	struct node_tls_trust *trust;
};

/* config and seen are borrowed, and may be NULL.  Returns 0, -ENOMEM. */
int node_dial_context_init(struct node_dial_context *context, const struct node_config *config,
			   struct node_seen *seen);
void node_dial_context_close(struct node_dial_context *context);

struct node_dial {
	const struct node_dial_context *context;
	const char *address;
	bool is_public_only;
	enum node_route routes[NODE_ROUTE_COUNT];
	size_t count, tried;
	char reasons[NODE_ERROR_BYTES]; /* the failure and step of each route so far, for the log */
};

/* context and address are borrowed.  There is nothing to close. */
void node_dial_init(struct node_dial *dial, const struct node_dial_context *context,
		    const char *address, bool is_public_only);

/* Dial the next route that does not fail at once.  Returns 0, or -ENOENT if none is left. */
int node_dial_next(struct node_dial *dial, const struct node_link_options *options,
		   struct node_link **ret_link);

/* Report the result of the current route: it did not connect, it connected but the Noise handshake
 * failed, or a node answered. */
void node_dial_failed(struct node_dial *dial, const struct node_link *link, int status);
void node_dial_unanswered(struct node_dial *dial, const char *why);
void node_dial_answered(const struct node_dial *dial);

#endif
