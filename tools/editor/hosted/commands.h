/* tools/editor/hosted/commands.h - the commands of `fedcat host` that use the editor's directory.
 * Each returns an exit status. */
#ifndef TOOLS_EDITOR_HOSTED_COMMANDS_H
#define TOOLS_EDITOR_HOSTED_COMMANDS_H

#include "tools/command/call.h"

int tools_command_host_invite(const struct tools_call *call);
int tools_command_host_request(const struct tools_call *call);

/* `fedcat host`: the host list, followed by the requests that wait for the council. */
int tools_command_host_list(const struct tools_call *call);

#endif
