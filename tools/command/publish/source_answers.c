/* tools/command/publish/source_answers.c - asks a run's questions, and applies answers.
 *
 * Most runs are unattended, so a doubt about one row cannot wait for a reply.  The run publishes
 * the other rows, and reports a question with a stable name (node/source/question.h).  The answer
 * is an option of a later run.  For example, the report asks "change:BW-004" because a fee has
 * disappeared from that row, and `--answer change:BW-004=accept` publishes the change.
 *
 * Each kind of answer is applied where its question arose:
 *
 *   rows, column, value  by the planner, before the run (node/ingest/planning.c)
 *   change, row          by the node, which receives the answer with the record
 *   missing              by the node, at the end of the run
 *
 * --ask adds no second way of answering.  It turns the replies into --answer options, and runs the
 * command once more without --ask.  A skipped question stays open.  A source's first run on a
 * terminal asks without that option.  Any other report ends with the command that answers.
 *
 * Questions are not stored.  `fedcat source show` rebuilds them from the waiting rows and the last
 * result (tools_source_answers_open()).
 */
#include "tools/command/publish/source_answers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/quote.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/exact.h"
#include "node/item/reason.h"
#include "node/source/layout/layout.h"
#include "node/publish/question_record.h"
#include "node/source/row.h"
#include "node/ingest/waiting.h"
#include "tools/command/interrupt.h"
#include "tools/command/publish/source_options.h"
#include "tools/command/publish/source_print.h"
#include "tools/command/question.h"

static int check_memory(const struct tools_call *call, int status, int r)
{
	return status != 0 || r == 0 ? status
				     : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

/* row is a conflict of the last result, or a row that waits.  Returns 0, -ENOMEM. */
static int add_open(struct node_client *client, const struct catalog_value *settings,
		    const struct catalog_value *row, struct catalog_value *questions)
{
	const char *id = catalog_value_get_text(row, "id");
	const char *path = catalog_value_text(catalog_value_get(row, "path"));
	const struct catalog_value *hold = catalog_value_get(row, "hold"), *listing;
	struct catalog_value *request = tools_call_request("version"), *answer = NULL;
	struct catalog_value *conflict = catalog_value_clone(row);
	const struct catalog_value *remarks =
		catalog_value_get(catalog_value_get(settings, "layout"), "remarks");
	int r = 0;

	catalog_map_text(&request, "id", id);
	(void)node_client_call(client, request, &answer, NULL); /* a new row has no listing */
	listing = catalog_value_get(answer, "listing");
	if (path == NULL)
		catalog_map_text(&conflict, "reason", catalog_value_get_text(row, "waiting"));
	else if (listing != NULL && catalog_exact_find(listing, path) != NULL)
		catalog_map_value(&conflict, "listing",
				  catalog_value_clone(catalog_exact_find(listing, path)));
	if (hold == NULL)
		r = node_question_record_change(questions, id, listing, conflict);
	else if (node_reason_in(row, "waiting") != NODE_REASON_REMARK)
		r = node_question_record_row(questions, id, listing, hold, settings);
	else if (catalog_value_get_int(remarks, id, -1) !=
		 node_layout_remark_sum(catalog_value_get_text(hold, "value")))
		r = node_question_record_remark(questions, id, listing,
						catalog_value_get_text(hold, "column"),
						catalog_value_get_text(hold, "value"));
	catalog_value_free(conflict);
	catalog_value_free(answer);
	return r;
}

int tools_source_answers_open(const struct tools_call *call, const struct node_ingest_given *given,
			      struct node_client *client, const struct catalog_value *settings,
			      struct catalog_value *questions)
{
	const struct catalog_value *result = catalog_value_get(settings, "result");
	const struct catalog_value *conflicts = catalog_value_get(result, "conflicts");
	const struct node_question missing = {
		.kind = NODE_QUESTION_MISSING,
		.rows = catalog_value_get_count(catalog_value_get(result, "pending"), "count")};
	const struct node_question links = {
		.kind = NODE_QUESTION_LINKS,
		.rows = catalog_value_get_count(result, "closed_links")};
	struct catalog_value *rows = catalog_value_new_list(), *of_rows = catalog_value_new_list();
	struct catalog_value *joined;
	int status = tools_source_options_fail(
		call,
		node_ingest_waiting_rows(given, client, catalog_value_get_text(settings, "name"),
					 "waiting", rows),
		given->error);
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(conflicts); i++) {
		const struct catalog_value *one = catalog_value_at(conflicts, i, NULL);
		/* A conflict with a reason has been answered once its row no longer waits. */
		bool is_answered =
			catalog_value_get(one, "reason") != NULL &&
			catalog_values_find(rows, "id", catalog_value_get_text(one, "id")) == NULL;

		if (!is_answered && !catalog_value_get_bool(one, "applied"))
			r = add_open(client, settings, one, questions);
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);

		if (catalog_values_find(conflicts, "id", catalog_value_get_text(row, "id")) == NULL)
			r = add_open(client, settings, row, of_rows);
	}
	joined = catalog_map_check(&r, node_question_record_join(of_rows));
	for (size_t i = 0; i < catalog_value_count(joined); i++)
		catalog_map_push(&r, questions,
				 catalog_value_clone(catalog_value_at(joined, i, NULL)));
	catalog_value_free(joined);
	catalog_value_free(of_rows);
	if (r == 0 && links.rows > 0 &&
	    catalog_value_get(catalog_value_get(settings, "layout"), "links") == NULL)
		r = node_question_add(questions, &links);
	if (r == 0 && missing.rows > 0)
		r = node_question_add(questions, &missing);
	catalog_value_free(rows);
	return check_memory(call, status, r);
}

