/* tools/editor/account/appointment.h - `fedcat charter officer`. */
#ifndef TOOLS_EDITOR_ACCOUNT_APPOINTMENT_H
#define TOOLS_EDITOR_ACCOUNT_APPOINTMENT_H

#include "tools/command/call.h"

/* Returns an exit status. */
int tools_command_charter_officer(const struct tools_call *call);

/* Whether the answer to "officer-list", which is taken and may be NULL, has this name. */
bool editor_appointment_exists(struct catalog_value *answer, const char *name);

#endif
