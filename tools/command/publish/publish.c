/* tools/command/publish/publish.c - a run of publishing: files are read record by record, listings go to
 * the node as they come, and a report says what became of each.
 *
 * --strict rehearses first: the same run, dry, so that the node's own judgement is in it, and the
 * real run begins only when no record was bad.  Not one run that is undone: what is in the log and
 * signed stays there.
 *
 * --withdraw-missing rehearses, too, if a source is paged: the missing listings are then confirmed
 * at the source while no run is open, which would keep other publishers waiting.
 */
#include "tools/command/publish/publish.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/model/id.h"
#include "catalog/format/spool/queue.h"
#include "catalog/base/value_get.h"
#include "node/home/keyfile.h"
#include "node/answer/control.h"
#include "tools/command/publish/columns.h"
#include "tools/command/interrupt.h"
#include "tools/command/output.h"
#include "tools/command/publish/publish_confirm.h"
#include "tools/command/publish/publish_doubt.h"
#include "tools/command/publish/publish_layout.h"
#include "tools/command/publish/publish_options.h"
#include "tools/command/publish/publish_page.h"
#include "tools/command/publish/publish_read.h"
#include "tools/command/publish/publish_report.h"
#include "tools/command/publish/publish_sources.h"
#include "tools/command/publish/publish_tally.h"
#include "tools/command/publish/publish_witness.h"
#include "tools/command/publish/source_answers.h"
#include "tools/command/publish/survey.h"
#include "tools/command/publish/via.h"
#include "tools/command/signing.h"

#define HIDE_AT_ONCE 1000 /* ids */

/* --- what is not public any more ------------------------------------------------------------ */

/* Tell the node of ids that the source hides for this reason, a number as in run->hidden; takes
 * ids. */
static int hide(struct tools_publish_run *run, uint64_t reason, struct catalog_value *ids)
{
	const char *name = catalog_reader_hidden_name((enum catalog_reader_hidden)(reason % STAYS));
	struct catalog_value *request = tools_call_request("publish-hide"), *answer = NULL;
	const struct catalog_value *listed;
	int r;

	catalog_map_value(&request, "ids", ids);
	catalog_map_optional(&request, "reason", name);
	if (reason >= STAYS)
		catalog_map_bool(&request, "keep", true);
	r = node_client_call(run->client, request, &answer, &run->error);
	listed = catalog_value_get(answer, "listed");
	for (size_t i = 0; i < catalog_value_count(listed); i++) {
		const char *id = catalog_value_text(catalog_value_at(listed, i, NULL));

		if (reason >= STAYS)
			tools_publish_tally_stays(&run->tally, id, name);
		else
			tools_publish_tally_withdrawn(&run->tally, id, name);
	}
	catalog_value_free(answer);
	return r;
}

/* Have what was published before and is not public any more withdrawn.  An id that a public record
 * has, too (a draft that began as its copy), stays that one's.  Returns 0, or the node's error. */
static int hide_all(struct tools_publish_run *run)
{
	struct catalog_value *ids[2 * STAYS] = {NULL};
	char room[CATALOG_ID_BYTES_MAX + 1];
	uint64_t reason;
	const char *id;
	int r = catalog_reader_queue_finish(run->hidden);

	while (r == 0 && (r = catalog_reader_queue_next(run->hidden, &reason, &id)) == 0) {
		bool is_public = false;

		if (reason >= MATCHED)
			reason -= MATCHED;
		else
			run->error_code = node_reader_read_has(run->sources->reader, id, &is_public,
							       &run->error);
		assert(reason < sizeof ids / sizeof *ids);
		if (run->error_code != 0) { /* the node is well, so the run can be ended */
			run->ending =
				run->error_code == -EINTR ? ENDING_INTERRUPTED : ENDING_BAD_FILE;
			break;
		}
		if (is_public)
			continue;
		if (ids[reason] == NULL)
			ids[reason] = catalog_value_new_list();
		r = ids[reason] == NULL ? -ENOMEM
					: catalog_value_append(ids[reason],
							       catalog_value_new_string(
								       tools_publish_read_id(run, id, room)));
		if (r == 0 && catalog_value_count(ids[reason]) == HIDE_AT_ONCE) {
			r = hide(run, reason, ids[reason]);
			ids[reason] = NULL;
		}
	}
	if (r == -ENOENT)
		r = 0;
	else if (r != 0 && run->error.text[0] == '\0')
		(void)node_error_set(&run->error, r, "%s", node_error_words(r));
	for (size_t i = 0; i < sizeof ids / sizeof *ids; i++) {
		if (r == 0 && ids[i] != NULL)
			r = hide(run, i, ids[i]);
		else
			catalog_value_free(ids[i]);
	}
	return r;
}

