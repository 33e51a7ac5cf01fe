#include "tools/command/search/log.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/output.h"
#include "tools/command/search/list.h"
#include "tools/command/table.h"

#define LIMIT_MAX      100
#define LIMIT_STANDARD 20
#define WHAT_BYTES     120
#define VALUE_COLUMNS  13 /* indentation of a value, as after "  landingPage  " */

static const struct tools_table_column columns[] = {{"Time", TOOLS_TABLE_LEFT, 0},
						    {"Change", TOOLS_TABLE_LEFT, 12},
						    {"Id", TOOLS_TABLE_LEFT, 0},
						    {"Title", TOOLS_TABLE_LEFT, 12}};

static struct catalog_value *ask_history(const struct tools_call *call, const char *member,
					 const char *id)
{
	struct catalog_value *request = tools_call_request("history");

	catalog_map_optional(&request, "member", member);
	catalog_map_optional(&request, "id", id);
	catalog_map_optional(&request, "lang", call->lang[0] != '\0' ? call->lang : NULL);
	return request;
}

/* --- one listing --------------------------------------------------------------------------- */

static void show_value(const struct tools_call *call, const char *label, const char *value)
{
	if (value[0] == '\0')
		return;
	tools_terminal_print(&call->out, "%*s%s ", VALUE_COLUMNS - 4, "", label);
	tools_terminal_wrap(&call->out, TOOLS_TERMINAL_PLAIN, value, VALUE_COLUMNS);
}

static void show_change(const struct tools_call *call, const struct catalog_value *change)
{
	const char *from = catalog_value_get_text(change, "from"),
		   *to = catalog_value_get_text(change, "to");
	const struct catalog_value *replaced = catalog_value_get(change, "replaced");
	char added[TOOLS_OUTPUT_TEXT_BYTES], removed[TOOLS_OUTPUT_TEXT_BYTES];

	tools_terminal_print(&call->out, "    ");
	tools_terminal_text(&call->out, TOOLS_TERMINAL_DIM,
			    catalog_value_get_text(change, "field"));
	if (catalog_value_get(change, "added") != NULL) {
		tools_output_count(catalog_value_get_count(change, "added"), added);
		tools_output_count(catalog_value_get_count(change, "removed"), removed);
		tools_terminal_print(&call->out, ": %s added, %s removed", added, removed);
	} else if (strcmp(from, to) == 0) {
		tools_terminal_print(&call->out, ": rewritten");
	}
	tools_terminal_print(&call->out, "\n");
	for (size_t i = 0; i < catalog_value_count(replaced); i++) {
		const char *name =
			catalog_value_find_text(catalog_value_at(replaced, i, NULL), "name");

		show_value(call, "file replaced:", name != NULL ? name : "(name withheld)");
	}
	if (strcmp(from, to) == 0)
		return;
	show_value(call, "was", from);
	show_value(call, "now", to);
}

static bool is_withdrawal(const struct catalog_value *version)
{
	return strcmp(catalog_value_get_text(version, "state"), "withdrawn") == 0 &&
	       !catalog_value_get_bool(version, "erases_older");
}

/* Return the label of version i of a history, unless it is a withdrawal.  Earlier versions may have
 * been pruned. */
static const char *name_version(const struct catalog_value *history, size_t i)
{
	const struct catalog_value *versions = catalog_value_get(history, "versions");

	if (catalog_value_get_bool(catalog_value_at(versions, i, NULL), "invalid"))
		return "invalid listing";
	if (catalog_value_get_bool(catalog_value_at(versions, i, NULL), "erases_older"))
		return "earlier versions erased";
	if (i + 1 < catalog_value_count(versions))
		return is_withdrawal(catalog_value_at(versions, i + 1, NULL)) ? "listed again"
									      : "changed";
	return catalog_value_get_bool(history, "older") ? "listed" : "new";
}

