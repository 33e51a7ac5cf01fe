/* tools/command/operate/health.h - `fedcat health`: prints the checks of node/health/health.h. */
#ifndef TOOLS_COMMAND_OPERATE_HEALTH_H
#define TOOLS_COMMAND_OPERATE_HEALTH_H

#include "node/health/health.h"
#include "tools/command/call.h"

/* A setting in fedcatd's response to "config", or "". */
const char *tools_health_setting(const struct catalog_value *settings, const char *name);

/* Run the checks.  status and settings are from fedcatd's responses, or NULL.  Afterwards, only the
 * results in health are valid. */
void tools_health_check(const char *dir, const struct catalog_value *status,
			const struct catalog_value *settings, struct node_health *health);

/* Run `fedcat health`.  Returns an exit status (enum tools_exit) after saying what is wrong. */
int tools_command_health_run(const struct tools_call *call);

#endif
