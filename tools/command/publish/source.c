#include "node/item/item.h"
#include "node/source/layout/layout.h"
#include "node/source/row.h"
#include "tools/command/publish/source.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "tools/command/output.h"
#include "node/ingest/waiting.h"
#include "tools/command/publish/source_answers.h"
#include "tools/command/publish/source_options.h"
#include "tools/command/publish/source_print.h"
#include "tools/command/table.h"

#define LAYOUT_OPTIONS                                                                             \
	"map mapping sheet heading-row group-by encoding date-order lang public private answer "   \
	"release current-rules"
#define SETTINGS_OPTIONS LAYOUT_OPTIONS " title default url every absent-terms"

/* A command about one source. */
struct command {
	const struct tools_call *call;
	struct node_client *client;
	const char *name;
	struct catalog_value *settings;
	struct node_ingest_given given;
	struct node_error error;
};

static int report(const struct command *command, int r)
{
	return tools_source_options_fail(command->call, r, &command->error);
}

static int check_memory(const struct tools_call *call, int r)
{
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

static struct catalog_value *make_request(const struct command *command, const char *op)
{
	struct catalog_value *request = tools_call_request(op);

	catalog_map_text(&request, "name", command->name);
	return request;
}

static int send_request(const struct command *command, struct catalog_value *request)
{
	return tools_call_ask(command->call, command->client, request, NULL);
}

static int load(struct command *command)
{
	struct catalog_value *answer = NULL;
	int status = tools_call_ask(command->call, command->client,
				    make_request(command, "source-list"), &answer);
	const struct catalog_value *found =
		catalog_value_first(catalog_value_get(answer, "sources"));

	catalog_map_drop(&command->settings);
	if (status == 0 && found == NULL)
		status = tools_call_fail(
			command->call, TOOLS_EXIT_NOT_FOUND,
			"there is no source named %.60s; 'fedcat source' lists the sources",
			command->name);
	if (status == 0 && (command->settings = catalog_value_clone(found)) == NULL)
		status = check_memory(command->call, -ENOMEM);
	catalog_value_free(answer);
	return status;
}

static int run(const struct tools_call *call, bool writes, int (*act)(struct command *command))
{
	struct command command = {.call = call, .name = call->words[0]};
	int status = tools_source_options_open(call, &command.error, &command.given);

	if (status == 0)
		status = writes ? tools_call_open_to_publish(call, &command.client)
				: tools_call_open_restricted(call, &command.client);
	if (status == 0)
		status = load(&command);
	if (status == 0)
		status = act(&command);
	catalog_value_free(command.settings);
	free(command.given.list);
	node_client_close(command.client);
	return status;
}

static const char *last_run(const struct catalog_value *result, char room[TOOLS_OUTPUT_TEXT_BYTES])
{
	char time[CATALOG_DATE_BYTES_MAX + 1];

	if (result == NULL)
		return "never";
	catalog_date_from_seconds(catalog_value_get_int(result, "time", 0), time);
	tools_output_time(time, room);
	return room;
}

static const char *summarise(const struct catalog_value *result)
{
	if (catalog_value_get_text(result, "problem")[0] != '\0')
		return "failed";
	if (catalog_value_get_count(catalog_value_get(result, "counts"), "conflicts") > 0)
		return "conflicts";
	if (catalog_value_count(catalog_value_get(result, "new_columns")) > 0)
		return "new columns";
	if (catalog_value_count(catalog_value_get(result, "new_values")) > 0)
		return "new values";
	if (catalog_value_get_count(catalog_value_get(result, "counts"), "waiting") > 0)
		return "rows waiting";
	if (catalog_value_get_count(result, "closed_links") > 0)
		return "links waiting";
	return result != NULL ? "ok" : "";
}

static int print_list(const struct tools_terminal *t, const struct catalog_value *sources)
{
	static const struct tools_table_column titles[] = {
		{"Name", TOOLS_TABLE_LEFT, 0},         {"Kind", TOOLS_TABLE_LEFT, 0},
		{"Prefix", TOOLS_TABLE_LEFT, 8},       {"Listings", TOOLS_TABLE_RIGHT, 0},
		{"Unpublished", TOOLS_TABLE_RIGHT, 0}, {"Last run", TOOLS_TABLE_LEFT, 11},
		{"Result", TOOLS_TABLE_LEFT, 0}};
	struct tools_table *table = NULL;
	int r = tools_table_new(titles, sizeof titles / sizeof *titles, &table);

	for (size_t i = 0; r == 0 && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const struct catalog_value *result = catalog_value_get(source, "result");
		char listings[TOOLS_OUTPUT_TEXT_BYTES], held[TOOLS_OUTPUT_TEXT_BYTES],
			time[TOOLS_OUTPUT_TEXT_BYTES];
		const char *cells[] = {catalog_value_get_text(source, "name"),
				       catalog_value_get_text(source, "kind"),
				       catalog_value_get_text(source, "prefix"),
				       listings,
				       held,
				       result != NULL ? last_run(result, time) : "",
				       catalog_value_get(source, "rebuilt") != NULL
					       ? "blocked until reviewed"
					       : summarise(result)};

		tools_output_count(catalog_value_get_count(source, "listings"), listings);
		tools_output_count(catalog_value_get_count(source, "held"), held);
		if (catalog_value_get(source, "listings") == NULL) /* a prefix has no counts */
			listings[0] = held[0] = '\0';
		for (size_t k = 0; r == 0 && k < sizeof cells / sizeof *cells; k++)
			r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, cells[k]);
	}
	if (catalog_value_count(sources) == 0)
		tools_terminal_say(
			t, "No sources. Create one with 'fedcat publish FILE --source NAME'.");
	else if (r == 0)
		tools_table_print(table, t);
	tools_table_free(table);
	return r;
}

