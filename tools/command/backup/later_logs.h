/* tools/command/backup/later_logs.h - imports a replaced node's later amendments and log entries
 * into a restored node. */
#ifndef TOOLS_COMMAND_BACKUP_LATER_LOGS_H
#define TOOLS_COMMAND_BACKUP_LATER_LOGS_H

#include <stdio.h>

#include "node/decision/snapshot.h"
#include "tools/command/backup/later.h"

/* The longest time without progress, since damage can cause a loop. */
constexpr unsigned TOOLS_LATER_LOGS_SECONDS_MAX = 600;

/* Verify and import the replaced node's later amendments and entries, with the sources' bases in
 * `full`, and list them in `out`.  Returns whether nothing is missing.  Only for a child process:
 * damage can crash it, it sets an alarm, and it leaves the stores open. */
bool tools_later_logs_import(const struct tools_later *later, struct catalog_charter *charter,
			     const struct node_snapshot *full, FILE *out);

#endif
