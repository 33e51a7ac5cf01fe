/* tools/command/backup/files.h - backs up and restores attached files.
 *
 * These are the directories with the format FILES in node/home/state.h.  Each file is named after
 * its SHA-256, so any intact copy is as good as another, and two directories merge without
 * conflicts.  For example, a backup takes a file that is damaged on the node from the previous one.
 *
 * Invariants: only verified files are copied or linked.  Backups share files with each other, but
 * never with a node.  A damaged file is appended to the list `damaged` by its relative path, and is
 * no error.  Functions that return int return 0, or an error with a message.
 */
#ifndef TOOLS_COMMAND_BACKUP_FILES_H
#define TOOLS_COMMAND_BACKUP_FILES_H

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "node/error.h"

/* Give `to` each file that `from` has and `to` lacks.  If the directory `shared`, which may be
 * NULL or `from`, has an intact copy, `to` gets a hard link to it where possible.  With
 * trusts_shared, that is a backup, and files that are unchanged since it was made are not read. */
int tools_files_copy(const char *from, const char *shared, bool trusts_shared, const char *to,
		     struct catalog_value *damaged, struct node_error *ret_error);

/* Record that list in a node directory for `fedcat health`, if possible. */
void tools_files_note_damaged(const char *dir, const struct catalog_value *damaged);

/* Delete the files in `replaced` that dir has too.  A failure only leaves a second copy. */
void tools_files_remove_copied(const char *replaced, const char *dir);

/* Whether the backup `older` may have an intact file that a current listing in `newer` names, and
 * that `newer` lacks.  own is the node's member, or NULL.  True after any failure. */
bool tools_files_has_only_copy(const char *older, const char *newer,
			       const struct catalog_charter *charter,
			       const struct catalog_member *own);

#endif
