/* tools/command/publish/publish.c - a run of publishing: files are read record by record, listings go to
 * the node as they come, and a report says what became of each.
 *
 * --strict rehearses first: the same run, dry, so that the node's own judgement is in it, and the
 * real run begins only when no record was bad.  Not one run that is undone: what is in the log and
 * signed stays there.
 */
#include "tools/command/publish/publish.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <sys/stat.h>

#include "catalog/id.h"
#include "catalog/publish/prefix.h"
#include "catalog/reader/reader.h"
#include "catalog/reader/files.h"
#include "catalog/reader/spool/queue.h"
#include "catalog/value_get.h"
#include "node/home/keyfile.h"
#include "node/answer/control.h"
#include "tools/command/publish/columns.h"
#include "tools/command/interrupt.h"
#include "tools/command/nearby.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/command/publish/publish_doubt.h"
#include "tools/command/publish/publish_options.h"
#include "tools/command/publish/publish_page.h"
#include "tools/command/publish/publish_report.h"
#include "tools/command/publish/publish_sources.h"
#include "tools/command/publish/publish_tally.h"
#include "tools/command/publish/publish_witness.h"
#include "tools/command/signing.h"

#define HIDE_AT_ONCE 1000 /* ids */
#define STAYS        CATALOG_READER_HIDDEN_COUNT

/* How reading the files ended. */
enum ending {
	ENDING_WHOLE,
	ENDING_BAD_RECORD, /* --strict */
	ENDING_BAD_FILE,
	ENDING_INTERRUPTED,
	ENDING_NODE, /* the node failed: the run is over */
};

struct run {
	const struct tools_call *call;
	struct node_client *client;
	struct tools_publish_options options;
	bool is_dry;
	const struct tools_publish_sources *sources;
	const struct tools_publish_source *source; /* being read */
	struct tools_sheet *sheet;                 /* of --report; NULL: none */
	struct tools_publish_tally tally;
	struct catalog_reader_files *files;
	/* Ids of what is not public, with the reason; above STAYS, of what may be all the same. */
	struct catalog_reader_queue *hidden;
	enum ending ending;
	struct node_error error; /* of the node, or of a file */
	int error_code;
	struct tools_progress progress;
	uint64_t bytes_before, bytes_total; /* of the files: read before this one; in all */
};

/* --- reading ------------------------------------------------------------------------------- */

/* A node_client_rejected: the node did not like what the reader took. */
static void on_rejected(void *arg, const char *id, const char *path, const char *found,
			const char *expected)
{
	struct run *run = arg;

	tools_publish_tally_refused(&run->tally, id, path, found, expected);
	if (run->options.is_strict)
		run->ending = ENDING_BAD_RECORD;
}

/* An id of the source as this member's log has it. */
static const char *with_prefix(const struct run *run, const char *id,
			       char room[CATALOG_ID_BYTES_MAX + 1])
{
	char text[CATALOG_PREFIX_BYTES_MAX + CATALOG_ID_BYTES_MAX + 1];
	int r;

	if (run->options.prefix[0] == '\0')
		return id;
	(void)snprintf(text, sizeof text, "%s%s", run->options.prefix, id); /* both fit */
	r = catalog_id_make(text, room);
	assert(r == 0); /* it is not empty */
	return room;
}

/* Tell the node of a record, if there is something to tell.  Returns 0, or as node_client_put(). */
static int pass_on(struct run *run, const struct catalog_reader_record *record)
{
	char room[CATALOG_ID_BYTES_MAX + 1];
	const char *id = record->id == NULL ? NULL : with_prefix(run, record->id, room);
	int r = 0;

	if (record->listing != NULL)
		return node_client_put(run->client, id, record->encoded, &run->error);
	if (id == NULL)
		return 0;
	/* What may be public is neither published nor withdrawn. */
	if (record->hidden == CATALOG_READER_SHOWN || record->is_doubtful)
		r = node_client_reject(run->client, id, &run->error);
	if (record->hidden == CATALOG_READER_SHOWN || r != 0)
		return r;
	return catalog_reader_queue_add(run->hidden,
					record->hidden + (record->is_doubtful ? STAYS : 0U),
					record->id) == 0
		       ? 0
		       : node_error_set(&run->error, -EIO,
					"cannot keep in mind which records are not public: is the "
					"disk of the temporary files full?");
}