static struct catalog_value *list_request(void)
{
	struct catalog_value *request = tools_call_request("source-list");

	catalog_map_bool(&request, "automatic", true);
	return request;
}

int tools_command_source_list(const struct tools_call *call)
{
	struct catalog_value *answer = NULL;
	struct node_client *client = NULL;
	int status = tools_call_open_restricted(call, &client);

	if (status == 0)
		status = tools_call_ask(call, client, list_request(), &answer);
	if (status == 0)
		status = call->json
				 ? tools_call_print_json(call, answer)
				 : check_memory(call,
						print_list(&call->out,
							   catalog_value_get(answer, "sources")));
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}

/* Add held_ids and questions to the settings. */
static int load_open(struct command *command)
{
	struct catalog_value *held = catalog_value_new_list();
	struct catalog_value *open =
		node_layout_changes_unanswered(catalog_value_get(command->settings, "layout"),
					       catalog_value_get(command->settings, "result"));
	struct catalog_value *questions =
		open != NULL ? catalog_value_take(open, "questions") : NULL;
	int r = held != NULL && questions != NULL ? 0 : -ENOMEM,
	    status = check_memory(command->call, r);

	if (status == 0)
		status = report(command, node_ingest_waiting_rows(&command->given, command->client,
								  command->name, "held", held));
	if (status == 0)
		status = tools_source_answers_open(command->call, &command->given, command->client,
						   command->settings, questions);
	catalog_value_free(open);
	catalog_map_put(&r, command->settings, "held_ids", held);
	catalog_map_put(&r, command->settings, "questions", questions);
	return status != 0 ? status : check_memory(command->call, r);
}

static int print_settings(const struct tools_terminal *t, const struct catalog_value *settings)
{
	const struct catalog_value *result = catalog_value_get(settings, "result");
	const struct catalog_value *portal = catalog_value_get(settings, "portal");
	const struct catalog_value *defaults = catalog_value_get(settings, "defaults");
	const struct catalog_value *counts = catalog_value_get(result, "counts");
	char text[TOOLS_OUTPUT_TEXT_BYTES];
	int r = 0;

	tools_source_print_field(t, "Source", catalog_value_get_text(settings, "name"));
	tools_source_print_field(t, "Title", catalog_value_get_text(settings, "title"));
	tools_source_print_field(t, "Kind", catalog_value_get_text(settings, "kind"));
	tools_source_print_field(t, "Id prefix", catalog_value_get_text(settings, "prefix"));
	tools_source_print_field(t, "URL", catalog_value_get_text(portal, "url"));
	tools_source_print_field(t, "Absent terms",
				 catalog_value_get_text(settings, "absent_terms"));
	tools_output_duration(catalog_value_get_count(portal, "every_s"), text);
	if (catalog_value_get_count(portal, "every_s") > 0)
		tools_source_print_field(t, "Runs every", text);
	tools_output_count(catalog_value_get_count(settings, "listings"), text);
	if (catalog_value_get(settings, "listings") == NULL)
		return 0;
	tools_source_print_field(t, "Listings", text);
	tools_source_print_field(t, "Last run", last_run(result, text));
	if (counts != NULL)
		tools_terminal_print(t,
				     "Result        %" PRIu64 " new, %" PRIu64 " changed, %" PRIu64
				     " withdrawn, %" PRIu64 " rejected\n",
				     catalog_value_get_count(counts, "new"),
				     catalog_value_get_count(counts, "changed"),
				     catalog_value_get_count(counts, "withdrawn"),
				     catalog_value_get_count(counts, "rejected"));
	if (catalog_value_get(settings, "rebuilt") != NULL)
		tools_terminal_say(
			t,
			"This source was rebuilt without its record of listings and edits, so its "
			"runs are blocked. Restore a backup, or review a run in the editor or with "
			"'fedcat publish %s --source %s --dry-run'.",
			portal != NULL ? "URL" : "FILE", catalog_value_get_text(settings, "name"));
	tools_source_print_field(t, "Problem", catalog_value_get_text(result, "problem"));
	for (size_t i = 0; r == 0 && i < catalog_value_count(defaults); i++) {
		struct catalog_buffer line = {0};
		const char *key;
		const struct catalog_value *value = catalog_value_at(defaults, i, &key);

		r = catalog_buffer_print(&line, "%s: ", key);
		if (r == 0)
			r = catalog_json_write(value, CATALOG_JSON_COMPACT, &line);
		if (r == 0 && (r = catalog_buffer_append(&line, "", 1)) == 0)
			tools_source_print_field(t, i == 0 ? "Defaults" : "",
						 (const char *)line.bytes);
		catalog_buffer_close(&line);
	}
	if (r == 0)
		r = tools_source_print_layout(t, catalog_value_get(settings, "layout"), NULL);
	tools_source_print_meanings(t, catalog_value_get(settings, "layout"));
	return r;
}