/* Say that nothing was withdrawn of what is missing, and why.  Returns the exit status. */
static int explain_missing(const struct tools_publish_run *run, uint64_t missing, const char *why)
{
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(missing, count);
	return tools_call_fail(
		run->call, TOOLS_EXIT_REFUSED,
		"%s listing%s missing from the source, but nothing was withdrawn%s: %s", count,
		missing == 1 ? " is" : "s are",
		run->is_dry ? "" : " (new and changed listings were published)", why);
}

/* Whether the node ended the run before it was through; what it refuses at the end is kept. */
static bool is_cut_short(const struct tools_publish_run *run)
{
	return run->ending == ENDING_NODE && run->error_code != -EPERM;
}

/* --- a run --------------------------------------------------------------------------------- */

static int begin(struct tools_publish_run *run, char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	struct catalog_value *request = tools_call_request("publish-begin"), *answer = NULL;
	int status;

	catalog_map_bool(&request, "withdraw_missing", run->options.withdraws);
	if (run->options.withdraw_most != NODE_CONTROL_MISSING_PERCENT) /* older nodes have that */
		catalog_map_count(&request, "withdraw_percent", run->options.withdraw_most);
	if (run->options.erases_older) /* older nodes refuse the parameter */
		catalog_map_bool(&request, "erase_older", true);
	if (getenv(TOOLS_PUBLISH_SAVED_VARIABLE) != NULL) /* the harvester sets it */
		catalog_map_value(&request, "publication",
				  catalog_map_of("by", catalog_value_new_string("harvest")));
	catalog_map_optional(&request, "absent_terms", tools_call_option(run->call, "absent-terms"));
	catalog_map_bool(&request, "yes", run->options.yes);
	catalog_map_bool(&request, "dry", run->is_dry);
	if (run->named != NULL)
		catalog_map_value(&request, "source", catalog_value_clone(run->named->changes));
	else if (run->options.prefix[0] != '\0')
		catalog_map_optional(&request, "prefix", run->options.prefix);
	status = tools_signing_ask(run->call, run->client, request, &answer);
	if (status == 0)
		(void)snprintf(ret_member, CATALOG_MEMBER_NAME_BYTES_MAX + 1, "%s",
			       catalog_value_text(catalog_value_get(answer, "member")));
	run->node_asks = catalog_value_get_bool(answer, "asks");
	catalog_value_free(answer);
	return status;
}

/* The node failed or went away: say how much of what was read it has acknowledged as kept.  Returns
 * the exit status. */
static int explain_node(struct tools_publish_run *run)
{
	char kept[TOOLS_OUTPUT_TEXT_BYTES], read[TOOLS_OUTPUT_TEXT_BYTES];
	struct node_error error;

	if (node_error_is(&run->error, NODE_ERROR_NEEDS_YES))
		(void)node_error_advise(&run->error, run->error_code, "%s %s",
					tools_publish_doubt_confirmation(), run->error.subject);
	if (!is_cut_short(run) || run->is_dry)
		return tools_call_fail_code(run->call, run->error_code, &run->error);
	tools_output_count(node_client_counts(run->client)->kept, kept);
	tools_output_count(run->tally.read, read);
	(void)node_error_set(&error, run->error_code,
			     "%.300s; of %s listings read, %s are confirmed as published and "
			     "signed%s; repeat the command to publish the rest",
			     run->error.text, read, kept,
			     run->options.withdraws ? ", and nothing was withdrawn" : "");
	return tools_call_fail_code(run->call, run->error_code, &error);
}

