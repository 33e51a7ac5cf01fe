/* tools/editor/usage/command.h - `fedcat usage`. */
#ifndef TOOLS_EDITOR_USAGE_COMMAND_H
#define TOOLS_EDITOR_USAGE_COMMAND_H

#include "tools/command/call.h"

int tools_command_usage_run(const struct tools_call *call); /* returns an exit status */

#endif
