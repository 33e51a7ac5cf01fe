#include "tools/scan/command.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "node/home/services.h"
#include "tools/command/call.h"
#include "tools/command/interrupt.h"
#include "tools/command/job.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/scan/directory.h"
#include "tools/scan/headers.h"
#include "tools/scan/hosted.h"
#include "tools/scan/memory.h"
#include "tools/scan/report.h"
#include "tools/web/web.h"
#include "tools/web/web_options.h"

/* --- one scan --------------------------------------------------------------------------------- */

/* One scan: downloads the files one at a time and publishes the results. */

struct scan_options {
	char dir[NODE_DATADIR_PATH_BYTES]; /* of the node, or of the hosted member */
	/* For a hosted member, the file that receives the results (hosted.h); else NULL. */
	const struct tools_spool_file *hosted;
	struct tools_web_limits limits;
	uint64_t file_bytes_max;
	bool is_dry, rechecks;
};

#define PUBLISH_EVERY_MS 60000
#define STATUS_EVERY_MS  2000

struct run {
	const struct tools_call *call;
	const struct scan_options *options;
	struct tools_scan_files files;
	struct tools_scan_batch batch;
	struct tools_scan_report report;
	struct tools_web *web;
	struct node_reader *reader;
	struct tools_progress progress;
	uint64_t published_ms, status_ms;
	bool has_warned, has_succeeded;
	struct node_error error; /* of a negative result */
};

/* --- local files and progress ---------------------------------------------------------------- */

static void warn_once(struct run *run, const struct node_error *error)
{
	if (run->has_warned)
		return;
	run->has_warned = true;
	tools_progress_clear(&run->progress);
	tools_terminal_print(&run->call->err, "fedcat: cannot save the state of the scan: %s\n",
			     error->text);
}

static void save_status(struct run *run, const char *outcome)
{
	struct node_error error;

	run->has_succeeded = strcmp(outcome, "complete") == 0 || strcmp(outcome, "stopped") == 0;
	run->status_ms = tools_progress_now_ms();
	if (!run->options->is_dry && run->call->word_count == 0 &&
	    tools_scan_report_save(&run->report, run->options->dir, outcome, &error) != 0)
		warn_once(run, &error);
}

/* Publish the results so far.  Returns 0 or an exit status. */
static int commit(struct run *run)
{
	struct node_error error;
	int status;

	tools_progress_clear(&run->progress);
	status = tools_scan_batch_publish(&run->batch);
	if (!run->options->is_dry &&
	    tools_scan_memory_save(&run->files, run->options->dir, &error) != 0)
		warn_once(run, &error);
	run->published_ms = tools_progress_now_ms();
	return status;
}

static void show_progress(void *arg, uint64_t bytes)
{
	struct run *run = arg;
	char size[TOOLS_OUTPUT_TEXT_BYTES], words[TOOLS_OUTPUT_TEXT_BYTES + 64];

	if (run->call->json || !run->call->err.moves)
		return;
	tools_output_bytes(bytes, size);
	(void)snprintf(words, sizeof words, "file %zu of %zu: %s", run->report.done + 1,
		       run->report.total, size); /* it fits */
	tools_progress_update(&run->progress, run->report.done, run->report.total, words,
			      tools_progress_now_ms());
}

/* --- one file -------------------------------------------------------------------------------- */

/* Returns as tools_scan_measure_file(). */
static int measure_file(struct run *run, struct tools_scan_file *file,
			struct tools_scan_measure *ret_measure)
{
	struct tools_scan_request request = {
		.web = run->web,
		.reader = run->reader,
		.header = file->header,
		.url = file->url,
		.known_sha256 = tools_scan_memory_digest(file, CATALOG_SCANNED_SHA256),
		.bytes_max = run->options->file_bytes_max,
		.is_table = file->is_table,
		.progress = show_progress,
		.arg = run};
	int r;