static int show(struct command *command)
{
	const struct tools_call *call = command->call;
	struct catalog_value *open;
	int status = command->name[0] == ':' ? 0 : load_open(command); /* a prefix has no rows */

	if (status != 0 || call->json)
		return status != 0 ? status : tools_call_print_json(call, command->settings);
	open = node_ingest_given_copy(command->settings, "result");
	catalog_map_value(&open, "conflict_ids", node_ingest_given_copy(open, "conflicts"));
	catalog_map_value(&open, "questions",
			  node_ingest_given_copy(command->settings, "questions"));
	catalog_map_value(&open, "held_ids", node_ingest_given_copy(command->settings, "held_ids"));
	status = check_memory(call, open != NULL ? print_settings(&call->out, command->settings)
						 : -ENOMEM);
	tools_source_print_decisions(&call->out, command->name, open, SIZE_MAX);
	if (catalog_value_count(catalog_value_get(open, "questions")) > 0)
		tools_terminal_print(
			&call->out,
			"\nTo answer, publish again with --answer NAME=ANSWER or --ask.\n");
	catalog_value_free(open);
	return status;
}

int tools_command_source_show(const struct tools_call *call)
{
	return run(call, false, show);
}

/* Warn of an omission that matches no column of the layout, and no new column of the last run. */
static int warn_of_unmatched(const struct command *command)
{
	const struct catalog_value *headings =
		catalog_value_get(catalog_value_get(command->settings, "result"), "new_columns");
	struct catalog_value *known = node_ingest_given_copy(command->settings, "layout");
	const char *text;
	int r = known != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(headings); i++)
		if ((text = catalog_value_text(catalog_value_at(headings, i, NULL))) != NULL)
			r = node_layout_set_column(known, text, "omit");
	if (r == 0 && (text = node_ingest_given_unmatched(&command->given, known, NULL)) != NULL)
		tools_terminal_say(
			&command->call->err,
			"fedcat: warning: --map \"%.100s\" matches no known column; check "
			"the spelling with 'fedcat source show %s'",
			text, command->name);
	catalog_value_free(known);
	return check_memory(command->call, r);
}

static int change_layout(const struct command *command, struct catalog_value **changes)
{
	struct node_plan_input input = {.stored = catalog_value_get(command->settings, "layout"),
					.salt = catalog_value_get_text(command->settings, "salt")};
	struct catalog_value *answers = catalog_map_new(), *plan = NULL;
	struct node_reader *reader = NULL;
	int status = check_memory(command->call,
				  node_reader_new(&(struct node_reader_options){0}, &reader));

	if (status == 0) /* only the reader can validate --map */
		status = report(command, node_ingest_given_check_maps(&command->given, reader));
	if (status == 0)
		status = report(command,
				node_ingest_given_answers(&command->given, input.stored, &answers));
	if (status == 0)
		status = report(command,
				node_ingest_waiting_remarks(&command->given, command->client,
							    command->settings, &answers));
	input.answers = answers;
	if (status == 0 && catalog_value_count(answers) > 0)
		status = report(command, node_layout_plan(&input, &plan, command->given.error));
	if (status == 0)
		status = warn_of_unmatched(command);
	if (plan != NULL)
		catalog_map_value(changes, "layout", catalog_value_take(plan, "layout"));
	catalog_value_free(answers);
	catalog_value_free(plan);
	node_reader_free(reader);
	return status;
}

