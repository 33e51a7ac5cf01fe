/* tools/command/publish/source_answers.c - asks a run's questions, and applies answers.
 *
 * Most runs are unattended, so a doubt about one row cannot wait for a reply.  The run publishes
 * the other rows, and reports a question with a stable name (node/source/question.h).  The answer
 * is an option of a later run.  For example, the report asks "change:BW-004" because a fee has
 * disappeared from that row, and `--answer change:BW-004=accept` publishes the change.
 *
 * Each kind of answer is applied where its question arose:
 *
 *   rows, column, value  by the planner, before the run (node/run/planning.c)
 *   change, row          by the node, which receives the answer with the record
 *   missing              by the node, at the end of the run
 *
 * --ask adds no second way of answering.  It turns the replies into --answer options, and runs the
 * command once more without --ask.  A skipped question stays open.
 *
 * Questions are not stored.  `fedcat source show` rebuilds them from the waiting rows and the last
 * result (tools_source_answers_open()).
 */
#include "tools/command/publish/source_answers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/exact.h"
#include "node/source/hold.h"
#include "node/source/layout/layout.h"
#include "node/source/question_record.h"
#include "node/source/row.h"
#include "node/run/waiting.h"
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
	else if (strcmp(catalog_value_get_text(row, "waiting"), NODE_SOURCE_REMARK) != 0)
		r = node_question_record_row(questions, id, listing, hold, settings);
	else if (catalog_value_get_int(remarks, id, -1) !=
		 node_layout_remark_sum(catalog_value_get_text(hold, "value")))
		r = node_question_record_remark(questions, id, listing, hold);
	catalog_value_free(conflict);
	catalog_value_free(answer);
	return r;
}

int tools_source_answers_open(const struct tools_call *call, const struct node_run_given *given,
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
		node_run_waiting_rows(given, client, catalog_value_get_text(settings, "name"),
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
