/* tools/command/dial.h - tests whether an address accepts TCP connections. */
#ifndef TOOLS_COMMAND_DIAL_H
#define TOOLS_COMMAND_DIAL_H

#include "node/socket.h"

#define TOOLS_DIAL_MS 2000 /* what somebody who looks on waits for an answer */

/* Connect to the place, by any of its addresses, and hang up.  Returns 0, -ENOENT if the name is
 * not known, -ETIMEDOUT after timeout_ms, -ECONNREFUSED, -ENETUNREACH, ... */
int tools_dial_try(const struct node_socket_place *place, int timeout_ms);

#endif
