/* tools/command/backup/custody.h - the kept keys of hosted members in backups and restores. */
#ifndef TOOLS_COMMAND_BACKUP_CUSTODY_H
#define TOOLS_COMMAND_BACKUP_CUSTODY_H

#include "tools/command/operate/keys.h"

/* Record in a node directory which keys a backup has, for key-backup and custody-backup. */
void tools_custody_note_saved(const char *dir, const char *backup);

/* Add the kept keys of the node in `replaced` to the restored node in dir.  The backup's
 * custody.key stays, because it has the passphrase of the backup's member key.  With has_later_key,
 * the member key is the replaced node's, so its copy of the same custody.key is preferred.
 * Returns 0, or an error with a message. */
int tools_custody_merge(const char *replaced, const char *dir, const struct tools_keys *keys,
			bool has_later_key, struct node_error *ret_error);

/* Keep the lists of node/hosting/key_list.h.  Unless is_exact, a key counts as possibly downloaded
 * if the replaced node, which may be NULL, has no record of it.  Returns likewise. */
int tools_custody_note_restored(const char *replaced, const char *dir, bool is_exact,
				struct node_error *ret_error);

#endif
