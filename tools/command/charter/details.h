/* tools/command/charter/details.h - `fedcat member show` and `fedcat member set`. */
#ifndef TOOLS_COMMAND_CHARTER_DETAILS_H
#define TOOLS_COMMAND_CHARTER_DETAILS_H

#include "tools/command/call.h"

/* Each returns an exit status. */
int tools_command_details_show(const struct tools_call *call);
int tools_command_details_set(const struct tools_call *call);

#endif
