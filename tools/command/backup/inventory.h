/* tools/command/backup/inventory.h - compares the keys, entries and files of two backups. */
#ifndef TOOLS_COMMAND_BACKUP_INVENTORY_H
#define TOOLS_COMMAND_BACKUP_INVENTORY_H

#include "node/error.h"

/* Copy the current keys that `newer` lacks from `older`, if both are backups of the same node.
 * Returns 0, -EEXIST if older belongs to another member or federation, or a write error. */
int tools_inventory_inherit(const char *older, const char *newer, struct node_error *ret_error);

/* Whether `newer` has every key of `older`.  Either may be incomplete. */
bool tools_inventory_has_keys(const char *older, const char *newer);

/* Return the reason why `newer` cannot replace `older` as a static sentence, or NULL if it can. */
const char *tools_inventory_loss(const char *older, const char *newer);

#endif
