/* tools/scan/report.h - the outcome of a scan, for the terminal, for --json and for the editor.
 *
 * The status file has the summary of --json, and {outcome: "running"|"complete"|"stopped"|"failed",
 * time, problem_count, problems: [{id, url, state, what}]} with the first problems.
 */
#ifndef TOOLS_SCAN_REPORT_H
#define TOOLS_SCAN_REPORT_H

#include "tools/scan/batch.h"

#define TOOLS_SCAN_STATUS_PROBLEMS_MAX 50
#define TOOLS_SCAN_STATUS_BYTES_MAX    ((size_t)1024 * 1024)

/* Set the first two members, which are borrowed, and zero the rest. */
struct tools_scan_report {
	const struct tools_scan_files *files;
	const struct tools_scan_batch *batch;
	size_t total, done;               /* files */
	size_t counts[TOOLS_SCAN_STATES]; /* likewise */
	size_t problem_count;
	size_t without_columns;         /* tables that were downloaded */
	struct catalog_value *problems; /* the first ones */
	struct catalog_value *results;  /* all, with --json */
};

/* Add what was found for a distribution; its state can differ from the measure's.  Returns 0,
 * -ENOMEM. */
int tools_scan_report_add(struct tools_scan_report *report, const struct tools_scan_use *use,
			  enum tools_scan_state state, const char *what,
			  const struct tools_scan_measure *measure);

/* Write the status file in the node directory dir.  Returns as tools_scan_directory_write(). */
int tools_scan_report_save(const struct tools_scan_report *report, const char *dir,
			   const char *outcome, struct node_error *ret_error);

/* Print the result; call it once.  Returns 0 or an exit status. */
int tools_scan_report_print(struct tools_scan_report *report);

void tools_scan_report_close(struct tools_scan_report *report);

#endif