static void show_version(const struct tools_call *call, const struct catalog_value *history,
			 size_t at)
{
	const struct catalog_value *version =
		catalog_value_at(catalog_value_get(history, "versions"), at, NULL);
	const struct catalog_value *changes = catalog_value_get(version, "changes");
	const char *reason = catalog_value_get_text(version, "reason");
	char time[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_time(catalog_value_get_text(version, "time"), time);
	tools_terminal_print(&call->out, "%s  entry %" PRIu64 "  ", time,
			     catalog_value_get_count(version, "entry") + 1);
	if (is_withdrawal(version)) {
		tools_terminal_text(&call->out, TOOLS_TERMINAL_WORSE, "withdrawn");
		tools_terminal_print(&call->out, "%s", reason[0] != '\0' ? ": " : "");
		tools_terminal_wrap(&call->out, TOOLS_TERMINAL_PLAIN, reason, 4);
		return;
	}
	tools_terminal_print(&call->out, "%s\n", name_version(history, at));
	for (size_t i = 0; i < catalog_value_count(changes); i++)
		show_change(call, catalog_value_at(changes, i, NULL));
}

/* Request all pages of a history, and join them in the last.  The caller frees *ret_history. */
static int read_history(const struct tools_call *call, struct node_client *client,
			const char *member, const char *id, struct catalog_value **ret_history)
{
	struct catalog_value *versions = catalog_value_new_list();
	uint64_t next = 0;
	int status, r = 0;

	do {
		struct catalog_value *request = ask_history(call, member, id);
		const struct catalog_value *page;

		if (next > 0)
			catalog_map_count(&request, "entry", next - 1);
		catalog_map_drop(ret_history);
		status = tools_call_ask(call, client, request, ret_history);
		page = catalog_value_get(*ret_history, "versions");
		for (size_t i = 0; i < catalog_value_count(page); i++)
			catalog_map_push(&r, versions,
					 catalog_value_clone(catalog_value_at(page, i, NULL)));
		next = catalog_value_get_count(*ret_history, "next");
	} while (next > 0);
	catalog_map_value(ret_history, "versions", versions);
	if (status == 0 && (r != 0 || *ret_history == NULL))
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (status != 0)
		catalog_map_drop(ret_history);
	return status;
}

/* Keep the newest versions of a history, as in a page of the API. */
static void shorten(struct catalog_value **history, size_t limit)
{
	struct catalog_value *all = catalog_value_take(*history, "versions"),
			     *kept = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < limit; i++)
		catalog_map_push(&r, kept, catalog_value_clone(catalog_value_at(all, i, NULL)));
	catalog_map_value(history, "versions", kept);
	catalog_map_bool(history, "older", true);
	catalog_map_count(history, "next",
			  catalog_value_get_count(catalog_value_at(all, limit, NULL), "number"));
	catalog_value_free(all);
	if (r != 0)
		catalog_map_drop(history);
}

static int show_listing(const struct tools_call *call, struct node_client *client,
			const char *member, const char *id, size_t limit)
{
	struct catalog_value *history = NULL;
	size_t count;
	int status = read_history(call, client, member, id, &history);

	if (status != 0)
		return status;
	count = catalog_value_count(catalog_value_get(history, "versions"));
	if (tools_call_option(call, "limit") == NULL)
		limit = count;
	if (call->json && count > limit)
		shorten(&history, limit);
	if (call->json)
		status = history != NULL
				 ? tools_call_print_json(call, history)
				 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	for (size_t i = 0; !call->json && i < count && i < limit; i++)
		show_version(call, history, i);
	if (!call->json && count <= limit && catalog_value_get_bool(history, "older"))
		tools_terminal_print(&call->out, "Older versions are not stored on this node.\n");
	catalog_value_free(history);
	return status;
}

/* --- all listings of a member -------------------------------------------------------------- */

