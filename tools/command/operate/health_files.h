/* tools/command/operate/health_files.h - finds attached files that cannot be downloaded. */
#ifndef TOOLS_COMMAND_OPERATE_HEALTH_FILES_H
#define TOOLS_COMMAND_OPERATE_HEALTH_FILES_H

#include "node/health/health.h"

/* Advise about the files that open listings of the node's member or its hosted members name, and
 * that are missing or were damaged at the last backup.  It asks fedcatd, for at most about a
 * second, and skips logs that are being recovered. */
void tools_health_files_check(struct node_health *health);

#endif