	if (!run->options->rechecks && tools_scan_memory_suffices(file, request.bytes_max)) {
		request.etag = catalog_value_text(catalog_value_get(file->memory, "etag"));
		request.modified = catalog_value_text(catalog_value_get(file->memory, "modified"));
	}
	for (size_t i = 0; i < file->use_count; i++) {
		request.classes |= file->uses[i].classes;
		if (file->uses[i].source.hex[0] == '\0')
			continue;
		request.source = &file->uses[i].source;
		request.algorithms |= 1u << request.source->algorithm;
	}
	r = tools_scan_measure_file(&request, ret_measure, &run->error);
	if (tools_scan_memory_update(file, r == 0 ? ret_measure : NULL, request.bytes_max,
				     (int64_t)time(NULL)) != 0)
		return -ENOMEM;
	if (r == 0 && ret_measure->state == TOOLS_SCAN_UNCHANGED &&
	    catalog_value_get(file->memory, "over") != NULL)
		tools_scan_measure_set_too_large(ret_measure, request.bytes_max);
	return r;
}

static enum tools_scan_state state_of(const struct tools_scan_file *file,
				      const struct tools_scan_use *use,
				      const struct tools_scan_measure *measure)
{
	if (measure->state >= TOOLS_SCAN_MISMATCH)
		return measure->state;
	if (tools_scan_memory_differs(file, &use->source))
		return TOOLS_SCAN_MISMATCH;
	if (!use->has_scan)
		return TOOLS_SCAN_NEW;
	return strcmp(use->sha256, tools_scan_memory_digest(file, CATALOG_SCANNED_SHA256)) == 0
		       ? TOOLS_SCAN_UNCHANGED
		       : TOOLS_SCAN_CHANGED;
}

/* Report and queue the result for one distribution.  Returns 0, -ENOMEM or an exit status. */
static int record(struct run *run, const struct tools_scan_file *file,
		  const struct tools_scan_use *use, enum tools_scan_state state,
		  const struct tools_scan_measure *measure)
{
	char what[sizeof measure->what + 100];

	if (state == TOOLS_SCAN_MISMATCH)
		(void)snprintf(what, sizeof what,
			       "the listing gives the %s %s, but the file has %s",
			       tools_scan_memory_algorithm(use->source.algorithm), use->source.hex,
			       tools_scan_memory_digest(file, use->source.algorithm)); /* it fits */
	if (tools_scan_report_add(&run->report, use, state,
				  state == TOOLS_SCAN_MISMATCH ? what : measure->what,
				  measure) != 0)
		return -ENOMEM;
	/* Earlier results that are known to be outdated are removed. */
	if (use->has_scan &&
	    (state == TOOLS_SCAN_MISMATCH || (state == TOOLS_SCAN_TOO_LARGE &&
					      (uint64_t)use->size <= run->options->file_bytes_max)))
		return tools_scan_batch_add(&run->batch, use->id, file, NULL);
	if (measure->state != TOOLS_SCAN_NEW || state == TOOLS_SCAN_MISMATCH ||
	    (state == TOOLS_SCAN_UNCHANGED && measure->has_profile_failed))
		return 0;
	return tools_scan_batch_add(&run->batch, use->id, file, measure);
}

/* Returns 0, an exit status, or as tools_scan_measure_file(). */
static int scan_file(struct run *run, struct tools_scan_file *file)
{
	enum tools_scan_state overall = TOOLS_SCAN_UNCHANGED;
	struct tools_scan_measure measure;
	int r;

	show_progress(run, 0);
	r = measure_file(run, file, &measure);
	for (size_t i = 0; r == 0 && i < file->use_count; i++) {
		enum tools_scan_state state = state_of(file, &file->uses[i], &measure);

		if (overall == TOOLS_SCAN_UNCHANGED || state >= TOOLS_SCAN_MISMATCH)
			overall = state;
		r = record(run, file, &file->uses[i], state, &measure);
	}
	if (r == 0) {
		run->report.counts[overall]++;
		run->report.done++;
		run->report.without_columns +=
			measure.state == TOOLS_SCAN_NEW && measure.what[0] != '\0';
	}
	catalog_value_free(measure.columns);
	catalog_value_free(measure.table);
	return r;
}

/* --- all files ------------------------------------------------------------------------------- */

