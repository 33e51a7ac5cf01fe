/* tools/command/backup/later_files.h - merges the decisions that are files. */
#ifndef TOOLS_COMMAND_BACKUP_LATER_FILES_H
#define TOOLS_COMMAND_BACKUP_LATER_FILES_H

#include "node/home/state.h"
#include "tools/command/backup/later.h"

/* Merge the replaced node's path `name` into the restored node.  Returns 0, -EBADMSG if it is
 * damaged or unreadable, -ENOMEM, or an error of writing. */
int tools_later_files_merge(struct tools_later *later, enum node_state_format format,
			    const char *name);

#endif