/* A catalog_reader_each. */
static int each(void *arg, const struct catalog_reader_record *record)
{
	struct run *run = arg;
	int r;

	if (tools_interrupt_came()) {
		run->ending = ENDING_INTERRUPTED;
		return -EINTR;
	}
	tools_publish_tally_add(&run->tally, record);
	if (run->options.is_strict && record->problem != NULL) {
		run->ending = ENDING_BAD_RECORD;
		return -ECANCELED;
	}
	r = pass_on(run, record);
	if (r != 0) {
		run->ending = ENDING_NODE;
		run->error_code = r;
		return r;
	}
	return run->ending == ENDING_BAD_RECORD ? -ECANCELED : 0;
}

/* A catalog_reader_noted. */
static void on_noted(void *arg, const struct catalog_reader_note *note)
{
	struct run *run = arg;

	tools_publish_tally_noted(&run->tally, run->source->given, note);
}

/* A catalog_reader_progress. */
static void on_progress(void *arg, uint64_t done_bytes, uint64_t total_bytes)
{
	struct run *run = arg;
	char count[TOOLS_OUTPUT_TEXT_BYTES], words[TOOLS_OUTPUT_TEXT_BYTES + 40];

	(void)total_bytes; /* of this file: known already */
	tools_output_count(run->tally.read, count);
	(void)snprintf(words, sizeof words, "%s listings %s", count,
		       run->is_dry ? "checked" : "published");
	tools_progress_update(&run->progress, run->bytes_before + done_bytes, run->bytes_total,
			      words, tools_progress_now_ms());
}

/* How many records so far were what they should be. */
static uint64_t understood(const struct tools_publish_tally *tally)
{
	return tally->good + tally->taken + tools_publish_tally_left_out(tally);
}

/* Say why the run ends at the file that is being read. */
static void explain_file(struct run *run, int r, const char *why)
{
	const struct tools_publish_source *source = run->source;
	char nearby[TOOLS_NEARBY_BYTES];

	run->ending = ENDING_BAD_FILE;
	run->error_code = r;
	if (r == -ENOENT && access(source->path, F_OK) != 0)
		why = tools_nearby_words(source->path, nearby);
	else if (why[0] == '\0')
		why = node_error_words(r);
	if (source->format != NULL)
		(void)node_error_set(&run->error, r, "%s, which is %s: %s", source->name,
				     source->format, why);
	else if (strncmp(why, source->path, strlen(source->path)) == 0)
		(void)node_error_set(&run->error, r, "%s", why);
	else
		(void)node_error_set(&run->error, r, "%s: %s", source->name, why);
}

static void read_file(struct run *run, const struct catalog_reader_options *common)
{
	const struct tools_publish_source *source = run->source;
	struct catalog_reader_options options = *common;
	struct catalog_reader_error error = {""};
	uint64_t before = run->tally.read, good = understood(&run->tally);
	struct stat status;
	int r;

	run->tally.file = options.name = source->name;
	if (source->format != NULL && options.base_url == NULL)
		options.base_url = source->name;
	r = catalog_reader_read(source->path, &options, each, run, &error);
	if (stat(source->path, &status) == 0)
		run->bytes_before += (uint64_t)status.st_size;
	if (r == 0 && run->tally.read == before)
		run->tally.empty_file = source->name;
	else if (r == 0 && understood(&run->tally) == good)
		run->tally.bad_file = source->name;
	if (r != 0 && run->ending == ENDING_WHOLE)
		explain_file(run, r, error.text);
}

