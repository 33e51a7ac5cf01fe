/* tools/command/get/report.h - prints the outcomes of `fedcat get` and `fedcat verify DIR`. */
#ifndef TOOLS_COMMAND_GET_REPORT_H
#define TOOLS_COMMAND_GET_REPORT_H

#include "tools/command/call.h"
#include "tools/command/get/files.h"

/* Print the outcome of a file.  These three functions print nothing with --json. */
void tools_report_file(const struct tools_call *call, const struct tools_file *file);

/* Print the pages and services of the listing. */
void tools_report_links(const struct tools_call *call, const struct tools_files *files);

/* Print how many files have each outcome. */
void tools_report_summary(const struct tools_call *call, const struct tools_files *files);

/* Set "files" and "links" in a map of catalog/base/map.h. */
void tools_report_fields(struct catalog_value **map, const struct tools_files *files);

#endif