static int change_settings(const struct command *command)
{
	struct catalog_value *changes =
		catalog_map_of("name", catalog_value_new_string(command->name));
	struct catalog_value *request = tools_call_request("source-set");
	int status = 0;

	catalog_map_optional(&changes, "absent_terms",
			     tools_call_option(command->call, "absent-terms"));
	if (node_ingest_given_find(&command->given, LAYOUT_OPTIONS) != NULL)
		status = change_layout(command, &changes);
	if (status == 0)
		status = tools_source_options_settings(command->call, &command->given,
						       command->settings, &changes);
	catalog_map_value(&request, "source", changes);
	catalog_map_count(&request, "expected_revision",
			  catalog_value_get_count(command->settings, "revision"));
	if (status == 0)
		return send_request(command, request);
	catalog_value_free(request);
	return status;
}

/* Append the answer about the paths of --property, or else about the last run's conflicts. */
static int add_change(const struct command *command, const char *id, bool refuses,
		      struct catalog_value *rows)
{
	const struct catalog_value *conflicts =
		catalog_value_get(catalog_value_get(command->settings, "result"), "conflicts");
	struct catalog_value *paths = node_ingest_given_list(&command->given, "property");
	const struct node_item item = {.operation = NODE_OP_ANSWER,
				       .id = id,
				       .choices.take = refuses ? NULL : paths,
				       .choices.keep = refuses ? paths : NULL};
	size_t count = catalog_value_count(paths);
	int r = 0;

	for (size_t i = 0; count == 0 && i < catalog_value_count(conflicts); i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);

		if (strcmp(catalog_value_get_text(conflict, "id"), id) == 0)
			catalog_map_push(&r, paths, node_ingest_given_copy(conflict, "path"));
	}
	count = catalog_value_count(paths);
	catalog_map_push(&r, rows, paths != NULL ? node_item_encode(&item) : NULL);
	catalog_value_free(paths);
	if (r == 0 && count == 0)
		return tools_call_fail(
			command->call, TOOLS_EXIT_NOT_FOUND,
			"the last result has no conflict for %.200s; name the edit with --property",
			id);
	return check_memory(command->call, r);
}

/* Check the id of an answer.  A row can be refused before it is first read. */
static int check_id(const struct command *command, bool is_row, bool refuses, const char *id)
{
	struct catalog_value *request = tools_call_request("compare"), *answer = NULL;
	struct catalog_value *items = catalog_value_new_list();
	const struct catalog_value *result, *hold;
	const struct tools_call *call = command->call;
	const char *owner;
	bool is_unknown;
	int r = 0, status;

	catalog_map_push(&r, items, catalog_map_of("id", catalog_value_new_string(id)));
	catalog_map_value(&request, "items", items);
	if (r != 0)
		catalog_map_drop(&request);
	status = tools_call_ask(call, command->client, request, &answer);
	if (status != 0)
		return status;
	result = catalog_value_first(catalog_value_get(answer, "results"));
	hold = catalog_value_get(result, "hold");
	owner = catalog_value_get_text(result, "source");
	is_unknown = owner[0] == '\0' && hold == NULL &&
		     strcmp(catalog_value_get_text(result, "state"), "absent") == 0;
	if (owner[0] != '\0' && strcmp(owner, command->name) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_REFUSED, "%.200s belongs to source %s",
					 id, owner);
	else if (is_unknown && !(is_row && refuses))
		status = tools_call_fail(call, TOOLS_EXIT_NOT_FOUND,
					 "source %s has no row %.200s; give the id with its prefix",
					 command->name, id);
	else if (is_unknown && !call->json)
		tools_terminal_say(&call->err, "fedcat: warning: source %s has no row %.200s yet",
				   command->name, id);
	else if (is_row && !refuses && node_reason_in(result, "waiting") != NODE_REASON_REMARK &&
		 node_reason_in(hold, "reason") == NODE_REASON_VISIBILITY)
		status = tools_call_fail(call, TOOLS_EXIT_REFUSED,
					 "%.200s is not public at the source; change the row, or "
					 "use --answer value:COLUMN=VALUE=MEANING",
					 id);
	catalog_value_free(answer);
	return status;
}

/* Check the answers about records.  Append those that accept or refuse a row to ids[0] and ids[1],
 * and those to a change to rows. */
