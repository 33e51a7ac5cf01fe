/* tools/command/backup/own_keys.h - keeps a node's own key files across a restore.
 *
 * For example, the operator encrypts the keys on Tuesday, and restores Monday's backup on Friday.
 * The backup has the same keys, but in plain files.  A passphrase belongs to the machine, so the
 * node's files stay.  The exception is a file that the restore is meant to repair.
 */
#ifndef TOOLS_COMMAND_BACKUP_OWN_KEYS_H
#define TOOLS_COMMAND_BACKUP_OWN_KEYS_H

#include "tools/command/call.h"

/* Replace each key file in dir, which came from backup, with the file of the same key in the
 * directory `replaced`.  Returns 0, or as node_secretfile_copy(). */
int tools_own_keys_keep(const struct tools_call *call, const char *replaced, const char *dir,
			const char *backup, struct node_error *ret_error);

#endif
