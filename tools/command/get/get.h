/* tools/command/get/get.h - `fedcat get`: downloads the files of a listing and verifies them. */
#ifndef TOOLS_COMMAND_GET_GET_H
#define TOOLS_COMMAND_GET_GET_H

#include "tools/command/call.h"

/* Returns an exit status, after printing any error. */
int tools_command_get_run(const struct tools_call *call);

#endif
