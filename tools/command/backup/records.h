/* tools/command/backup/records.h - checks the editor's records in a new backup. */
#ifndef TOOLS_COMMAND_BACKUP_RECORDS_H
#define TOOLS_COMMAND_BACKUP_RECORDS_H

#include "catalog/base/value.h"
#include "node/error.h"

/* A list of kinds ends with a NULL pattern. */
struct tools_record_kind {
	const char *pattern; /* for glob(), relative to a member's editor directory */
	/* Load a file of an open folder.  Returns 0, -EBADMSG if it is damaged, -ENOENT if it is no
	 * record or has expired, or another error. */
	int (*check)(int folder, const char *name);
	bool is_account;
	bool is_erasable; /* it may quote a listing */
};

/* Check the records in the backup `part`, and give it the good copies of the damaged ones from the
 * backup `previous`, which need not exist.  Append their relative paths to the list `damaged`, and
 * a message for each to `warnings`.  Damage is no error.  Returns 0, or an error with a message. */
int tools_records_check(const struct tools_record_kind *kinds, const char *previous,
			const char *part, struct catalog_value *damaged,
			struct catalog_value *warnings, struct node_error *ret_error);

#endif
