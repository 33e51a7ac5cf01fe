/* tools/command/publish/publish_report.h - prints the report of a run (node/ingest/report.h).
 */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_REPORT_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_REPORT_H

#include "catalog/base/value.h"
#include "tools/command/terminal.h"

constexpr size_t TOOLS_PUBLISH_REPORT_QUESTIONS_MAX = 20; /* shown; --json has more */

void tools_publish_report_show(const struct tools_terminal *terminal,
			       const struct catalog_value *report);

/* Print only the numbers of new, changed and other listings. */
void tools_publish_report_show_counts(const struct tools_terminal *terminal,
				      const struct catalog_value *report);

#endif