static int read_answers(const struct command *command, struct catalog_value *const ids[2],
			struct catalog_value *rows)
{
	struct node_question_answer answer;
	int status = 0, r = 0;

	for (size_t i = 0; status == 0 && node_ingest_given_answer(&command->given, &i, &answer);) {
		bool refuses = strcmp(answer.answer, "refuse") == 0;

		if (answer.kind == NODE_QUESTION_MISSING)
			return tools_call_fail(
				command->call, TOOLS_EXIT_USAGE,
				"the answer to \"missing:\" needs the input; give it to 'fedcat "
				"publish --source %s --withdraw-missing'",
				command->name);
		if (answer.kind < NODE_QUESTION_CHANGE || strcmp(answer.answer, "move") == 0)
			continue;
		status = check_id(command, answer.kind == NODE_QUESTION_ROW, refuses,
				  answer.subject);
		if (status == 0 && answer.kind == NODE_QUESTION_CHANGE)
			status = add_change(command, answer.subject, refuses, rows);
		else
			catalog_map_push(&r, ids[refuses],
					 catalog_value_new_string(answer.subject));
	}
	return status != 0 ? status : check_memory(command->call, r);
}

/* Whether the command moves the source to the current rules. */
static bool renews_rules(const struct command *command)
{
	return tools_call_option(command->call, "current-rules") != NULL &&
	       (node_layout_has_old_rules(catalog_value_get(command->settings, "layout")) ||
		catalog_value_get_bool(catalog_value_get(command->settings, "layout"),
				       "filled_down"));
}

static int set(struct command *command)
{
	const struct tools_call *call = command->call;
	struct catalog_value *const ids[] = {catalog_value_new_list(), catalog_value_new_list()};
	struct catalog_value *rows = catalog_value_new_list(), *request;
	bool holds, renews = renews_rules(command);
	int status = read_answers(command, ids, rows);

	if (status == 0)
		status = report(command, node_ingest_waiting_move(&command->given, command->client,
								  command->name));
	if (status == 0 && node_ingest_given_find(&command->given, SETTINGS_OPTIONS) != NULL)
		status = change_settings(command);
	holds = catalog_value_count(ids[1]) > 0;
	if (status == 0 && (holds || catalog_value_count(ids[0]) > 0)) {
		request = make_request(command, "source-hold");
		catalog_map_value(&request, "release", catalog_value_clone(ids[0]));
		catalog_map_value(&request, "hold", catalog_value_clone(ids[1]));
		status = send_request(command, request);
	}
	if (status == 0 && catalog_value_count(rows) > 0) {
		request = tools_call_request("source-commit");
		catalog_map_value(&request, "rows", catalog_value_clone(rows));
		status = send_request(command, request);
	}
	catalog_value_free(ids[0]);
	catalog_value_free(ids[1]);
	catalog_value_free(rows);
	if (status == 0 && call->json && (status = load(command)) == 0)
		return tools_call_print_json(call, command->settings);
	if (status == 0)
		tools_terminal_say(&call->out,
				   "Saved. The changes apply from the next run of %s.%s",
				   command->name,
				   holds ? " The listing of a refused row stays published until "
					   "you use 'fedcat withdraw'."
					 : "");
	if (status == 0 && renews)
		tools_terminal_say(&call->out,
				   "Listings may change. See the differences first with 'fedcat "
				   "publish FILE --source %s --dry-run'.",
				   command->name);
	else if (status == 0 && tools_call_option(call, "current-rules") != NULL)
		tools_terminal_say(&call->out, "The source has no tables with earlier rules.");
	return status;
}

int tools_command_source_set(const struct tools_call *call)
{
	for (size_t i = 0; i < call->given_count; i++)
		if (catalog_one_of_words(call->given[i].option->name,
					 SETTINGS_OPTIONS " hold take-source"))
			return run(call, true, set);
	return tools_call_fail(call, TOOLS_EXIT_USAGE,
			       "no change was given; see 'fedcat source set --help'");
}

static int remove_source(struct command *command)
{
	int status = send_request(command, make_request(command, "source-remove"));

	if (status == 0 && command->call->json)
		return tools_call_print_json(command->call, command->settings);
	if (status == 0)
		tools_terminal_say(
			&command->call->out, "Removed source %s. Its listings stay published.%s",
			command->name,
			node_layout_withholds(catalog_value_get(command->settings, "layout"))
				? " Its layout withheld columns or rows; choose them again before "
				  "you publish its file."
				: "");
	return status;
}

int tools_command_source_remove(const struct tools_call *call)
{
	return run(call, true, remove_source);
}
