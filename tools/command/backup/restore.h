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

/* The restore of rollback.h.  It keeps the same as --exact, but without is_exact it also resets the
 * accounts.  `replaced` is the name for the replaced node; if it is "", it is set to that of an
 * interrupted run.  Returns likewise. */
int tools_restore_go_back(const struct tools_call *call, tools_restore_resetter reset,
			  bool is_exact, char replaced[NODE_DATADIR_PATH_BYTES]);

#endif
