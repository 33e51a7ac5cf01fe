/* tools/editor/mail/doctor.h - `fedcat doctor --mail`, which needs the editor's settings. */
#ifndef TOOLS_EDITOR_MAIL_DOCTOR_H
#define TOOLS_EDITOR_MAIL_DOCTOR_H

#include "tools/command/call.h"

/* Send a test message or, without --mail, run tools_command_doctor_run().  Returns an exit status.
 */
int editor_doctor_run(const struct tools_call *call);

#endif
