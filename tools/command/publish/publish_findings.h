/* tools/command/publish/publish_findings.h - prints the findings of a run, and writes them to a CSV
 * file. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_FINDINGS_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_FINDINGS_H

#include "node/ingest/findings.h"
#include "tools/command/sheet.h"
#include "tools/command/terminal.h"

/* Create the spreadsheet at path.  Returns as tools_sheet_open(). */
int tools_publish_findings_sheet(const char *path, struct tools_sheet **ret_sheet,
				 struct node_error *ret_error);

/* A node_ingest_findings_sink whose argument is such a spreadsheet. */
void tools_publish_findings_write(void *sheet, const struct node_ingest_find *find);

/* Print the findings in such a list that the rest of the report omits. */
void tools_publish_findings_show(const struct tools_terminal *terminal,
				 const struct catalog_value *list);

#endif
