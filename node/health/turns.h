/* node/health/turns.h - what health, doctor and status say about connection slots. */
#ifndef NODE_HEALTH_TURNS_H
#define NODE_HEALTH_TURNS_H

#include "catalog/base/value.h"

#define NODE_TURNS_TEXT_BYTES 256
#define NODE_TURNS_WAITING    "waiting for a turn: the reachable nodes have no free connection slot"
#define NODE_TURNS_ADVICE                                                                          \
	"Members take turns, which delays their updates. Ask more members to accept connections, " \
	"or raise incoming-links on the full nodes."

/* Whether the node has refused or displaced members recently, according to its status.  If so,
 * ret_text describes it. */
bool node_turns_is_full(const struct catalog_value *status, char ret_text[NODE_TURNS_TEXT_BYTES]);

/* Whether a full peer has refused or displaced the node recently. */
bool node_turns_is_turned_away(const struct catalog_value *status);

#endif
