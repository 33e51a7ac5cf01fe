/* tools/command/backup/restore.h - `fedcat restore`: install a backup in the node directory. */
#ifndef TOOLS_COMMAND_BACKUP_RESTORE_H
#define TOOLS_COMMAND_BACKUP_RESTORE_H

#include "tools/command/call.h"

/* Reports its own errors and returns an exit status (enum tools_exit). */
int tools_command_restore_run(const struct tools_call *call);

#endif
