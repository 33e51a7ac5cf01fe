/* tools/editor/account/appointment.h - `fedcat charter officer`. */
#ifndef TOOLS_EDITOR_ACCOUNT_APPOINTMENT_H
#define TOOLS_EDITOR_ACCOUNT_APPOINTMENT_H

#include "tools/command/call.h"

/* Returns an exit status. */
int tools_command_charter_officer(const struct tools_call *call);

#endif
