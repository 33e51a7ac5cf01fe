#include "tools/scan/run.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/value_get.h"
#include "tools/command/interrupt.h"
#include "tools/command/job.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/scan/directory.h"
#include "tools/scan/headers.h"
#include "tools/scan/memory.h"
#include "tools/scan/report.h"

#define PUBLISH_EVERY_MS 60000
#define STATUS_EVERY_MS  2000

struct run {
	const struct tools_call *call;
	const struct tools_scan_options *options;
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

int tools_scan_run(const struct tools_call *call, const struct tools_scan_options *options)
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
