/* tools/command/operate/health.h - `fedcat health`: prints the checks of node/health/health.h. */
#ifndef TOOLS_COMMAND_OPERATE_HEALTH_H
#define TOOLS_COMMAND_OPERATE_HEALTH_H

#include "tools/command/call.h"

/* Run `fedcat health`.  Returns an exit status (enum tools_exit) after saying what is wrong. */
int tools_command_health_run(const struct tools_call *call);

#endif
