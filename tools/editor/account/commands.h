/* tools/editor/account/commands.h - `fedcat editor invite`, `users` and `remove`.  Each returns an
 * exit status. */
#ifndef TOOLS_EDITOR_ACCOUNT_COMMANDS_H
#define TOOLS_EDITOR_ACCOUNT_COMMANDS_H

#include "tools/command/call.h"

int tools_command_editor_invite(const struct tools_call *call);
int tools_command_editor_users(const struct tools_call *call);
int tools_command_editor_remove(const struct tools_call *call);

#endif
