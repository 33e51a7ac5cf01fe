/* tools/command/operate/hide.h - `fedcat hide`, `fedcat unhide` and `fedcat hidden`: manage the
 * rules for hiding listings on this node (node/answer/hide.h).
 */
#ifndef TOOLS_COMMAND_OPERATE_HIDE_H
#define TOOLS_COMMAND_OPERATE_HIDE_H

#include "tools/command/call.h"

/* Each returns an exit status (enum tools_exit) after reporting any error. */
int tools_command_hide_run(const struct tools_call *call);
int tools_command_hide_unhide(const struct tools_call *call);
int tools_command_hide_list(const struct tools_call *call);

#endif