/* Say how a run that did not come to its end went.  Returns the exit status. */
static int explain(struct tools_publish_run *run, bool was_ended)
{
	const char *kept = run->is_dry || run->tally.read == 0 ? "nothing was changed"
			   : !was_ended ? "the completed batches were published; repeat the "
					  "command to publish the rest"
			   : run->options.withdraws
				   ? "the records read so far were published and signed, and "
				     "nothing was withdrawn; repeat the command to publish the rest"
				   : "the records read so far were published and signed; repeat "
				     "the command to publish the rest";

	switch (run->ending) {
	case ENDING_WHOLE: return TOOLS_EXIT_OK;
	case ENDING_BAD_RECORD:
		return tools_call_fail(run->call, TOOLS_EXIT_REJECTED,
				       "a record was rejected and --strict is set, so nothing was "
				       "published; correct the record, or omit --strict");
	case ENDING_INTERRUPTED:
		return tools_call_fail(run->call, TOOLS_EXIT_INTERRUPTED, "interrupted: %s", kept);
	case ENDING_BAD_FILE: {
		struct node_error error;

		(void)node_error_set(&error, run->error_code, "%.400s; %s", run->error.text, kept);
		return tools_call_fail_code(run->call, run->error_code, &error);
	}
	case ENDING_NODE: return explain_node(run);
	}
	return TOOLS_EXIT_FAILED;
}

/* End the run as its reading ended, or give it up; why is as tools_publish_doubt_find() has it.
 * Returns 0, or the node's error. */
static int end(struct tools_publish_run *run, const char *why, struct catalog_value **ret_answer)
{
	bool keeps = run->options.withdraws &&
		     (run->ending != ENDING_WHOLE || why[0] != '\0' || run->is_rehearsal);
	struct catalog_value *request = tools_call_request(
		run->ending == ENDING_BAD_RECORD ? "publish-abort" : "publish-end");
	bool refuses = strcmp(run->options.missing, "refuse") == 0;
	const char *purpose;
	int r;

	if (keeps && run->ending != ENDING_BAD_RECORD)
		catalog_map_bool(&request, "keep_missing", true);
	else if (run->ending != ENDING_BAD_RECORD && (run->node_asks || refuses))
		catalog_map_text(&request, "missing", refuses ? "refuse" : "ask");
	r = node_client_call(run->client, request, ret_answer, &run->error);
	if (r != 0 || catalog_value_get(*ret_answer, "refusal") == NULL)
		return r;
	catalog_value_free(catalog_value_take(*ret_answer, "missing_ids")); /* none was withdrawn */
	purpose = catalog_value_get_text(*ret_answer, "purpose");
	r = node_error_set(&run->error, -EPERM, "%s",
			   catalog_value_get_text(*ret_answer, "refusal"));
	r = node_error_advise(&run->error, r, "add --yes %s", purpose);
	return node_error_classify(&run->error, r, NODE_ERROR_NEEDS_YES, purpose);
}

/* Take down which listings no file has: the first of them, as the node tells them. */
static void note_missing(struct tools_publish_run *run, const struct catalog_value *answer)
{
	const struct catalog_value *ids = catalog_value_get(answer, "missing_ids");
	bool is_withdrawn = catalog_value_get_count(answer, "missing") == 0;

	for (size_t i = 0; i < catalog_value_count(ids); i++)
		tools_publish_tally_missing(&run->tally,
					    catalog_value_text(catalog_value_at(ids, i, NULL)),
					    is_withdrawn);
}

/* Read the files in a run of the node's, and end it as its reading ended: *ret_ended is whether it
 * was ended and not given up, and ret_why the doubt that kept what is missing.  *ret_report is the
 * caller's.  Returns 0, or an exit status if the run could not begin. */
