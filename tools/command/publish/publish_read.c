#include "tools/command/publish/publish_read.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/values.h"
#include "catalog/format/naming.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/format/spool/input.h"
#include "catalog/format/spool/queue.h"
#include "node/source/plan/recognise.h"
#include "node/source/source.h"
#include "node/temporary.h"
#include "tools/command/interrupt.h"
#include "tools/command/missing_file.h"
#include "tools/command/output.h"
#include "tools/command/publish/publish_named.h"
#include "tools/harvest/skipped.h"
#include "tools/command/publish/via.h"

#define LAYOUT_IS_FULL "the layout is full (limit 1000 tables and columns), and omits the rest"

/* A node_client_rejected: the node did not like what the reader took. */
static void on_rejected(void *arg, const char *id, const char *path, const char *found,
			const char *expected)
{
	struct tools_publish_run *run = arg;

	tools_publish_tally_refused(&run->tally, id, path, found, expected);
	if (run->options.is_strict)
		run->ending = ENDING_BAD_RECORD;
}

const char *tools_publish_read_id(const struct tools_publish_run *run, const char *id,
				  char room[CATALOG_ID_BYTES_MAX + 1])
{
	return catalog_prefix_apply(run->options.prefix, id, room);
}

static bool has_layout(const struct tools_publish_run *run)
{
	return run->named != NULL && run->named->has_layout;
}

/* Find the reader's id of a record without a listing, for which the node can find no alias: its
 * former id, if that is listed with the same title.  Returns 0, or as node_client_call(). */