static void read_files(struct run *run, struct catalog_reader_options *options)
{
	const struct tools_publish_sources *sources = run->sources;
	struct stat status;

	for (size_t i = 0; i < sources->count; i++)
		if (stat(sources->list[i].path, &status) == 0)
			run->bytes_total += (uint64_t)status.st_size;
	options->progress = run->call->json ? NULL : on_progress;
	options->progress_arg = run;
	options->noted = on_noted;
	options->noted_arg = run;
	options->files = run->files;
	tools_publish_sources_note(sources, &run->tally);
	tools_progress_init(&run->progress, &run->call->err, tools_progress_now_ms());
	for (size_t i = 0; i < sources->count && run->ending == ENDING_WHOLE; i++) {
		run->source = &sources->list[i];
		read_file(run, options);
	}
	tools_progress_clear(&run->progress);
}

/* --- what is not public any more ------------------------------------------------------------ */

/* Tell the node of ids that the source hides for this reason, a number as in run->hidden; takes
 * ids. */
static int hide(struct run *run, uint64_t reason, struct catalog_value *ids)
{
	const char *name = catalog_reader_hidden_name((enum catalog_reader_hidden)(reason % STAYS));
	struct catalog_value *request = tools_call_request("publish-hide"), *answer = NULL;
	const struct catalog_value *listed;
	int r;

	request = tools_call_with_value(request, "ids", ids);
	request = tools_call_with(request, "reason", name);
	if (reason >= STAYS)
		request = tools_call_with_value(request, "keep", catalog_value_new_bool(true));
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
static int hide_all(struct run *run)
{
	struct catalog_value *ids[2 * STAYS] = {NULL};
	char room[CATALOG_ID_BYTES_MAX + 1];
	uint64_t reason;
	const char *id;
	int r = catalog_reader_queue_finish(run->hidden);

	while (r == 0 && (r = catalog_reader_queue_next(run->hidden, &reason, &id)) == 0) {
		assert(reason < sizeof ids / sizeof *ids);
		if (catalog_reader_files_has(run->files, id))
			continue;
		if (ids[reason] == NULL)
			ids[reason] = catalog_value_new_list();
		r = ids[reason] == NULL ? -ENOMEM
					: catalog_value_append(ids[reason],
							       catalog_value_new_string(
								       with_prefix(run, id, room)));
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
static int explain_missing(const struct run *run, uint64_t missing, const char *why)
{
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(missing, count);
	return tools_call_fail(
		run->call, TOOLS_EXIT_REFUSED,
		"%s listing%s missing from what was read, and none was withdrawn%s: %s", count,
		missing == 1 ? " is" : "s are",
		run->is_dry ? "" : " (what is new or changed is published)", why);
}

/* Whether the node ended the run before it was through; what it refuses at the end is kept. */
static bool is_cut_short(const struct run *run)
{
	return run->ending == ENDING_NODE && run->error_code != -EPERM;
}

/* --- a run --------------------------------------------------------------------------------- */

static int begin(struct run *run, char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1])
{
	struct catalog_value *request = tools_call_request("publish-begin"), *answer = NULL;
	int status;

	request = tools_call_with_value(request, "withdraw_missing",
					catalog_value_new_bool(run->options.withdraws));
	if (run->options.withdraw_most != NODE_CONTROL_MISSING_PERCENT) /* older nodes have that */
		request = tools_call_with_count(request, "withdraw_percent",
						run->options.withdraw_most);
	request = tools_call_with_value(request, "yes", catalog_value_new_bool(run->options.yes));
	request = tools_call_with_value(request, "dry", catalog_value_new_bool(run->is_dry));
	if (run->options.prefix[0] != '\0')
		request = tools_call_with(request, "prefix", run->options.prefix);
	status = tools_signing_ask(run->call, run->client, request, &answer);
	if (status == 0)
		(void)snprintf(ret_member, CATALOG_MEMBER_NAME_BYTES_MAX + 1, "%s",
			       catalog_value_text(catalog_value_get(answer, "member")));
	catalog_value_free(answer);
	return status;
}

/* The node failed or went away: say how much of what was read it has acknowledged as kept.  Returns
 * the exit status. */
static int explain_node(struct run *run)
{
	char kept[TOOLS_OUTPUT_TEXT_BYTES], read[TOOLS_OUTPUT_TEXT_BYTES];
	struct node_error error;

	if (!is_cut_short(run) || run->is_dry)
		return tools_call_fail_code(run->call, run->error_code, &run->error);
	tools_output_count(node_client_counts(run->client)->kept, kept);
	tools_output_count(run->tally.read, read);
	(void)node_error_set(&error, run->error_code,
			     "%.300s.  Of %s listings read, %s are acknowledged as published and "
			     "signed%s; publishing again adds only the rest",
			     run->error.text, read, kept,
			     run->options.withdraws ? ", and nothing was withdrawn" : "");
	return tools_call_fail_code(run->call, run->error_code, &error);
}

/* Say how a run that did not come to its end went.  Returns the exit status. */
static int explain(struct run *run, bool was_ended)
{
	const char *kept =
		run->is_dry || run->tally.read == 0 ? "nothing was changed"
		: !was_ended ? "of what was read before, complete batches are published; "
			       "publish again to complete it"
		: run->options.withdraws ? "what was read before is published and signed, and "
					   "nothing was withdrawn; publish again to complete it"
					 : "what was read before is published and signed; publish "
					   "again to complete it";

	switch (run->ending) {
	case ENDING_WHOLE: return TOOLS_EXIT_OK;
	case ENDING_BAD_RECORD:
		return tools_call_fail(run->call, TOOLS_EXIT_REJECTED,
				       "a record is not good, and --strict was given: "
				       "nothing was published.  Mend it, or leave --strict out");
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
static int end(struct run *run, const char *why, struct catalog_value **ret_answer)
{
	bool keeps = run->options.withdraws && (run->ending != ENDING_WHOLE || why[0] != '\0');
	struct catalog_value *request = tools_call_request(
		run->ending == ENDING_BAD_RECORD ? "publish-abort" : "publish-end");

	if (keeps && run->ending != ENDING_BAD_RECORD)
		request = tools_call_with_value(request, "keep_missing",
						catalog_value_new_bool(true));
	return node_client_call(run->client, request, ret_answer, &run->error);
}

/* Take down which listings no file has: the first of them, as the node tells them. */
static void note_missing(struct run *run, const struct catalog_value *answer)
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
static int publish(struct run *run, struct catalog_reader_options *options,
		   struct catalog_value **ret_report, bool *ret_ended,
		   char ret_why[NODE_ERROR_BYTES])
{
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1] = "";
	struct catalog_value *answer = NULL;
	int r = 0, status;

	status = begin(run, member);
	if (status != 0)
		return status;
	read_files(run, options);
	tools_publish_doubt_find(&run->tally, run->files, run->options.yes, ret_why);
	if (run->ending == ENDING_WHOLE && run->tally.broken == NULL)
		r = hide_all(run);
	tools_publish_tally_note_staying(&run->tally);
	if (r == 0 && run->ending != ENDING_NODE)
		r = end(run, ret_why, &answer);
	note_missing(run, answer);
	if (r != 0) {
		run->ending = ENDING_NODE;
		run->error_code = r;
	}
	*ret_ended = r == 0 && run->ending != ENDING_NODE && run->ending != ENDING_BAD_RECORD;
	*ret_report = tools_publish_report_make(&(struct tools_publish_report){
		.member = member,
		.is_dry = run->is_dry,
		.is_complete = *ret_ended && run->ending == ENDING_WHOLE,
		.is_cut_short = is_cut_short(run),
		.tally = &run->tally,
		.counts = node_client_counts(run->client),
		.answer = *ret_ended ? answer : NULL});
	catalog_value_free(answer);
	return 0;
}

static int show(const struct run *run, const struct catalog_value *report)
{
	if (run->call->json)
		return tools_call_print_json(run->call, report);
	if (report == NULL)
		return tools_call_fail(run->call, TOOLS_EXIT_FAILED, "out of memory");
	tools_publish_report_show(&run->call->out, report);
	return 0;
}

/* Make what a run gathers in, and end it.  Returns 0, or why not, with run->error. */
static int open_run(struct run *run)
{
	int r = 0;

	if (run->options.report != NULL)
		r = tools_publish_finds_sheet(run->options.report, &run->sheet, &run->error);
	if (r != 0)
		return r;
	run->error = (struct node_error){"out of memory"};
	r = tools_publish_tally_init(&run->tally, run->options.rejections_max, run->sheet);
	if (r == 0)
		r = catalog_reader_files_new(&run->files);
	if (r == 0)
		r = catalog_reader_queue_new(NULL, &run->hidden);
	run->bytes_before = run->bytes_total = 0;
	run->ending = ENDING_WHOLE;
	return r;
}

/* Returns 0 or an exit status. */
static int close_run(struct run *run)
{
	struct node_error error;
	int r = tools_sheet_close(run->sheet, run->ending != ENDING_NODE, &error);

	run->sheet = NULL;
	tools_publish_tally_close(&run->tally);
	catalog_reader_files_free(run->files);
	catalog_reader_queue_free(run->hidden);
	run->files = NULL;
	run->hidden = NULL;
	return r == 0 ? 0 : tools_call_fail_code(run->call, r, &error);
}

/* Say what is not right after a run whose report was shown.  Returns the exit status. */
static int conclude(struct run *run, bool was_ended, uint64_t missing, const char *why)
{
	int status = explain(run, was_ended);

	if (status != 0)
		return status;
	if (run->tally.broken != NULL)
		return tools_call_fail(
			run->call, TOOLS_EXIT_FAILED,
			"%.400s.  What came before that is read, and nothing is "
				       "withdrawn; the same command goes on from there",
			run->tally.broken);
	if (missing > 0)
		return explain_missing(run, missing, why);
	if (tools_publish_tally_all_rejected(&run->tally))
		return tools_call_fail(
			run->call, TOOLS_EXIT_REJECTED,
			"every record was rejected, so nothing of this is published: "
			"the report says why");
	return 0;
}

/* One run from begin to report.  Returns an exit status. */
static int run_once(struct run *run, struct catalog_reader_options *options, bool shows)
{
	struct catalog_value *report = NULL;
	char why[NODE_ERROR_BYTES];
	uint64_t missing;
	bool ended = false;
	int status, closed, witnessed = 0;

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
	missing = catalog_value_get_count(report, "missing");
	/* A file that could not even be begun needs no table of noughts. */
	if (status == 0 && (shows || run->ending == ENDING_BAD_RECORD) &&
	    (run->call->json || run->tally.read > 0 || run->ending == ENDING_WHOLE))
		status = show(run, report);
	if (status == 0)
		status = conclude(run, ended, missing, why);
	if (status == 0)
		status = witnessed;
	catalog_value_free(report);
	closed = close_run(run);
	return status == 0 ? closed : status;
}

/* Run once, or, with --strict, twice.  Returns an exit status. */
static int run_all(struct run *run, struct catalog_reader_options *options, bool is_dry)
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
static bool has_served(const struct run *run)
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
	struct run run = {.call = call, .sources = &sources};
	int status;

	status = tools_publish_options_read(call, &run.options, &options);
	if (status == 0)
		status = tools_columns_open(call, &columns);
	options.maps = columns.maps;
	options.map_count = columns.count;
	tools_interrupt_catch();
	if (status == 0)
		status = tools_publish_sources_open(call, &sources);
	if (status == 0)
		status = tools_call_open_to_sign(call, &run.client);
	if (status != 0)
		goto out;
	node_client_on_rejected(run.client, on_rejected, &run);
	status = run_all(&run, &options, is_dry);
	if (status == 0 && !is_dry)
		tools_columns_keep(call, &columns);
out:
	tools_publish_sources_close(&sources, has_served(&run));
	tools_columns_close(&columns);
	node_client_close(run.client);
	return status;
}
