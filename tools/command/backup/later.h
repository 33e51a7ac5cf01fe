/* tools/command/backup/later.h - keeps a replaced node's later restrictions after a restore. */
#ifndef TOOLS_COMMAND_BACKUP_LATER_H
#define TOOLS_COMMAND_BACKUP_LATER_H

#include "tools/command/operate/keys.h"

struct tools_later {
	const char *dir, *replaced;
	/* The results.  The caller closes the buffers, which have one item per line. */
	struct catalog_buffer kept;    /* sentences */
	struct catalog_buffer unknown; /* paths whose later state is missing or unreadable */
	bool has_store;                /* the replaced store was readable */
	bool has_entries;              /* all its later entries were imported */
	bool is_related;               /* it had the backup's history of decisions */
};

/* Whether the node in `replaced` may be the backup's: it has no other federation or member. */
bool tools_later_is_same(const char *replaced, const struct tools_keys *keys);

/* Merge every decision of node/home/state.h.  Returns 0, or an error with a message. */
int tools_later_keep(struct tools_later *later, struct catalog_charter *charter,
		     struct node_error *ret_error);

/* Keep only the records of sent mail, if possible, so that it is not sent again. */
void tools_later_keep_mailed(const char *dir, const char *replaced);

/* Whether an audit log of the backup ends with an entry that the editor in dir lacks.  The backup
 * is then the later state, and tools_later_keep() would take its additions for removals. */
bool tools_later_is_backup_newer(const char *backup, const char *dir);

#endif
