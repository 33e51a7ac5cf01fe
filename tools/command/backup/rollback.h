/* tools/command/backup/rollback.h - `fedcat rollback`: go back to the backup of an earlier release.
 */
#ifndef TOOLS_COMMAND_BACKUP_ROLLBACK_H
#define TOOLS_COMMAND_BACKUP_ROLLBACK_H

#include "tools/command/backup/restore.h"

/* Reports its own errors and returns an exit status (enum tools_exit). */
int tools_command_rollback_run(const struct tools_call *call, tools_restore_resetter reset);

#endif