/* Remove the results for URLs that another listing has restricted since.  Returns 0 or an exit
 * status. */
static int remove_restricted(struct run *run)
{
	int status = 0;

	for (size_t i = 0; i < run->files.count; i++) {
		const struct tools_scan_file *file = &run->files.list[i];

		for (size_t k = 0; status == 0 && k < file->restricted_count; k++)
			if (file->uses[k].is_selected && file->uses[k].has_scan)
				status = tools_scan_batch_add(&run->batch, file->uses[k].id, file,
							      NULL);
	}
	return status;
}

/* Files that an earlier scan did not reach come first.  The files of a listing stay together, so
 * that it is signed once. */
static int by_turn(const void *a, const void *b)
{
	const struct tools_scan_file *left = *(const struct tools_scan_file *const *)a;
	const struct tools_scan_file *right = *(const struct tools_scan_file *const *)b;
	uint64_t left_s = catalog_value_get_count(left->memory, "tried");
	uint64_t right_s = catalog_value_get_count(right->memory, "tried");
	int order = strcmp(left->uses->id, right->uses->id);

	if (left_s != right_s)
		return left_s < right_s ? -1 : 1;
	return order != 0 ? order : strcmp(left->url, right->url);
}

/* Returns as scan_file(). */
static int scan_files(struct run *run)
{
	const struct node_reader_options reader = {.is_interrupted = tools_interrupt_came};
	struct tools_scan_file **order = calloc(run->files.count + 1, sizeof(void *));
	size_t count = 0;
	int r = order == NULL ? -ENOMEM : tools_web_new(&run->options->limits, &run->web);

	if (r == 0)
		r = node_reader_new(&reader, &run->reader);
	for (size_t i = 0; r == 0 && i < run->files.count; i++)
		if (run->files.list[i].use_count > 0)
			order[count++] = &run->files.list[i];
	if (r == 0)
		qsort(order, count, sizeof(void *), by_turn);
	run->report.total = count;
	save_status(run, "running");
	run->published_ms = tools_progress_now_ms();
	if (r == 0)
		r = remove_restricted(run);
	for (size_t i = 0; r == 0 && i < count; i++) {
		r = tools_interrupt_came() ? -EINTR : scan_file(run, order[i]);
		if (r == 0 && tools_progress_now_ms() - run->published_ms >= PUBLISH_EVERY_MS)
			r = commit(run);
		if (r == 0 && tools_progress_now_ms() - run->status_ms >= STATUS_EVERY_MS)
			save_status(run, "running");
	}
	free(order);
	return r;
}

/* Explain the result of scan_files(), which is 0 or negative.  Returns an exit status. */
static int conclude(const struct run *run, int r)
{
	const struct tools_call *call = run->call;

	if (r == -EINTR)
		return tools_call_fail(call, TOOLS_EXIT_INTERRUPTED,
				       "interrupted; run the command again to scan the remaining "
				       "files");
	if (r == -ETIMEDOUT || r == -E2BIG)
		return tools_call_fail(call, TOOLS_EXIT_BUSY,
				       "the limit of %s was reached; increase it, or run the "
				       "command again to scan the remaining files",
				       r == -E2BIG ? "--max-mb" : "--max-seconds");
	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "%s",
				       r == -ENOMEM ? "out of memory" : run->error.text);
	if (run->report.counts[TOOLS_SCAN_MISMATCH] > 0)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "a file does not match the checksum in its listing; correct "
				       "the file or the source of the listing");
	return run->batch.rejected > 0 ? TOOLS_EXIT_FAILED : 0;
}

static int scan(struct run *run)
{
	int status = tools_scan_batch_connect(&run->batch), r = 0;

	if (status == 0)
		status = tools_scan_files_gather(&run->files, run->call, run->batch.client);
	tools_scan_batch_disconnect(&run->batch);
	if (status == 0) {
		tools_interrupt_catch();
		tools_scan_memory_load(&run->files, run->options->dir);
		tools_scan_headers_load(&run->files, run->options->dir);
		r = scan_files(run);
		status = commit(run);
	}
	if (status == 0 && r <= 0)
		status = tools_scan_batch_hand_over(&run->batch);
	if (r > 0)
		status = r;
	if (status != 0 || r == -ENOMEM || r == -ENOEXEC)
		save_status(run, "failed");
	else
		save_status(run, r == 0 && run->batch.drafted_bytes < TOOLS_SCAN_HOSTED_DRAFT_MAX
					 ? "complete"
					 : "stopped");
	if (status == 0)
		status = tools_scan_report_print(&run->report);
	return status != 0 ? status : conclude(run, r);
}