static int publish(struct tools_publish_run *run, struct catalog_reader_options *options,
		   struct catalog_value **ret_report, bool *ret_ended,
		   char ret_why[NODE_ERROR_BYTES])
{
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "";
	struct catalog_value *answer = NULL;
	struct tools_publish_tally judged;
	bool is_answered = run->options.yes || run->options.missing[0] != '\0';
	uint64_t missing;
	int r = 0, status;

	status = begin(run, member);
	if (status != 0)
		return status;
	tools_publish_read_all(run, options);
	tools_publish_doubt_note(&run->tally, &run->extent);
	judged = run->tally;
	if (tools_publish_confirm_lifts_doubt(run))
		judged.doubt = NULL;
	tools_publish_doubt_find(&judged, &run->extent, is_answered, ret_why);
	if (ret_why[0] == '\0' && run->is_unconfirmed)
		(void)snprintf(
			ret_why, NODE_ERROR_BYTES,
			"their removal from the source was not confirmed; repeat the command");
	if (run->ending == ENDING_WHOLE && run->tally.broken == NULL)
		r = hide_all(run);
	tools_publish_tally_note_staying(&run->tally);
	if (run->named == NULL && run->tally.has_own_table && !run->is_rehearsal && !run->call->json)
		tools_terminal_say(&run->call->err,
				   "Warning: without --source NAME, all columns of a table become public, "
				   "including names of people, and nothing is asked about access.");
	if (r == 0 && run->ending != ENDING_NODE)
		r = end(run, ret_why, &answer);
	note_missing(run, answer);
	if (run->is_rehearsal && answer != NULL)
		run->missing_ids = catalog_value_take(answer, "missing_ids");
	if (r != 0) {
		run->ending = ENDING_NODE;
		run->error_code = r;
	}
	*ret_ended = r == 0 && run->ending != ENDING_NODE && run->ending != ENDING_BAD_RECORD;
	*ret_report = tools_publish_report_make(&(struct tools_publish_report){
		.member = member,
		.is_dry = run->is_dry,
		.erases_older = run->options.erases_older,
		.is_complete = *ret_ended && run->ending == ENDING_WHOLE && run->extent.is_whole &&
			       run->tally.broken == NULL && run->tally.doubt == NULL,
		.is_cut_short = is_cut_short(run),
		.tally = &run->tally,
		.counts = node_client_counts(run->client),
		.answer = *ret_ended ? answer : NULL});
	catalog_map_optional(ret_report, "warning",
			     catalog_value_text(catalog_value_get(answer, "warning")));
	tools_publish_named_report(run, answer, ret_report);
	/* No answer withdraws a listing after an input that is incomplete. */
	missing = run->is_unconfirmed || tools_publish_doubt_kind(&judged, &run->extent, true)[0] != '\0' || !*ret_ended
			  ? 0 : catalog_value_get_count(answer, "missing");
	tools_publish_report_add_questions(ret_report, catalog_value_get(answer, "questions"),
					   missing + catalog_value_get_count(answer, "refused"));
	catalog_value_free(answer);
	return 0;
}

static int show(const struct tools_publish_run *run, const struct catalog_value *report)
{
	if (run->call->json)
		return tools_call_print_json(run->call, report);
	if (report == NULL)
		return tools_call_fail(run->call, TOOLS_EXIT_FAILED, "out of memory");
	tools_publish_report_show(&run->call->out, report);
	tools_via_show(&run->call->out, report);
	return 0;
}

/* Make what a run gathers in, and end it.  Returns 0, or why not, with run->error. */
static int open_run(struct tools_publish_run *run)
{
	int r = 0;

	if (run->options.report != NULL)
		r = tools_publish_findings_sheet(run->options.report, &run->sheet, &run->error);
	if (r != 0)
		return r;
	run->error = (struct node_error){.text = "out of memory"};
	r = tools_publish_tally_init(&run->tally, run->options.rejections_max, run->sheet);
	if (r == 0)
		r = catalog_reader_queue_new(NULL, &run->hidden);
	if (r == 0)
		r = node_reader_read_begin(run->sources->reader, &run->error);
	run->bytes_before = run->bytes_total = 0;
	run->ending = ENDING_WHOLE;
	return r;
}

/* Returns 0 or an exit status. */
static int close_run(struct tools_publish_run *run)
{
	struct node_error error;
	int r = tools_sheet_close(run->sheet, run->ending != ENDING_NODE, &error);

	run->sheet = NULL;
	tools_publish_tally_close(&run->tally);
	catalog_reader_queue_free(run->hidden);
	run->hidden = NULL;
	return r == 0 ? 0 : tools_call_fail_code(run->call, r, &error);
}

