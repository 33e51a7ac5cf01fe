#include "tools/editor/usage/command.h"

#include <stdio.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/output.h"
#include "tools/command/table.h"
#include "tools/editor/http/settings.h"
#include "tools/editor/usage/report.h"

#define LISTINGS_SHOWN 10

/* Print the months or listings from first on.  Returns 0, -ENOMEM. */
static int print_table(const struct tools_call *call, const struct catalog_value *rows,
		       size_t first, bool is_months)
{
	const char *const keys[] = {is_months ? "month" : "id", "views", "clicks", "requests",
				    "title"};
	const struct tools_table_column columns[] = {
		{is_months ? "Month" : "Id", TOOLS_TABLE_LEFT, 0},
		{"Views", TOOLS_TABLE_RIGHT, 0},
		{"Clicks", TOOLS_TABLE_RIGHT, 0},
		{"Requests", TOOLS_TABLE_RIGHT, 0},
		{"Title", TOOLS_TABLE_LEFT, 16}};
	size_t count = COUNT(columns) - is_months;
	struct tools_table *table = NULL;
	int r = tools_table_new(columns, count, &table);

	for (size_t i = first; i < catalog_value_count(rows); i++)
		for (size_t k = 0; r == 0 && k < count; k++) {
			const struct catalog_value *row = catalog_value_at(rows, i, NULL);
			int64_t number = catalog_value_get_int(row, keys[k], -1);
			char text[TOOLS_OUTPUT_TEXT_BYTES];

			tools_output_count((uint64_t)number, text);
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN,
					    number >= 0 ? text
							: catalog_value_get_text(row, keys[k]));
		}
	if (r == 0 && first < catalog_value_count(rows)) {
		tools_table_print(table, &call->out);
		tools_terminal_print(&call->out, "\n");
	}
	tools_table_free(table);
	return r;
}

static int print_text(const struct tools_call *call, const struct catalog_value *report)
{
	const struct catalog_value *months = catalog_value_get(report, "months");
	const struct catalog_value *nodes = catalog_value_get(report, "nodes");
	size_t first = catalog_value_count(months) - editor_usage_count_months(report);
	const struct catalog_value *listings = catalog_value_get(report, "listings");
	struct editor_usage_rest rest;
	int r = print_table(call, months, first, true);

	if (r == 0)
		r = print_table(call, listings, 0, false);
	if (editor_usage_rest(report, &rest))
		tools_terminal_say(
			&call->out,
			"The monthly totals include %s listings (views %lld, clicks %lld, requests "
			"%lld).",
			catalog_value_count(listings) < LISTINGS_SHOWN ? "erased" : "other",
			(long long)rest.views, (long long)rest.clicks, (long long)rest.requests);
	if (!catalog_value_get_bool(report, "enabled"))
		tools_terminal_say(&call->out, "Views and clicks are not counted: usage = off.");
	else if (first == catalog_value_count(months))
		tools_terminal_say(&call->out, "No views, clicks or access requests were counted.");
	else
		tools_terminal_say(&call->out, "Nodes counted: %lld of %lld.",
				   (long long)catalog_value_get_int(nodes, "counted", 0),
				   (long long)catalog_value_get_int(nodes, "known", 0));
	return r;
}

static int print_csv(const struct catalog_value *report)
{
	struct catalog_buffer text = {0};
	int r = editor_usage_csv(report, &text);

	if (r == 0)
		(void)fwrite(text.bytes, 1, text.len, stdout); /* main() reports a write error */
	catalog_buffer_close(&text);
	return r;
}

int tools_command_usage_run(const struct tools_call *call)
{
	const char *hosted = tools_call_option(call, "member");
	bool is_csv = tools_call_option(call, "csv") != NULL;
	char node[NODE_DATADIR_PATH_BYTES], dir[2 * NODE_DATADIR_PATH_BYTES];
	struct editor_usage_query query = {.dir = dir, .lang = call->lang};
	struct catalog_value *request, *about = NULL, *report = NULL;
	struct node_client *client = NULL;
	struct node_error error;
	int r, status = tools_call_dir(call, node);

	if (status == 0 && call->json && is_csv)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "use either --csv or --json");
	if (status == 0 && (r = node_client_open_socket(node, &client, &error)) != 0)
		status = tools_call_fail_code(call, r, &error);
	if (status != 0)
		return status;
	request = tools_call_request(hosted != NULL ? "act-as" : "status");
	catalog_map_optional(&request, "member", hosted);
	status = tools_call_ask(call, client, request, &about);
	query.member = catalog_value_get_text(about, "member");
	query.limit = call->json || is_csv ? SIZE_MAX : LISTINGS_SHOWN;
	snprintf(dir, sizeof dir, "%s/" EDITOR_DIR "%s%s", node,
		 hosted != NULL ? "/" EDITOR_HOSTED_DIR "/" : "",
		 hosted != NULL ? query.member : "");
	if (status == 0 && (r = editor_usage_read(client, &query, &report, &error)) != 0)
		status = tools_call_fail_code(call, r, &error);
	if (status == 0 && call->json)
		status = tools_call_print_json(call, report);
	else if (status == 0 && (is_csv ? print_csv(report) : print_text(call, report)) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	node_client_close(client);
	catalog_value_free(about);
	catalog_value_free(report);
	return status;
}