/* Scan the listings that the call names, or all, and print the result.  Returns an exit status. */
static int run_scan(const struct tools_call *call, const struct scan_options *options)
{
	struct run run = {.call = call,
			  .options = options,
			  .batch = {.call = call, .is_dry = options->is_dry}};
	int lock_fd = -1, job = TOOLS_JOB_NONE, r = 0, status;

	run.batch.hosted = options->hosted;
	run.report = (struct tools_scan_report){.files = &run.files, .batch = &run.batch};
	tools_progress_init(&run.progress, &call->err, tools_progress_now_ms());
	if (!options->is_dry)
		r = tools_scan_directory_lock(options->dir, &lock_fd, &run.error);
	/* Also if another scan runs: systemd would start this command until the request is gone. */
	if (!options->is_dry && call->word_count == 0)
		(void)tools_scan_directory_take_request(options->dir);
	if (r != 0)
		return tools_call_fail_code(call, r, &run.error);
	/* Only the full scans of the node's own member are watched. */
	if (!options->is_dry && call->word_count == 0 && options->hosted == NULL)
		job = tools_job_begin(options->dir, NODE_SERVICE_SCANNER);
	save_status(&run, "running");
	status = scan(&run);
	/* A node without a member has nothing to scan. */
	tools_job_end(job, run.has_succeeded || status == TOOLS_EXIT_REFUSED ? 0 : status,
		      &call->err);
	node_reader_free(run.reader);
	tools_web_free(run.web);
	tools_scan_report_close(&run.report);
	tools_scan_batch_close(&run.batch);
	tools_scan_files_close(&run.files);
	if (lock_fd >= 0)
		(void)close(lock_fd); /* nothing was written */
	return status;
}

/* --- the command ------------------------------------------------------------------------------ */

#define FILE_MB_DEFAULT 1000
#define FILE_MB_MAX     1000000
#define DAYS_MAX        366
#define POLL_MS         500

/* Create no files in a directory that is not a node's.  A confined service sees no charter, but the
 * directory of the restricted socket.  Returns 0 or an exit status. */
static int check_dir(const struct tools_call *call, const char *dir)
{
	struct catalog_charter *charter = NULL;
	char path[NODE_DATADIR_PATH_BYTES];
	int status;

	if (node_datadir_path(dir, NODE_RESTRICTED_DIR, path, NULL) == 0 && access(path, F_OK) == 0)
		return 0;
	status = tools_call_charter(call, &charter);
	catalog_charter_free(charter);
	return status;
}

/* Whether the last scan of all listings failed, or ended more than so many days ago. */
static bool is_due(const char *dir, unsigned long days)
{
	struct catalog_value *status =
		tools_scan_directory_read(dir, TOOLS_SCAN_STATUS, TOOLS_SCAN_STATUS_BYTES_MAX);
	const char *outcome = catalog_value_get_text(status, "outcome");
	char limit[CATALOG_DATE_BYTES_MAX + 1];
	bool is_late;

	catalog_date_from_seconds((int64_t)time(NULL) - (int64_t)days * 86400, limit);
	is_late = strcmp(catalog_value_get_text(status, "time"), limit) < 0 ||
		  (strcmp(outcome, "complete") != 0 && strcmp(outcome, "stopped") != 0);
	catalog_value_free(status);
	return is_late;
}

struct hosting {
	const struct tools_call *call;
	const struct scan_options *options;
};

