/* tools/command/get/verify.h - `fedcat verify`: checks a folder from `fedcat get` offline, and
 * passes any other argument to tools/command/prove/prove.h. */
#ifndef TOOLS_COMMAND_GET_VERIFY_H
#define TOOLS_COMMAND_GET_VERIFY_H

#include "tools/command/call.h"

/* Returns an exit status, after printing any error. */
int tools_command_verify_run(const struct tools_call *call);

#endif
