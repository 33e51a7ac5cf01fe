/* node/peer/probe.h - one attempt to connect to a peer, for diagnosis.  It dials as the daemon
 * does.
 *
 * Process  SIGPIPE is ignored.
 * Threads  any; each call runs its own loop.
 */
#ifndef NODE_PEER_PROBE_H
#define NODE_PEER_PROBE_H

#include "node/peer/route.h"

struct node_probe_options {
	bool is_public_only; /* as in struct node_link_options */
	/* Sent once the connection is open.  If it is empty, the probe succeeds at that point. */
	struct catalog_span greeting;
	/* Called with each part of the answer.  Returns -EAGAIN for more, 0, or an error. */
	int (*reply)(void *arg, struct catalog_span bytes, struct node_error *ret_error);
	void *arg;
};

/* Connect over one of the routes from node_route_list(), and wait for the result.  The answer to
 * the greeting may take NODE_LINK_DIAL_MS.  Returns 0, or an error and *ret_failure. */
int node_probe_run(const struct node_config *config, const char *address, enum node_route route,
		   const struct node_probe_options *options, struct node_step_failure *ret_failure);

#endif