/* Say what is not right after a run whose report was shown.  Returns the exit status. */
static int conclude(struct tools_publish_run *run, bool was_ended, uint64_t missing, const char *why)
{
	int status = explain(run, was_ended);

	if (status != 0)
		return status;
	if (run->tally.broken != NULL)
		return tools_call_fail(run->call, TOOLS_EXIT_FAILED,
				       "%.400s; the harvest is partial%s%.100s, and nothing was "
				       "withdrawn; repeat the command to resume it",
				       run->tally.broken, run->tally.doubt != NULL ? ": " : "",
				       run->tally.doubt != NULL ? run->tally.doubt : "");
	if (missing > 0)
		return explain_missing(run, missing, why);
	if (run->tally.doubt != NULL)
		return tools_call_fail(
			run->call, run->options.withdraws ? TOOLS_EXIT_REFUSED : TOOLS_EXIT_FAILED,
			"the harvest is partial: %.400s; repeat the command, and if the result is "
			"the same, use another API or an export of the portal",
			run->tally.doubt);
	if (tools_publish_tally_all_rejected(&run->tally))
		return tools_call_fail(run->call, TOOLS_EXIT_REJECTED,
				       "all records were rejected, so nothing was published; see "
				       "the report for the reasons");
	return run->named != NULL ? tools_publish_named_conclude(run) : 0;
}

/* One run from begin to report.  Returns an exit status. */
static int run_once(struct tools_publish_run *run, struct catalog_reader_options *options, bool shows)
{
	struct catalog_value *report = NULL;
	char why[NODE_ERROR_BYTES];
	uint64_t missing;
	bool ended = false;
	int status, closed, witnessed = 0, unsent = 0;

	status = open_run(run);
	if (status != 0) {
		(void)close_run(run);
		return tools_call_fail_code(run->call, status, &run->error);
	}
	run->error.text[0] = '\0';
	status = publish(run, options, &report, &ended, why);
	if (status == 0 && ended && run->options.witnesses > 0 && !run->is_dry)
		witnessed = tools_publish_witness_find(run->call, run->client,
						       run->options.witnesses, &report);
	if (status == 0 && ended && !run->is_dry)
		report = tools_publish_page_add(run->client, report);
	if (status == 0 && (unsent = tools_via_send(run->via, &report)) != 0) {
		catalog_map_bool(&report, "complete", false);
		catalog_value_free(catalog_value_take(report, "live")); /* they are not public */
	}
	if (status == 0 && run->named != NULL && !run->is_dry && !is_cut_short(run))
		tools_publish_named_save(run, report);
	missing = catalog_value_get_count(report, "missing");
	/* A file that could not even be begun needs no table of noughts. */
	if (status == 0 && (shows || run->ending == ENDING_BAD_RECORD) &&
	    (run->call->json || run->tally.read > 0 || run->ending == ENDING_WHOLE))
		status = show(run, report);
	if (status == 0 && unsent != 0) {
		status = tools_via_fail(run->via, unsent);
		run->ending = ENDING_INTERRUPTED; /* keep the pages for the next attempt */
	}
	if (status == 0)
		status = conclude(run, ended, missing, why);
	if (status == 0)
		status = witnessed;
	catalog_value_free(run->questions);
	run->questions = report != NULL ? catalog_value_take(report, "questions") : NULL;
	catalog_value_free(report);
	closed = close_run(run);
	return status == 0 ? closed : status;
}

/* Find the missing listings in a dry run, and confirm at the paged sources that they are gone.
 * Problems of the sources are left for the real run to report.  Returns 0 or an exit status. */
static int confirm_missing(struct tools_publish_run *run, struct tools_publish_sources *sources,
			   struct catalog_reader_options *options)
{
	struct tools_publish_run dry = *run;
	struct catalog_value *report = NULL;
	char why[NODE_ERROR_BYTES] = "";
	bool ended = false;
	int status;