/* --- the command that answers ----------------------------------------------------------------- */

static int append_word(struct catalog_buffer *line, const char *before, const char *word)
{
	int r = catalog_buffer_print(line, "%s", before);

	return r != 0 ? r : catalog_quote_shell(word, line);
}

/* With "=", a value may begin with a dash. */
static int append_option(struct catalog_buffer *line, const char *name, const char *value)
{
	int r = catalog_buffer_print(line, " --%s", name);

	return r != 0 || value == NULL ? r : append_word(line, value[0] == '-' ? "=" : " ", value);
}

/* Append the command line without --ask and the option `replaced`. */
static int append_call(struct catalog_buffer *line, const struct tools_call *call,
		       const char *replaced)
{
	int r = catalog_buffer_print(line, "  fedcat %s", call->command->name);

	for (size_t i = 0; r == 0 && i < call->word_count; i++)
		r = append_word(line,
				call->words[i][0] == '-' && call->words[i][1] != '\0' ? " ./" : " ",
				call->words[i]);
	for (size_t i = 0; r == 0 && i < call->given_count; i++) {
		const struct tools_option *option = call->given[i].option;

		if (strcmp(option->name, "ask") != 0 && strcmp(option->name, replaced) != 0)
			r = append_option(line, option->name,
					  option->value != NULL ? call->given[i].value : NULL);
	}
	return r;
}

/* The line is not wrapped, so that it can be copied.  It has no control characters to escape. */
static void print_line(const struct tools_terminal *t, const char *heading, int r,
		       struct catalog_buffer *line)
{
	if (r == 0)
		tools_terminal_print(t, "%s\n%.*s\n", heading, (int)line->len,
				     (const char *)line->bytes);
	catalog_buffer_close(line);
}

void tools_source_answers_print_command(const struct tools_call *call, const char *option,
					const char *value)
{
	struct catalog_buffer line = {0};
	int r = append_call(&line, call, strcmp(option, "answer") != 0 ? option : "");

	if (r == 0)
		r = append_option(&line, option, value[0] != '\0' ? value : NULL);
	print_line(&call->err, "To answer, check and run this command:", r, &line);
}

void tools_source_answers_print(const struct tools_call *call,
				const struct catalog_value *questions, size_t most)
{
	struct catalog_buffer line = {0}, answer = {0};
	const char *last = "";
	int r;

	if (catalog_value_count(questions) == 0)
		return;
	r = append_call(&line, call, "");
	for (size_t i = 0; r == 0 && i < catalog_value_count(questions) && i < most; i++) {
		const char *name =
			catalog_value_get_text(catalog_value_at(questions, i, NULL), "name");

		answer.len = 0;
		/* A listing has a question for each property, but one answer. */
		if (strcmp(name, last) != 0 &&
		    (r = catalog_buffer_print(&answer, "%s=ANSWER%c", name, '\0')) == 0)
			r = append_option(&line, "answer", (const char *)answer.bytes);
		last = name;
	}
	catalog_buffer_close(&answer);
	print_line(&call->out, "\nTo answer, replace each ANSWER in this command:", r, &line);
}

/* --- asking ----------------------------------------------------------------------------------- */

int tools_source_answers_ask(const struct tools_call *call, const struct catalog_value *questions,
			     int (*repeat)(const struct tools_call *call), int status)
{
	const struct tools_option *option = call->command->options;
	size_t count = catalog_value_count(questions), first;
	struct tools_call next = *call;
	struct node_question_answer answer;
	struct node_error error;

	if (count == 0 || !tools_question_can_ask(call))
		return status;
	tools_terminal_print(&call->out, "\n");
	next.given = calloc(call->given_count + count, sizeof *next.given);
	if (next.given == NULL)
		return check_memory(call, 0, -1);
	while (strcmp(option->name, "answer") != 0) /* a command with --ask has this option */
		option++;
	next.given_count = 0;
	for (size_t i = 0; i < call->given_count; i++)
		if (strcmp(call->given[i].option->name, "ask") != 0) /* it asks only once */
			next.given[next.given_count++] = call->given[i];
	first = next.given_count;
	for (size_t i = 0, end; i < count; i = end) {
		const char *name =
			catalog_value_get_text(catalog_value_at(questions, i, NULL), "name");
		char line[256], *text;

		end = tools_source_print_question(&call->out, questions, i);
		while (tools_question_read(call, "  Your answer, or Enter to skip: ", line,
					   sizeof line) &&
		       line[0] != '\0' && asprintf(&text, "%s=%s", name, line) > 0) {
			if (node_question_read_answer(text, &answer, &error) == 0) {
				next.given[next.given_count++] = (struct tools_given){option, text};
				break;
			}
			tools_terminal_say(&call->out, "  Invalid answer; %s.", error.text);
			free(text);
		}
	}
	if (next.given_count > first && !tools_interrupt_came())
		status = repeat(&next);
	for (size_t i = first; i < next.given_count; i++)
		free((void *)(uintptr_t)next.given[i].value);
	free(next.given);
	return status;
}
