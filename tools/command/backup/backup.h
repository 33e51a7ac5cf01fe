/* tools/command/backup/backup.h - `fedcat backup`: copy a node's keys,
 * charter, settings and store.
 *
 * Each command reports its own errors and returns an exit status (enum tools_exit).
 */
#ifndef TOOLS_COMMAND_BACKUP_BACKUP_H
#define TOOLS_COMMAND_BACKUP_BACKUP_H

#include "tools/command/backup/erased.h"
#include "tools/command/backup/records.h"
#include "tools/command/call.h"

/* Run `fedcat key backup`, which copies only the keys and charter. */
int tools_command_backup_keys(const struct tools_call *call);

/* Run `fedcat backup`; fedcatd may be running. */
int tools_command_backup_run(const struct tools_call *call, tools_erased_cleaner clean,
			     const struct tools_record_kind *records);

/* Record a backup to path, or a restore from it, as the security event `name`. */
void tools_backup_log(const char *dir, const char *name, const char *path,
		      const struct tools_keys *keys);

#endif