	dry.is_dry = dry.is_rehearsal = true;
	dry.options.report = NULL;
	status = open_run(&dry);
	status = status == 0 ? publish(&dry, options, &report, &ended, why)
			     : tools_call_fail_code(run->call, status, &dry.error);
	(void)close_run(&dry); /* it has no report file that could fail */
	run->is_unconfirmed = !ended || dry.ending != ENDING_WHOLE || why[0] != '\0';
	if (status == 0 && !run->is_unconfirmed && catalog_value_count(dry.missing_ids) > 0)
		status = tools_publish_confirm_missing(run, sources,
						       catalog_value_get_text(report, "member"),
						       dry.missing_ids);
	catalog_value_free(dry.missing_ids);
	catalog_value_free(report);
	return status;
}

/* Run once, or, with --strict, twice.  Returns an exit status. */
static int run_all(struct tools_publish_run *run, struct catalog_reader_options *options, bool is_dry)
{
	int status = 0;

	if (run->options.is_strict) {
		run->is_dry = true;
		status = run_once(run, options, is_dry);
	}
	if (status == 0 && !(run->options.is_strict && is_dry)) {
		run->is_dry = is_dry;
		status = run_once(run, options, true);
	}
	return status;
}

/* Whether what was fetched has served: after a run that broke off the next goes on with it.  One
 * that the node refused, because too much was missing, say, asks the portal anew. */
static bool has_served(const struct tools_publish_run *run)
{
	return run->client != NULL && run->ending != ENDING_INTERRUPTED &&
	       (run->ending != ENDING_NODE || run->error_code == -EPERM);
}

int tools_command_publish_run(const struct tools_call *call)
{
	bool is_dry = tools_call_option(call, "dry-run") != NULL;
	struct catalog_reader_options options = {.format = CATALOG_READER_AUTO};
	struct tools_publish_sources sources = {0};
	struct tools_columns columns = {0};
	struct tools_publish_input input = {0};
	struct tools_publish_named named = {0};
	struct tools_publish_run run = {.call = call, .sources = &sources, .input = &input};
	const struct node_reader_options limits = {.is_interrupted = tools_interrupt_came};
	struct node_reader *reader = NULL;
	int status;

	status = tools_publish_options_read(call, &run.options, &options);
	if (status == 0 && node_reader_new(&limits, &reader) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (status != 0)
		return status;
	node_reader_prepare(reader);
	status = tools_columns_open(call, reader, &columns);
	options.maps = columns.all.maps;
	options.map_count = columns.all.count;
	tools_interrupt_catch();
	if (status == 0)
		status = tools_publish_sources_open(call, reader, options.mapping, &sources);
	if (status == 0 && (status = tools_via_open(call, &run.via, &run.client)) != 0)
		run.ending = ENDING_INTERRUPTED;
	if (status == 0 && run.via == NULL)
		status = tools_call_open_to_publish(call, &run.client);
	if (status == 0 && run.options.source != NULL && !is_dry)
		status = tools_source_answers_move(call, run.client, run.options.source);
	if (status == 0 && run.options.source != NULL) {
		run.named = &named;
		status = tools_publish_layout_decide(&run, &options);
		if (status == 0)
			status = tools_publish_named_use_mapping(&run, &options);
	} else if (status == 0) {
		status = tools_survey_check_plain(&run, &options, columns.kept_count);
	}
	if (status == 0)
		status = tools_publish_read_check(&run, &options);
	if (status != 0)
		goto out;
	if (run.options.withdraws && tools_publish_confirm_is_needed(&sources))
		status = confirm_missing(&run, &sources, &options);
	if (status == 0)
		status = run_all(&run, &options, is_dry);
	else /* keep the pages for the next attempt */
		run.ending = ENDING_INTERRUPTED;
	if (status == 0 && !is_dry && !named.has_layout)
		tools_columns_keep(call, &columns);
out:
	if (input.file != NULL)
		(void)fclose(input.file); /* it is discarded */
	tools_publish_sources_close(&sources, has_served(&run));
	tools_columns_close(&columns);
	tools_publish_named_close(&named);
	tools_via_free(run.via);
	node_client_close(run.client);
	node_reader_free(reader);
	if (tools_call_option(call, "ask") != NULL && (status == 0 || status == TOOLS_EXIT_REFUSED))
		status = tools_source_answers_ask(call, run.questions, tools_command_publish_run, status);
	catalog_value_free(run.questions);
	return status;
}