/* Summarise the last change to a listing: "changed: title, distribution". */
static void name_change(const struct catalog_value *history, const struct catalog_value *newest,
			char ret_what[WHAT_BYTES])
{
	const struct catalog_value *changes = catalog_value_get(newest, "changes");
	const char *reason = catalog_value_get_text(newest, "reason"),
		   *what = name_version(history, 0);
	size_t len;

	if (strcmp(catalog_value_get_text(newest, "state"), "withdrawn") == 0)
		what = "withdrawn";
	len = (size_t)snprintf(ret_what, WHAT_BYTES, "%s%s%.*s", what,
			       reason[0] != '\0' ? ": " : "", WHAT_BYTES / 2, reason);
	for (size_t i = 0; i < catalog_value_count(changes) && len < WHAT_BYTES; i++)
		len += (size_t)snprintf(
			ret_what + len, WHAT_BYTES - len, "%s%s", i == 0 ? ": " : ", ",
			catalog_value_get_text(catalog_value_at(changes, i, NULL), "field"));
}

/* Add a row to the table, and an item to rows, for --json.  Returns 0, -ENOMEM. */
static int add_row(const struct catalog_value *history, struct tools_table *table,
		   struct catalog_value *rows)
{
	const struct catalog_value *versions = catalog_value_get(history, "versions"),
				   *newest = catalog_value_first(versions);
	const char *id = catalog_value_get_text(history, "id"), *title = "",
		   *time = catalog_value_get_text(newest, "time");
	char what[WHAT_BYTES], when[TOOLS_OUTPUT_TEXT_BYTES];
	struct catalog_value *row = catalog_value_new_map();
	int r;

	catalog_map_optional(&row, "time", time);
	/* A withdrawn listing keeps its last title. */
	for (size_t i = 0; i < catalog_value_count(versions) && title[0] == '\0'; i++)
		title = catalog_value_get_text(catalog_value_at(versions, i, NULL), "title");
	name_change(history, newest, what);
	catalog_map_optional(&row, "what", what);
	catalog_map_optional(&row, "id", id);
	catalog_map_optional(&row, "title", title);
	r = catalog_map_append(&row, rows);
	tools_output_time(time, when);
	if (r == 0)
		r = tools_table_add(table, TOOLS_TERMINAL_DIM, when);
	if (r == 0)
		r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, what);
	if (r == 0)
		r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, id);
	return r == 0 ? tools_table_add(table, TOOLS_TERMINAL_PLAIN, title) : r;
}

/* Add the next listed or withdrawn entry, whichever is newer.  Returns 0 or an exit status. */
static int add_next(const struct tools_call *call, struct node_client *client, const char *member,
		    const struct catalog_value *changes, size_t *listed, size_t *withdrawn,
		    struct tools_table *table, struct catalog_value *rows)
{
	const struct catalog_value *items = catalog_value_get(changes, "items"),
				   *gone = catalog_value_get(changes, "withdrawn"), *next = NULL;
	struct catalog_value *history = NULL;
	int status;

