/* tools/command/backup/newcomers.h - keeps the editors of institutions that came after a backup.
 *
 * A restore over the node adds no account to a member that the backup knows (later.h).  A member
 * that joined later has nothing else, so its folder is taken from the replaced node as a whole.
 */
#ifndef TOOLS_COMMAND_BACKUP_NEWCOMERS_H
#define TOOLS_COMMAND_BACKUP_NEWCOMERS_H

#include "catalog/ledger/charter/charter.h"
#include "node/error.h"

/* dir has only the backup's files so far, and charter is the backup's.  Returns 0, or an error with
 * a message. */
int tools_newcomers_keep(const char *replaced, const char *dir,
			 const struct catalog_charter *charter, struct node_error *ret_error);

#endif
