/* tools/command/operate/route_check.h - connects to a peer as fedcatd does, and suggests a remedy
 * for the step that fails. */
#ifndef TOOLS_COMMAND_OPERATE_ROUTE_CHECK_H
#define TOOLS_COMMAND_OPERATE_ROUTE_CHECK_H

#include "node/peer/route.h"
#include "node/transport/step.h"
#include "tools/command/operate/network.h"

struct tools_route_check {
	size_t failure_count;
	struct node_step_failure failures[NODE_ROUTE_COUNT]; /* each text names its route */
};

/* Try the routes to a target until a node proves that it has a key of the target's member, or any
 * connection opens if no such key is known.  This node's own key is not used, so the peer gains no
 * connection.  Returns whether a route worked. */
bool tools_route_check_run(const struct tools_network *network,
			   const struct tools_network_target *target,
			   struct tools_route_check *ret_check);

/* What the operator can do about a failure.  The text is a constant. */
const char *tools_route_check_advice(enum node_step step);

#endif
