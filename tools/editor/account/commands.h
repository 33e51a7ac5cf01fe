/* tools/editor/account/commands.h - `fedcat editor invite`, `users` and `remove`.  Each returns an
 * exit status. */
#ifndef TOOLS_EDITOR_ACCOUNT_COMMANDS_H
#define TOOLS_EDITOR_ACCOUNT_COMMANDS_H

#include "tools/command/call.h"

int tools_command_editor_invite(const struct tools_call *call);
int tools_command_editor_users(const struct tools_call *call);
int tools_command_editor_role(const struct tools_call *call);
int tools_command_editor_remove(const struct tools_call *call);

/* Invite a user and print the link.  member is on the host list, or NULL for the node's own; role
 * may be NULL.  Returns an exit status. */
int editor_commands_invite(const struct tools_call *call, const char *member, const char *name,
			   const char *role);

/* The same without printing or mailing the link.  Also loads the settings. */
struct editor_settings;
struct editor_invitation;
int editor_commands_reset(const struct tools_call *call, const char *member, const char *name,
			  struct editor_settings *ret_settings,
			  struct editor_invitation *invitation);

#endif