	if (*listed < catalog_value_count(items))
		next = catalog_value_at(items, *listed, NULL);
	if (*withdrawn < catalog_value_count(gone)) {
		const struct catalog_value *other = catalog_value_at(gone, *withdrawn, NULL);

		if (next == NULL || catalog_value_get_count(other, "entry") >
					    catalog_value_get_count(next, "entry"))
			next = other;
		*withdrawn += next == other;
		*listed += next != other;
	} else {
		(*listed)++;
	}
	status = tools_call_ask(call, client,
				ask_history(call, member, catalog_value_get_text(next, "id")),
				&history);
	if (status == 0 && add_row(history, table, rows) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	catalog_value_free(history);
	return status;
}

static int show_member(const struct tools_call *call, struct node_client *client,
		       const char *member, size_t limit)
{
	struct catalog_value *request = tools_call_request("changes"), *changes = NULL,
			     *answer = NULL, *rows = catalog_value_new_list();
	struct tools_table *table = NULL;
	size_t listed = 0, withdrawn = 0, all;
	int status = 0;

	catalog_map_optional(&request, "member", member);
	catalog_map_count(&request, "limit", limit);
	if (rows == NULL ||
	    tools_table_new(columns, sizeof columns / sizeof columns[0], &table) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (status == 0)
		status = tools_call_ask(call, client, request, &changes);
	else
		catalog_value_free(request);
	all = catalog_value_count(catalog_value_get(changes, "items")) +
	      catalog_value_count(catalog_value_get(changes, "withdrawn"));
	while (status == 0 && listed + withdrawn < limit && listed + withdrawn < all)
		status = add_next(call, client, member, changes, &listed, &withdrawn, table, rows);
	if (status == 0 && call->json) {
		answer = catalog_value_new_map();
		catalog_map_optional(&answer, "member", member);
		catalog_map_value(&answer, "changes", rows);
		rows = NULL; /* now owned by answer */
		status = tools_call_print_json(call, answer);
	} else if (status == 0) {
		tools_table_print(table, &call->out);
	}
	catalog_value_free(answer);
	catalog_value_free(changes);
	catalog_value_free(rows);
	tools_table_free(table);
	return status;
}

/* --- checkpoints --------------------------------------------------------------------------- */

/* Append the checkpoints that could be a cut-off, newest first.  Returns 0 or an exit status. */
static int list_checkpoints(const struct tools_call *call, struct node_client *client,
			    const char *member, size_t limit, struct catalog_value *rows)
{
	uint64_t size = INT64_MAX;
	int status = 0;

	while (status == 0 && size > 0 && catalog_value_count(rows) < limit) {
		struct catalog_value *request = tools_call_request("charter-line"), *answer = NULL;
		struct catalog_value *row;

		catalog_map_text(&request, "member", member);
		catalog_map_count(&request, "after", size - 1);
		status = tools_call_ask(call, client, request, &answer);
		size = catalog_value_get_count(answer, "size");
		if (size > 0) {
			row = catalog_map_new();
			catalog_map_count(&row, "size", size);
			catalog_map_text(&row, "root", catalog_value_get_text(answer, "root"));
			catalog_map_text(&row, "time",
					 catalog_value_text(catalog_value_get(answer, "time")));
			if (catalog_map_append(&row, rows) != 0)
				status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
		}
		catalog_value_free(answer);
	}
	return status;
}

static int show_checkpoints(const struct tools_call *call, struct node_client *client,
			    const char *member, size_t limit)
{
	struct catalog_value *rows = catalog_value_new_list(), *answer = catalog_map_new();
	int status = rows != NULL ? list_checkpoints(call, client, member, limit, rows)
				  : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");

	if (status == 0 && !call->json)
		tools_terminal_print(&call->out, "%10s  %-16s  %s\n", "Entries", "Root", "Time");
	for (size_t i = 0; status == 0 && !call->json && i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);
		char time[TOOLS_OUTPUT_TEXT_BYTES];

		tools_output_time(catalog_value_get_text(row, "time"), time);
		tools_terminal_print(&call->out, "%10" PRIu64 "  %.16s  %s\n",
				     catalog_value_get_count(row, "size"),
				     catalog_value_get_text(row, "root"), time);
	}
	catalog_map_text(&answer, "member", member);
	catalog_map_value(&answer, "checkpoints", rows);
	if (status == 0 && call->json)
		status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

int tools_command_log_run(const struct tools_call *call)
{
	char named[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "",
						   member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	struct catalog_charter *charter = NULL;
	struct node_client *client = NULL;
	bool wants_checkpoints = tools_call_option(call, "checkpoints") != NULL;
	const char *id = NULL;
	unsigned long limit;
	int status = tools_call_number(call, "limit", 1, LIMIT_MAX, LIMIT_STANDARD, &limit);

	if (status == 0 && wants_checkpoints && call->words[0] != NULL)
		status = tools_call_fail(call, TOOLS_EXIT_USAGE,
					 "--checkpoints takes no id; use --member MEMBER");
	if (status == 0)
		status = tools_call_charter(call, &charter);
	if (status == 0 && call->words[0] != NULL)
		status = tools_call_split(call, charter, call->words[0], named, &id);
	if (status == 0)
		status = tools_call_open(call, &client);
	if (status == 0)
		status = tools_command_list_member(call, client, named, member);
	if (status == 0 && wants_checkpoints)
		status = show_checkpoints(call, client, member, limit);
	else if (status == 0)
		status = id != NULL ? show_listing(call, client, member, id, limit)
				    : show_member(call, client, member, limit);
	node_client_close(client);
	catalog_charter_free(charter);
	return status;
}
