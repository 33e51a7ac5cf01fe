#include "tools/command/operate/hide.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/address.h"
#include "node/http/export/stamp.h"
#include "tools/command/output.h"
#include "tools/command/table.h"

#define DAY_S        86400
#define TARGET_BYTES (CATALOG_MEMBER_NAME_BYTES_MAX + 1 + CATALOG_ID_BYTES_MAX + 1)

/* --- requests -------------------------------------------------------------------------------- */

/* Convert a URN or a page's URL to MEMBER/ID. */
static int read_named_target(const struct tools_call *call, const struct catalog_charter *charter,
			     const char *text, char ret_target[TARGET_BYTES])
{
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1], id[CATALOG_ID_BYTES_MAX + 1];

	if (catalog_address_read(catalog_charter_federation(charter), text, member, id) != 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "\"%.100s\" is not the URL or URN of a listing in this "
				       "federation; use MEMBER/ID",
				       text);
	(void)snprintf(ret_target, TARGET_BYTES, "%s/%s", member, id); /* it fits */
	return 0;
}

/* An id may contain slashes and colons; a member's name contains neither. */
static int add_targets(const struct tools_call *call, struct catalog_value **request)
{
	struct catalog_value *targets = catalog_value_new_list();
	struct catalog_charter *charter = NULL;
	int status = 0, r = 0;

	for (size_t i = 0; i < call->word_count && status == 0; i++) {
		const char *text = call->words[i];
		bool is_named = text[strcspn(text, "/:")] == ':';
		char target[TARGET_BYTES];

		if (is_named && charter == NULL)
			status = tools_call_charter(call, &charter);
		if (is_named && status == 0)
			status = read_named_target(call, charter, text, target);
		if (status == 0)
			catalog_map_push(&r, targets,
					 catalog_value_new_string(is_named ? target : text));
	}
	catalog_charter_free(charter);
	catalog_map_value(request, "targets", targets);
	if (status == 0 && r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	return status;
}

/* A day is included, so the rule ends when the next day begins. */
static int add_until(const struct tools_call *call, struct catalog_value **request)
{
	const char *text = tools_call_option(call, "until");
	enum node_http_stamp_grain grain;
	int64_t until_s;

	if (text == NULL)
		return 0;
	if (node_http_stamp_read(text, &until_s, &grain) != 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--until: \"%.40s\" is not valid; expected a date or a time "
				       "in UTC, such as 2031-06-30 or 2031-06-30T12:00:00Z",
				       text);
	if (grain == NODE_HTTP_STAMP_DAY)
		until_s += DAY_S;
	catalog_map_value(request, "until", catalog_value_new_int(until_s));
	return 0;
}

/* Complete a request, which is taken, from the command line, send it and print the answer. */
static int change_rules(const struct tools_call *call, struct catalog_value *request,
			void (*print)(const struct tools_terminal *, const struct catalog_value *))
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *rules;
	struct node_client *client = NULL;
	int status = add_targets(call, &request);

	if (status == 0)
		status = add_until(call, &request);
	if (status == 0)
		status = tools_call_open(call, &client);
	if (status != 0) {
		catalog_value_free(request);
		return status;
	}
	status = tools_call_ask(call, client, request, &answer);
	rules = catalog_value_get(answer, "rules");
	if (status == 0 && call->json)
		status = tools_call_print_json(call, answer);
	else if (status == 0)
		for (size_t i = 0; i < catalog_value_count(rules); i++)
			print(&call->out, catalog_value_at(rules, i, NULL));
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}

/* --- hide and unhide ------------------------------------------------------------------------- */

static bool has_id(const struct catalog_value *rule)
{
	return catalog_value_get_text(rule, "id")[0] != '\0';
}

static void write_target(const struct catalog_value *rule, char ret_target[TARGET_BYTES])
{
	(void)snprintf(ret_target, TARGET_BYTES, "%s%s%s", catalog_value_get_text(rule, "member"),
		       has_id(rule) ? "/" : "", catalog_value_get_text(rule, "id")); /* it fits */
}

static void print_target(const struct tools_terminal *out, const char *verb,
			 const struct catalog_value *rule)
{
	char target[TARGET_BYTES];

	write_target(rule, target);
	tools_terminal_print(out, "%s the rule for ", verb);
	tools_terminal_text(out, TOOLS_TERMINAL_BOLD, target);
}

