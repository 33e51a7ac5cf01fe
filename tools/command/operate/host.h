/* tools/command/operate/host.h - the commands that manage the host list. */
#ifndef TOOLS_COMMAND_OPERATE_HOST_H
#define TOOLS_COMMAND_OPERATE_HOST_H

#include "tools/command/call.h"

/* `fedcat host`, `host add` and `host remove`.  Each returns an exit status. */
int tools_command_host_list(const struct tools_call *call);
int tools_command_host_add(const struct tools_call *call);
int tools_command_host_remove(const struct tools_call *call);

#endif
