/* tools/command/backup/erased.h - applies the erasures in a new backup's store to its other files.
 */
#ifndef TOOLS_COMMAND_BACKUP_ERASED_H
#define TOOLS_COMMAND_BACKUP_ERASED_H

#include "node/answer/erasures.h"
#include "tools/command/operate/keys.h"

/* Cleans one member's editor directory.  Returns 0 or a negative errno. */
typedef int (*tools_erased_cleaner)(const char *dir, struct catalog_store *store, uint32_t log,
				    const struct node_erasures *set);

/* Call clean for each member with erasures and an editor directory in the backup at path, which
 * has a store.  Returns 0, or an error with a message. */
int tools_erased_apply(const char *path, const struct tools_keys *keys, tools_erased_cleaner clean,
		       struct node_error *ret_error);

#endif
