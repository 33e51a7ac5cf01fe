/* tools/command/operate/rotation.h - what health, doctor and status say about connection slots. */
#ifndef TOOLS_COMMAND_OPERATE_ROTATION_H
#define TOOLS_COMMAND_OPERATE_ROTATION_H

#include <stdbool.h>

#include "catalog/base/value.h"

#define TOOLS_ROTATION_TEXT_BYTES 256
#define TOOLS_ROTATION_WAITING                                                                     \
	"waiting for a turn: the reachable nodes have no free connection slot"
#define TOOLS_ROTATION_ADVICE                                                                      \
	"Members take turns, which delays their updates. Ask more members to accept connections, " \
	"or raise incoming-links on the full nodes."

/* Whether the node has refused or displaced members recently, according to its status.  If so,
 * ret_text describes it. */
bool tools_rotation_is_full(const struct catalog_value *status,
			    char ret_text[TOOLS_ROTATION_TEXT_BYTES]);

/* Whether a full peer has refused or displaced the node recently. */
bool tools_rotation_is_turned_away(const struct catalog_value *status);

#endif
