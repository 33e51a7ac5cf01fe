/* tools/command/backup/losses.h - lists the changes that a rollback to a backup would lose.
 *
 * For example, a host upgrades on Monday.  On Tuesday it admits a mill, and a steward starts a
 * draft.  The mill is a harm, because nothing brings it back automatically.  The draft is only a
 * note, because it can be repeated, and its loss permits nothing.
 *
 * Invariants:
 *   - Neither directory is changed, and the node may be running.
 *   - A file that cannot be compared counts as changed.
 */
#ifndef TOOLS_COMMAND_BACKUP_LOSSES_H
#define TOOLS_COMMAND_BACKUP_LOSSES_H

#include "catalog/base/value.h"
#include "tools/command/operate/keys.h"

/* The three lists have lines of text without control characters, each at most once. */
struct tools_losses {
	const char *backup, *dir;
	const struct tools_keys *then, *now; /* of the backup and of the node */
	struct catalog_value *harms;         /* irreplaceable changes */
	struct catalog_value *notes;         /* changes that can be repeated */
	/* Commands of the earlier release that repair the restored node, in its directory.  The
	 * shell variable "old" is the directory of the replaced node. */
	struct catalog_value *commands;
	int error; /* the first failure of tools_losses_add() */
};

/* Add a line to one of the lists. */
void tools_losses_add(struct tools_losses *losses, struct catalog_value *list, const char *format,
		      ...) __attribute__((format(printf, 3, 4)));

/* Compare the node's own and kept keys; and the other files of node/home/state.h. */
void tools_losses_compare_keys(struct tools_losses *losses);
void tools_losses_compare_files(struct tools_losses *losses);

/* Compare the hiding rules, officers, hosted members and sources.  Returns 0, -ENOMEM, -EIO. */
int tools_losses_compare_stores(struct tools_losses *losses, struct catalog_store *then,
				struct catalog_store *now);

#endif
