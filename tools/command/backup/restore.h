/* tools/command/backup/restore.h - `fedcat restore`: install a backup in the node directory. */
#ifndef TOOLS_COMMAND_BACKUP_RESTORE_H
#define TOOLS_COMMAND_BACKUP_RESTORE_H

#include "tools/command/call.h"

/* Resets the accounts in one member's editor directory, whose later changes are unknown.  Returns
 * their number, or a negative errno. */
typedef int (*tools_restore_resetter)(const char *host_dir, const char *dir,
				      const char *backup_time);

/* Reports its own errors and returns an exit status (enum tools_exit). */
int tools_command_restore_run(const struct tools_call *call, tools_restore_resetter reset);

#endif
