/* tools/editor/usage/report.h - joins a member's views and clicks with its access requests. */
#ifndef TOOLS_EDITOR_USAGE_REPORT_H
#define TOOLS_EDITOR_USAGE_REPORT_H

#include "node/ask/client.h"

struct editor_usage_query {
	const char *member, *dir; /* dir is that of the member's editor */
	const char *month, *lang; /* NULL: all months; any language */
	size_t limit;             /* of listings */
};

/* The response of node/answer/usage.h, with "requests" beside each "views", "unanswered" and
 * "enabled". The caller owns *ret_report.  Returns 0, -EIO for the inbox, or as node_client_call().
 */
int editor_usage_read(struct node_client *client, const struct editor_usage_query *query,
		      struct catalog_value **ret_report, struct node_error *ret_error);

/* The number of months from the first one with any figure to the last of the report. */
size_t editor_usage_count_months(const struct catalog_value *report);

/* What the monthly totals have beyond the report's listings: the figures of erased listings and, if
 * the query's limit was reached, of the others. */
struct editor_usage_rest {
	int64_t views, clicks, requests;
};

/* Returns false if there is no such figure. */
bool editor_usage_rest(const struct catalog_value *report, struct editor_usage_rest *ret_rest);

/* Append a row for each listing and month.  Returns 0, -ENOMEM. */
int editor_usage_csv(const struct catalog_value *report, struct catalog_buffer *ret_text);

#endif