/* The member sees a failure in the status of its scan. */
static void scan_member(void *arg, const struct tools_spool_file *request, const struct stat *file)
{
	const struct hosting *hosting = arg;
	const struct tools_spool_file result = {request->dir, "run", request->member, ""};
	struct scan_options options = *hosting->options;
	struct tools_web_limits *limits = &options.limits;

	(void)file;
	if (tools_interrupt_came() || !tools_spool_remove(request) || request->member[0] == '\0')
		return;
	tools_scan_hosted_dir(hosting->options->dir, request->member, options.dir);
	options.hosted = &result;
	options.file_bytes_max = MIN(options.file_bytes_max, TOOLS_SCAN_HOSTED_FILE_MAX);
	limits->bytes_max = MIN(limits->bytes_max, TOOLS_SCAN_HOSTED_BYTES_MAX);
	limits->seconds_max = MIN(limits->seconds_max, TOOLS_SCAN_HOSTED_SECONDS_MAX);
	limits->may_private = limits->may_first = false;
	if (!hosting->call->json)
		tools_terminal_print(&hosting->call->out, "Hosted member %s:\n", request->member);
	(void)run_scan(hosting->call, &options);
	(void)fflush(hosting->call->out.file); /* the output is only a log */
}

static void scan_hosted(const struct tools_call *call, const struct scan_options *options)
{
	char room[NODE_DATADIR_PATH_BYTES];
	struct tools_spool_file all = tools_scan_hosted_file(options->dir, "request", NULL, room);

	tools_spool_each(&all, scan_member, &(struct hosting){call, options});
}

/* Scan when the editor asks, and every so many days unless that is 0. */
static int watch(const struct tools_call *call, const struct scan_options *options,
		 unsigned long days)
{
	const struct timespec pause = {0, POLL_MS * 1000000L};
	const unsigned polls_per_hour = 3600 * 1000 / POLL_MS;
	int64_t stuck_s = 0; /* the time of a request that a failed scan may have left behind */

	tools_interrupt_catch();
	for (unsigned polls = 0; !tools_interrupt_came(); polls = (polls + 1) % polls_per_hour) {
		int64_t request_s = tools_scan_directory_requested_s(options->dir);

		if ((request_s != 0 && request_s != stuck_s) ||
		    (polls == 0 && days > 0 && is_due(options->dir, days))) {
			int status = run_scan(call, options);

			(void)fflush(call->out.file); /* the output is only a log */
			stuck_s = status == TOOLS_EXIT_FAILED ? request_s : 0;
		}
		scan_hosted(call, options);
		(void)nanosleep(&pause, NULL); /* a signal ends the loop */
	}
	return TOOLS_EXIT_OK;
}

int tools_scan_command_run(const struct tools_call *call)
{
	struct scan_options options = {.is_dry = tools_call_option(call, "dry-run") != NULL,
				       .rechecks = tools_call_option(call, "recheck") != NULL};
	bool watches = tools_call_option(call, "watch") != NULL;
	bool is_hosted = tools_call_option(call, "hosted") != NULL;
	unsigned long file_mb, days;
	struct node_error error;
	int status;

	if (tools_call_number(call, "max-file-mb", 1, FILE_MB_MAX, FILE_MB_DEFAULT, &file_mb) !=
		    0 ||
	    tools_call_number(call, "watch", 0, DAYS_MAX, 0, &days) != 0)
		return TOOLS_EXIT_USAGE;
	if (watches && (options.is_dry || call->word_count > 0))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--watch cannot be combined with --dry-run or an ID");
	if (is_hosted && (watches || options.is_dry || call->word_count > 0))
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"--hosted cannot be combined with --watch, --dry-run or an ID");
	options.file_bytes_max = (uint64_t)file_mb * 1000000;
	status = tools_web_options_read(call, &options.limits);
	if (status == 0)
		status = tools_call_dir(call, options.dir);
	if (status == 0 && !watches)
		status = check_dir(call, options.dir);
	if (status == 0 && !options.is_dry &&
	    node_services_enter(options.dir, NODE_SERVICE_SCANNER, &error) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_BUSY, "%s", error.text);
	if (status == 0 && is_hosted)
		scan_hosted(call, &options);
	if (status != 0 || is_hosted)
		return status;
	return watches ? watch(call, &options, days) : run_scan(call, &options);
}
