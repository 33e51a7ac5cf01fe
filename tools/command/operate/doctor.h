/* tools/command/operate/doctor.h - `fedcat doctor`: diagnoses common problems of a node and
 * suggests a fix for each.
 */
#ifndef TOOLS_COMMAND_OPERATE_DOCTOR_H
#define TOOLS_COMMAND_OPERATE_DOCTOR_H

#include "tools/command/operate/doctor_report.h"

/* Run `fedcat doctor`, with the findings that check_editor adds.
 * Returns an exit status (enum tools_exit): TOOLS_EXIT_FAILED if a check fails. */
int tools_command_doctor_run(const struct tools_call *call,
			     void (*check_editor)(struct tools_doctor *));

#endif
