/* tools/command/publish/publish_changes.h - prints the list `changes` of a run's report. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_CHANGES_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_CHANGES_H

#include "catalog/base/value.h"
#include "tools/command/terminal.h"

/* Print a line for each item or changed property.  A dry run prints all, and another run the first
 * of each outcome. */
void tools_publish_changes_show(const struct tools_terminal *terminal,
				const struct catalog_value *report);

#endif