/* Print "1 listing is REST" or "2 listings are REST". */
static void print_count(const struct tools_terminal *out, uint64_t count, const char *rest)
{
	char text[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(count, text);
	tools_terminal_say(out, "%s %s %s", text, count == 1 ? "listing is" : "listings are", rest);
}

static void print_hidden(const struct tools_terminal *out, const struct catalog_value *answer)
{
	const char *until = catalog_value_get_text(answer, "until");
	const char *state = catalog_value_get_text(answer, "state");
	char end[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_time(until, end);
	print_target(out, catalog_value_get_bool(answer, "replaced") ? "Replaced" : "Added",
		     answer);
	tools_terminal_print(out, " (%s%s%s).\n", catalog_value_get_text(answer, "reason"),
			     until[0] != '\0' ? ", until " : "", until[0] != '\0' ? end : "");
	if (strcmp(state, "absent") == 0)
		tools_terminal_say(out, "This node has no listing with that id, so check the "
					"spelling. If it arrives later, it will be hidden.");
	else if (strcmp(state, "remark") == 0)
		tools_terminal_say(out,
				   "The member's text on that motion is now hidden on this node.");
	else if (strcmp(state, "withdrawn") == 0)
		tools_terminal_say(out, "The listing has been withdrawn. Its history is now hidden "
					"on this node, as any new version will be.");
	else
		print_count(out, catalog_value_get_count(answer, "listings"),
			    has_id(answer) ? "hidden on this node by this rule."
					   : "hidden on this node, as any new ones will be.");
}

static void print_unhidden(const struct tools_terminal *out, const struct catalog_value *answer)
{
	const struct catalog_value *cover = catalog_value_get(answer, "hidden_by");
	const char *by = catalog_value_get_text(cover, "by");
	uint64_t still_hidden = catalog_value_get_count(answer, "still_hidden");

	print_target(out, "Removed", answer);
	tools_terminal_print(out, ".\n");
	if (strcmp(by, "council") == 0) {
		tools_terminal_say(out, "It is still hidden, because the council has delisted %s.",
				   catalog_value_get_bool(cover, "whole_member") ? "the member"
										 : "it");
	} else if (by[0] != '\0') {
		tools_terminal_say(out, "It is still hidden by the rule for all listings of %s.",
				   catalog_value_get_text(answer, "member"));
	} else {
		print_count(out, catalog_value_get_count(answer, "shown"), "shown again.");
		if (still_hidden > 0)
			print_count(out, still_hidden,
				    "still hidden by other rules or by the council; see 'fedcat "
				    "hidden'.");
	}
}

int tools_command_hide_run(const struct tools_call *call)
{
	const char *reason = tools_call_option(call, "reason");
	struct catalog_value *request;

	if (reason == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--reason is missing; use personal-data, legal, copyright "
				       "or other");
	request = tools_call_request("hide");
	catalog_map_text(&request, "reason", reason);
	catalog_map_optional(&request, "note", tools_call_option(call, "note"));
	return change_rules(call, request, print_hidden);
}

int tools_command_hide_unhide(const struct tools_call *call)
{
	return change_rules(call, tools_call_request("unhide"), print_unhidden);
}

/* --- hidden ---------------------------------------------------------------------------------- */

static int add_row(struct tools_table *table, const struct catalog_value *rule)
{
	char target[TARGET_BYTES], count[TOOLS_OUTPUT_TEXT_BYTES], until[TOOLS_OUTPUT_TEXT_BYTES];
	const char *const cells[] = {target,
				     catalog_value_get_text(rule, "by"),
				     catalog_value_get_text(rule, "reason"),
				     count,
				     until,
				     catalog_value_get_text(rule, "note")};
	int r = 0;

	write_target(rule, target);
	tools_output_count(catalog_value_get_count(rule, "listings"), count);
	tools_output_time(catalog_value_get_text(rule, "until"), until);
	for (size_t i = 0; r == 0 && i < COUNT(cells); i++)
		r = tools_table_add(table, i == 0 ? TOOLS_TERMINAL_BOLD : TOOLS_TERMINAL_PLAIN,
				    cells[i]);
	return r;
}

static int print_table(const struct tools_call *call, const struct catalog_value *answer)
{
	static const struct tools_table_column columns[] = {
		{"Member[/id]", TOOLS_TABLE_LEFT, 0},
		{"By", TOOLS_TABLE_LEFT, TOOLS_TABLE_SPARE},
		{"Reason", TOOLS_TABLE_LEFT, 0},
		{"Listings", TOOLS_TABLE_RIGHT, TOOLS_TABLE_SPARE},
		{"Until", TOOLS_TABLE_LEFT, 0},
		{"Note", TOOLS_TABLE_LEFT, 12}};
	const struct catalog_value *rules = catalog_value_get(answer, "rules");
	struct tools_table *table = NULL;
	int r;

	if (catalog_value_count(rules) == 0) {
		tools_terminal_say(&call->out, "This node hides nothing.");
		return 0;
	}
	r = tools_table_new(columns, COUNT(columns), &table);
	for (size_t i = 0; r == 0 && i < catalog_value_count(rules); i++)
		r = add_row(table, catalog_value_at(rules, i, NULL));
	if (r == 0) {
		tools_table_print(table, &call->out);
		print_count(&call->out, catalog_value_get_count(answer, "listings"),
			    "hidden on this node.");
	}
	tools_table_free(table);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

/* Append the rules of all pages to a list.  The caller owns *ret_last, also on failure. */
static int read_pages(const struct tools_call *call, struct node_client *client,
		      struct catalog_value *rules, struct catalog_value **ret_last)
{
	const char *after = NULL;
	int r = 0;

	do {
		struct catalog_value *request = tools_call_request("hidden");
		const struct catalog_value *page;
		int status;

		catalog_map_optional(&request, "after", after);
		catalog_value_free(*ret_last);
		*ret_last = NULL;
		status = tools_call_ask(call, client, request, ret_last);
		if (status != 0)
			return status;
		page = catalog_value_get(*ret_last, "rules");
		for (size_t i = 0; i < catalog_value_count(page); i++)
			catalog_map_push(&r, rules,
					 catalog_value_clone(catalog_value_at(page, i, NULL)));
		after = catalog_value_text(catalog_value_get(*ret_last, "after"));
	} while (r == 0 && after != NULL);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

int tools_command_hide_list(const struct tools_call *call)
{
	struct catalog_value *rules, *last = NULL, *answer;
	struct node_client *client = NULL;
	int status = tools_call_open(call, &client);

	if (status != 0)
		return status;
	rules = catalog_value_new_list();
	status = read_pages(call, client, rules, &last);
	node_client_close(client);
	answer = catalog_map_of("rules", rules);
	catalog_map_count(&answer, "listings", catalog_value_get_count(last, "listings"));
	if (status == 0 && answer == NULL)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (status == 0)
		status = call->json ? tools_call_print_json(call, answer)
				    : print_table(call, answer);
	catalog_value_free(last);
	catalog_value_free(answer);
	return status;
}