static int find_listed_id(struct tools_publish_run *run, const struct catalog_reader_record *record,
			  const char **ret_id)
{
	char room[CATALOG_ID_BYTES_MAX + 1], title[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_value *request, *answer = NULL;
	struct node_error error;
	int r;

	*ret_id = record->id;
	if (record->former_id == NULL || has_layout(run) ||
	    (record->encoded.len > 0 && record->hidden == CATALOG_READER_SHOWN))
		return 0;
	request = tools_call_request("version");
	catalog_map_text(&request, "id", tools_publish_read_id(run, record->former_id, room));
	r = node_client_call(run->client, request, &answer, &error);
	catalog_reader_naming_title(catalog_value_get(answer, "listing"), title);
	catalog_value_free(answer);
	if (r == 0 && strcmp(title, record->title) == 0)
		*ret_id = record->former_id;
	if (r == 0 || r == -ENOENT)
		return 0;
	run->error = error;
	return r;
}

/* Tell the node of a record, if there is something to tell.  Returns 0, or as node_client_put(). */
static int pass_on(struct tools_publish_run *run, const struct catalog_reader_record *record)
{
	char room[CATALOG_ID_BYTES_MAX + 1];
	const char *read_id, *id;
	bool is_matched =
		(has_layout(run) || (record->origin != NULL && *record->origin != '\0')) &&
		!record->has_identifier;
	int r = find_listed_id(run, record, &read_id);

	if (r != 0 || read_id == NULL)
		return r;
	if (record->is_repeat) /* the node would close the batch that has the first one */
		return 0;
	id = tools_publish_read_id(run, read_id, room);
	if (record->hidden == CATALOG_READER_SHOWN && record->problem == NULL)
		return tools_publish_named_put(run, id, record);
	if ((has_layout(run) || record->encoded.len > 0) &&
	    record->hidden != CATALOG_READER_SHOWN &&
	    (r = tools_publish_named_put(run, id, record)) != 0)
		return r;
	/* What may be public is neither published nor withdrawn. */
	if (record->hidden == CATALOG_READER_SHOWN || record->is_doubtful)
		r = node_client_reject(run->client, id, &run->error);
	if (record->hidden == CATALOG_READER_SHOWN || r != 0)
		return r;
	r = catalog_reader_queue_add(run->hidden,
				     record->hidden + (record->is_doubtful ? STAYS : 0U) +
					     (is_matched ? MATCHED : 0U),
				     read_id);
	return r == 0 ? 0 : node_temporary_failed(&run->error, r);
}

/* A node_reader_read_each for records that have their final ids. */
static int each(void *arg, const struct catalog_reader_record *record,
		const struct catalog_value *repairs)
{
	struct tools_publish_run *run = arg;
	int r;

	if (tools_interrupt_came()) {
		run->ending = ENDING_INTERRUPTED;
		return -EINTR;
	}
	tools_publish_tally_add(&run->tally, record, repairs);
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

/* A node_reader_read_each for the reader's records. */
static int receive(void *arg, const struct catalog_reader_record *record,
		   const struct catalog_value *repairs)
{
	struct tools_publish_run *run = arg;

	if (tools_interrupt_came())
		return -EINTR;
	if (run->source->is_supplement && record->id != NULL &&
	    tools_idset_has(&run->seen, record->id)) {
		node_input_counts_repeat(&run->tally.input_counts, record);
		return 0;
	}
	if (run->sources->has_supplements && record->id != NULL &&
	    tools_idset_add(&run->seen, record->id) != 0)
		return -ENOMEM;
	run->received++;
	run->understood += record->problem == NULL || record->is_taken ||
			   record->hidden != CATALOG_READER_SHOWN;
	return run->match != NULL ? node_match_record(run->match, record, repairs)
				  : each(run, record, repairs);
}

int tools_publish_read_ask(void *arg, struct catalog_value *request,
			   struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct tools_publish_run *run = arg;

	run->error_code = node_client_call(run->client, request, ret_answer, ret_error);
	if (run->error_code != 0)
		run->ending = ENDING_NODE;
	return run->error_code;
}

/* options->is_published.  One page of a source that was published accepts its later pages. */
static int is_published(void *arg, const struct catalog_reader_record *record)
{
	struct tools_publish_run *run = arg;
	char room[CATALOG_ID_BYTES_MAX + 1];
	int r;

	if (run->source->is_page && run->published_source == run->source->given)
		return 1;
	r = node_published_has(tools_publish_read_ask, run, run->options.prefix,
			       tools_publish_read_id(run, record->id, room), record->encoded,
			       &run->error);
	if (r > 0)
		run->published_source = run->source->given;
	if (r < 0) {
		run->ending = ENDING_NODE;
		run->error_code = r;
	}
	return r;
}

/* A catalog_reader_noted. */
static void on_noted(void *arg, const struct catalog_reader_note *note)
{
	struct tools_publish_run *run = arg;

	tools_publish_tally_noted(&run->tally, run->source->given, note);
}

/* A catalog_reader_progress. */
static void on_progress(void *arg, uint64_t done_bytes, uint64_t total_bytes)
{
	struct tools_publish_run *run = arg;
	char count[TOOLS_OUTPUT_TEXT_BYTES], words[TOOLS_OUTPUT_TEXT_BYTES + 40];

	(void)total_bytes; /* of this file: known already */
	tools_output_count(run->tally.read, count);
	(void)snprintf(words, sizeof words, "%s listing%s %s", count,
		       run->tally.read == 1 ? "" : "s", run->is_dry ? "checked" : "published");
	tools_progress_update(&run->progress, run->bytes_before + done_bytes, run->bytes_total,
			      words, tools_progress_now_ms());
}

/* Say why the run ends at the file that is being read. */
static void explain_file(struct tools_publish_run *run, int r, const char *why)
{
	const struct tools_publish_source *source = run->source;
	char nearby[TOOLS_MISSING_FILE_BYTES];

	run->ending = r == -EINTR ? ENDING_INTERRUPTED : ENDING_BAD_FILE;
	run->error_code = r;
	if (r == -ENOENT && access(source->path, F_OK) != 0)
		why = tools_missing_file_words(source->path, nearby);
	else if (why[0] == '\0')
		why = node_error_words(r);
	if (source->format != NULL)
		(void)node_error_set(&run->error, r, "%s (%s): %s", source->name, source->format,
				     why);
	else
		(void)node_error_set(&run->error, r, "%s: %s", source->name, why);
}

/* The caller closes *ret_file unless it is input->file.  Returns as catalog_reader_input_open(). */
static int open_file(struct tools_publish_input *input, const char *path, FILE **ret_file)
{
	if (strcmp(path, "-") != 0)
		return catalog_reader_input_open(path, NULL, ret_file);
	if (input->file == NULL && input->error == 0)
		input->error = catalog_reader_input_open(path, NULL, &input->file);
	if (input->error == 0)
		*ret_file = input->file; /* the reader rewinds it */
	return input->error;
}

static void read_file(struct tools_publish_run *run, const struct catalog_reader_options *common,
		      node_reader_read_each callback, void *arg)
{
	const struct tools_publish_source *source = run->source;
	struct catalog_reader_options options = *common;
	struct node_error error = {0};
	struct stat status;
	FILE *file = NULL;
	int r;

	run->tally.file = options.name = source->name;
	if (source->format != NULL && options.base_url == NULL)
		options.base_url = source->name;
	if (options.format_name == NULL && options.format == CATALOG_READER_AUTO)
		options.format_name = source->page_format;
	if (source->is_supplement) /* its notes would repeat those of the earlier pages */
		options.noted = NULL;
	r = open_file(run->input, source->path, &file);
	if (r != 0 && strcmp(source->path, "-") == 0 && !ferror(stdin)) {
		r = node_temporary_failed(&error, r);
	} else if (r != 0) {
		(void)node_error_set(&error, r, "%s", catalog_reader_input_explain(r));
	} else {
		r = node_reader_read_file(run->sources->reader, fileno(file),
					  callback == NULL      ? NODE_READER_READ_AHEAD
					  : source->is_page     ? NODE_READER_READ_PAGE
					  : run->only_describes ? NODE_READER_READ_SAMPLE
								: NODE_READER_READ_FILE,
					  &options, callback, arg, &error);
		if (file != run->input->file)
			(void)fclose(file); /* only read */
	}
	if (callback != NULL && stat(source->path, &status) == 0)
		run->bytes_before += (uint64_t)status.st_size;
	if (r == -EBADMSG && run->named != NULL)
		tools_publish_named_explain(run->named, &error);
	if (r != 0 && run->ending == ENDING_WHOLE)
		explain_file(run, r, error.text);
}

/* Let the reader compare the data contracts in the files of one argument, or with SIZE_MAX of all,
 * before it delivers any.  Pipes are read only in their turn. */
static void look_ahead(struct tools_publish_run *run, const struct catalog_reader_options *options,
		       size_t word)
{
	size_t count = run->sources->count > 1 ? run->sources->count : 0;
	struct stat status;

	for (size_t i = 0; i < count && run->ending == ENDING_WHOLE; i++) {
		const struct tools_publish_source *source = run->source = &run->sources->list[i];

		if (!source->is_page && (word == SIZE_MAX || source->word == word) &&
		    strcmp(source->path, "-") != 0 && stat(source->path, &status) == 0 &&
		    S_ISREG(status.st_mode))
			read_file(run, options, NULL, NULL);
	}
}

/* Read the files of one argument, from list[first] on, and judge them together: a single page of a
 * portal may well have no dataset.  Returns the position after them. */
static size_t read_argument(struct tools_publish_run *run,
			    const struct catalog_reader_options *options, size_t first)
{
	const struct tools_publish_sources *sources = run->sources;
	const char *given = sources->list[first].given;
	uint64_t before = run->received, good = run->understood;
	const uint64_t *merged = &run->tally.input_counts.parts
					  .outcomes[CATALOG_INPUT_RECORDS][CATALOG_INPUT_MERGED];
	uint64_t merged_before = *merged;
	size_t i = first;

	for (; i < sources->count && sources->list[i].given == given && run->ending == ENDING_WHOLE;
	     i++) {
		run->source = &sources->list[i];
		read_file(run, options, receive, run);
	}
	if (run->received == before && *merged > merged_before) /* only superseded contracts */
		return i;
	if (run->ending == ENDING_WHOLE && run->received == before)
		run->tally.empty_file = given;
	else if (run->ending == ENDING_WHOLE && run->understood == good)
		run->tally.bad_file = given;
	return i;
}

/* Count the records that a portal did not deliver as rejected, unless another list had them. */
static void reject_skipped(struct tools_publish_run *run, const struct tools_harvest *harvest)
{
	const struct catalog_value *list = tools_harvest_skipped(harvest);
	const struct tools_publish_source *last = run->source;
	const struct tools_publish_source source = {.is_supplement = true};

	run->source = &source;
	for (size_t i = 0; i < catalog_value_count(list) && run->ending == ENDING_WHOLE; i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);
		struct tools_publish_tally_unnamed unnamed = run->tally.unnamed;
		bool is_named = catalog_value_get(item, "name") != NULL;
		int r;

		run->tally.file = tools_harvest_url(harvest);
		run->tally.input_counts.parts.totals[CATALOG_INPUT_RECORDS]++;
		r = tools_skipped_report(item, is_named ? receive : each, run);
		/* Its listing is safe without an id, since every removal is confirmed. */
		run->tally.unnamed = unnamed;
		if (r != 0 && run->ending == ENDING_WHOLE) {
			run->ending = r == -EINTR ? ENDING_INTERRUPTED : ENDING_BAD_FILE;
			run->error_code = node_temporary_failed(&run->error, r);
		}
	}
	run->source = last;
}

/* Tell the node of the records that still exist at a portal although none of its pages has them. */
static void retain(struct tools_publish_run *run, const struct catalog_value *names)
{
	char id[CATALOG_ID_BYTES_MAX + 1], room[CATALOG_ID_BYTES_MAX + 1];

	for (size_t i = 0; i < catalog_value_count(names) && run->ending == ENDING_WHOLE; i++) {
		if (catalog_id_make(catalog_value_text(catalog_value_at(names, i, NULL)), id) != 0)
			continue; /* it was never listed */
		run->error_code = node_client_reject(
			run->client, tools_publish_read_id(run, id, room), &run->error);
		if (run->error_code != 0)
			run->ending = ENDING_NODE;
	}
}

/* Find out whether the files were all pages of their sources. */
static void measure(struct tools_publish_run *run)
{
	int r;

	run->extent = (struct node_reader_read_extent){.is_whole = true};
	if (run->ending != ENDING_WHOLE)
		return;
	r = node_reader_read_extent(run->sources->reader, &run->extent, &run->error);
	if (r == 0)
		return;
	run->ending = r == -EINTR ? ENDING_INTERRUPTED : ENDING_BAD_FILE;
	run->error_code = r;
}

static void check_match(struct tools_publish_run *run, int r)
{
	if (r == 0 || run->ending != ENDING_WHOLE)
		return;
	run->ending = ENDING_BAD_FILE;
	run->error_code = node_temporary_failed(&run->error, r);
}

/* Tell the reader how to recognise copies.  A hosted member's store has no other member's URL. */
static void find_addresses(struct tools_publish_run *run, struct catalog_buffer *storage,
			   struct catalog_reader_options *options)
{
	struct catalog_value *answer = NULL;
	int r = node_client_call(run->client, tools_call_request("source-addresses"), &answer,
				 &run->error);

	if (r == 0) {
		check_match(run, node_published_addresses(answer, tools_via_nodes(run->via),
							  storage, options));
	} else if (r != -EINVAL) { /* which an older node answers */
		run->ending = ENDING_NODE;
		run->error_code = r;
	}
	catalog_value_free(answer);
}

struct survey {
	node_reader_read_each callback;
	void *arg;
};

/* A copy of the member's listing does not show that the listing came from this input. */
static int skip_copy(void *arg, const struct catalog_reader_record *record,
		     const struct catalog_value *repairs)
{
	const struct survey *survey = arg;

	return record->hidden == CATALOG_READER_COPY
		       ? 0
		       : survey->callback(survey->arg, record, repairs);
}

/* Read the files of one argument, or with SIZE_MAX of all.  The error is run->error. */
static int survey_argument(void *arg, size_t word, const struct catalog_reader_options *common,
			   node_reader_read_each callback, void *callback_arg,
			   struct node_error *ret_error)
{
	struct tools_publish_run *run = arg;
	struct catalog_reader_options options = *common;
	struct survey survey = {callback, callback_arg};
	struct catalog_buffer addresses = {0};

	options.leave_out |= 1U << CATALOG_READER_COPY;
	run->ending = ENDING_WHOLE;
	run->error_code = node_reader_read_begin(run->sources->reader, ret_error);
	if (run->error_code == 0)
		find_addresses(run, &addresses, &options);
	if (run->error_code == 0)
		look_ahead(run, &options, word);
	for (size_t i = 0; i < run->sources->count && run->error_code == 0; i++) {
		run->source = &run->sources->list[i];
		if (word == SIZE_MAX || run->source->word == word)
			read_file(run, &options, skip_copy, &survey);
	}
	catalog_buffer_close(&addresses);
	return run->error_code;
}

void tools_publish_read_surveyor(struct tools_publish_run *run, struct node_survey *survey)
{
	survey->ask = tools_publish_read_ask;
	survey->read = survey_argument;
	survey->arg = run;
	survey->error = &run->error;
}

int tools_publish_read_check(struct tools_publish_run *run,
			     const struct catalog_reader_options *options)
{
	struct node_recognise_run input = {
		.names = (const char *const *)run->call->words,
		.count = run->call->word_count,
		.options = options,
		.section = run->named != NULL ? run->named->settings : NULL,
		.checks_prefix = run->options.prefix[0] == '\0' && !run->options.yes};
	struct catalog_value *request, *answer = NULL;
	struct node_survey survey = {0};
	int r;

	run->has_sources = run->named != NULL;
	if (has_layout(run))
		return 0;
	request = tools_call_request("source-list");
	catalog_map_bool(&request, "counts", false);
	r = node_client_call(run->client, request, &answer, &run->error);
	/* An older node has no sources, and publish-begin explains a missing key. */
	if (r == -EINVAL || r == -ENOKEY)
		return 0;
	input.sources = catalog_value_get(answer, "sources");
	input.removed = run->options.yes ? NULL : catalog_value_get(answer, "removed");
	run->has_sources |= node_source_count(input.sources, NULL) > 0;
	tools_publish_read_surveyor(run, &survey);
	if (r == 0)
		r = node_recognise_check(survey, &input);
	catalog_value_free(answer);
	if (r == -EINTR)
		return tools_call_fail(run->call, TOOLS_EXIT_INTERRUPTED,
				       "interrupted: nothing was changed");
	return r == 0 ? 0 : tools_call_fail_code(run->call, r, &run->error);
}

/* Pass on the records that wait for an id.  Matching needs the whole input. */
static void finish_match(struct tools_publish_run *run)
{
	if (run->sources->count > 1) /* their files are no longer known */
		run->tally.file = run->named != NULL ? run->options.source : run->source->given;
	if (run->ending == ENDING_WHOLE)
		check_match(run, node_match_finish(run->match));
	node_match_free(run->match);
	run->match = NULL;
}

void tools_publish_read_all(struct tools_publish_run *run, struct catalog_reader_options *options)
{
	const struct tools_publish_sources *sources = run->sources;
	struct catalog_buffer addresses = {0};
	struct stat status;

	node_client_on_rejected(run->client, on_rejected, run);
	node_client_set_account(run->client, &run->tally.input_counts);
	for (size_t i = 0; i < sources->count; i++)
		if (stat(sources->list[i].path, &status) == 0)
			run->bytes_total += (uint64_t)status.st_size;
	options->progress = run->call->json ? NULL : on_progress;
	options->progress_arg = run;
	options->encodes_doubtful = run->named != NULL;
	options->is_published = is_published;
	options->is_published_arg = run;
	options->noted = on_noted;
	options->noted_arg = run;
	options->counted = node_input_counts_counted;
	options->counted_arg = &run->tally.input_counts;
	if (has_layout(run)) {
		options->described = node_source_description_add;
		options->described_arg = &run->named->facts;
	}
	find_addresses(run, &addresses, options);
	check_match(run, tools_publish_named_match(run, each));
	tools_publish_sources_note(sources, &run->tally);
	tools_progress_init(&run->progress, &run->call->err, tools_progress_now_ms());
	look_ahead(run, options, SIZE_MAX);
	for (size_t i = 0; i < sources->count && run->ending == ENDING_WHOLE;)
		i = read_argument(run, options, i);
	for (size_t i = 0; i < sources->harvest_count; i++)
		reject_skipped(run, sources->harvests[i]);
	if (run->match != NULL)
		finish_match(run);
	measure(run);
	for (size_t i = 0; i < sources->harvest_count; i++)
		retain(run, tools_harvest_retained(sources->harvests[i]));
	tools_progress_clear(&run->progress);
	options->member = options->addresses = NULL;
	catalog_buffer_close(&addresses);
	if (has_layout(run) && run->named->facts.more > 0 &&
	    catalog_values_contain_text(run->tally.input_counts.formats, "odcs"))
		on_noted(run, &(struct catalog_reader_note){"column", "", LAYOUT_IS_FULL, NULL});
	options->described = NULL;
	options->described_arg = NULL;
	options->counted = NULL;
	tools_idset_close(&run->seen);
}
