/* tools/command/activity.h - lets a periodic task skip its work while the node's store is
 * unchanged.
 *
 * A change is also reported at the first call, in each new hour of the clock, and whenever the node
 * is stopped or too old to tell.
 */
#ifndef TOOLS_COMMAND_ACTIVITY_H
#define TOOLS_COMMAND_ACTIVITY_H

#include "node/ask/client.h"

/* The state at the last call.  Zero it at the start, and after the task has failed. */
struct tools_activity {
	uint64_t stamp;
	int64_t hour;
};

/* Returns whether the store may have changed.  client may be NULL.  If ret_sizes is given, it
 * receives the size of each member's log after a change, or else NULL; the caller frees it. */
bool tools_activity_ask(struct tools_activity *last, struct node_client *client,
			struct catalog_value **ret_sizes);

/* The same on a new connection to the node in dir. */
bool tools_activity_check(struct tools_activity *last, const char *dir);

#endif
