#include "node/ingest/read.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/spool/input.h"
#include "node/ingest/record.h"
#include "node/temporary.h"

#define LAYOUT_IS_FULL "the layout is full (limit 1000 tables and columns), and omits the rest"

/* A node_client_rejected: the node did not like what the reader took. */
static void on_rejected(void *arg, const char *id, const char *path, const char *found,
			const char *expected)
{
	struct node_ingest *run = arg;

	node_ingest_tally_refused(&run->tally, id, path, found, expected);
	if (run->options.is_strict)
		run->ending = NODE_INGEST_BAD_RECORD;
}

/* A node_item_ask.  A failure ends the run. */
static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	struct node_ingest *run = arg;

	run->error_code = node_client_call(run->client, request, ret_answer, ret_error);
	if (run->error_code != 0)
		run->ending = NODE_INGEST_NODE;
	return run->error_code;
}

int node_ingest_read_is_published(void *arg, const struct catalog_reader_record *record)
{
	struct node_ingest *run = arg;
	char room[CATALOG_ID_BYTES_MAX + 1];
	int r;

	/* One page of a portal that was published accepts its later pages. */
	if (run->part->is_page && run->published_source == run->part->given)
		return 1;
	r = node_published_has(ask, run, run->options.prefix,
			       run->options.required_prefix != NULL
				       ? record->id
				       : node_ingest_record_id(run, record->id, room),
			       record->encoded, &run->error);
	if (r > 0)
		run->published_source = run->part->given;
	if (r < 0) {
		run->ending = NODE_INGEST_NODE;
		run->error_code = r;
	}
	return r;
}

/* A catalog_reader_noted. */
static void on_noted(void *arg, const struct catalog_reader_note *note)
{
	struct node_ingest *run = arg;

	node_ingest_tally_noted(&run->tally, run->part->given, note);
}

/* Say why the run ends at the file that is being read. */
static void explain_file(struct node_ingest *run, int r, const char *why)
{
	const struct node_ingest_part *source = run->part;
	char nearby[NODE_ERROR_BYTES];

	run->ending = r == -EINTR ? NODE_INGEST_INTERRUPTED : NODE_INGEST_BAD_FILE;
	run->error_code = r;
	if (r == -ENOENT && run->hooks->explain_absent != NULL && access(source->path, F_OK) != 0)
		why = run->hooks->explain_absent(source->path, nearby);
	else if (why[0] == '\0')
		why = node_error_words(r);
	if (run->options.caller == NODE_INGEST_BY_HTTP)
		(void)node_error_set(&run->error, r, "%s", why);
	else if (source->format != NULL)
		(void)node_error_set(&run->error, r, "%s (%s): %s", source->name, source->format,
				     why);
	else
		(void)node_error_set(&run->error, r, "%s: %s", source->name, why);
}

/* The caller closes *ret_file unless it is input->stream.  Returns as catalog_reader_input_open().
 */
static int open_file(struct node_ingest_input *input, const char *path, FILE **ret_file)
{
	if (strcmp(path, "-") != 0)
		return catalog_reader_input_open(path, NULL, ret_file);
	if (input->stream == NULL && input->stream_error == 0)
		input->stream_error = catalog_reader_input_open(path, NULL, &input->stream);
	if (input->stream_error == 0)
		*ret_file = input->stream; /* the reader rewinds it */
	return input->stream_error;
}

void node_ingest_read_explain(const struct node_ingest *run, const char *role, const char *key,
			      struct node_error *error)
{
	bool decides = catalog_one_of_words(role, "visibility hold omit");

	(void)node_error_set(
		error, -EBADMSG,
		"the source's %s column \"%s\" is missing; restore it or, if it was renamed, "
		"use --map 'OLD=none' --%s%s'",
		decides ? "deciding" : role,
		node_layout_heading(catalog_value_get(run->settings, "layout"), key),
		decides ? "answer 'column:NEW=" : "map 'NEW=", decides ? "decides" : role);
}

/* The reader knows only the key of a missing column; give its heading and the remedy. */
static void explain_column(const struct node_ingest *run, struct node_error *error)
{
	char role[NODE_ERROR_SUBJECT_BYTES];
	char *key = strchr(memcpy(role, error->subject, sizeof role), '=');

	if (!node_error_is(error, CATALOG_READER_ERROR_MISSING_COLUMN) || key == NULL)
		return;
	*key++ = '\0';
	node_ingest_read_explain(run, role, key, error);
}

/* Read run->part.  Without a callback, only its format is described, and its data contracts are
 * compared. */
static int read_part(struct node_ingest *run, const struct catalog_reader_options *common,
		     node_reader_read_each callback, void *arg, struct node_error *error)
{
	const struct node_ingest_part *part = run->part;
	struct catalog_reader_options options = *common;
	enum node_reader_read_role role = callback == NULL      ? NODE_READER_READ_AHEAD
					  : part->is_page       ? NODE_READER_READ_PAGE
					  : run->only_describes ? NODE_READER_READ_SAMPLE
								: NODE_READER_READ_FILE;
	FILE *file = NULL;
	int r;

	if (run->input->lines != NULL)
		return node_body_replay(run->input->lines, common, callback, arg);
	options.name = part->name;
	options.content_type = part->type;
	if (part->format != NULL && options.base_url == NULL)
		options.base_url = part->name;
	if (options.format_name == NULL && options.format == CATALOG_READER_AUTO)
		options.format_name = part->page_format;
	if (part->is_supplement) /* its notes would repeat those of the earlier pages */
		options.noted = NULL;
	if (run->options.caller == NODE_INGEST_BY_HTTP && options.mapping == NULL &&
	    (role != NODE_READER_READ_SAMPLE || run->tables == NULL))
		role = callback == NULL ? NODE_READER_READ_BODY_AHEAD : NODE_READER_READ_BODY;
	r = open_file(run->input, part->path, &file);
	if (r != 0 && strcmp(part->path, "-") == 0 && !ferror(stdin))
		return node_temporary_failed(error, r);
	if (r != 0)
		return node_error_set(error, r, "%s", catalog_reader_input_explain(r));
	r = node_reader_read_file(run->input->reader, fileno(file), role, &options, callback, arg,
				  error);
	if (file != run->input->stream)
		(void)fclose(file); /* only read */
	return r;
}

static void read_file(struct node_ingest *run, const struct catalog_reader_options *options,
		      node_reader_read_each callback, void *arg)
{
	struct node_error error = {0};
	struct stat status;
	int r;

	run->tally.file = run->part->name;
	r = read_part(run, options, callback, arg, &error);
	if (callback != NULL && stat(run->part->path, &status) == 0)
		run->bytes_before += (uint64_t)status.st_size;
	if (r == -EBADMSG && run->settings != NULL)
		explain_column(run, &error);
	if (r != 0 && run->ending == NODE_INGEST_WHOLE)
		explain_file(run, r, error.text);
}

int node_ingest_read_begin(struct node_ingest *run)
{
	run->ending = NODE_INGEST_WHOLE;
	return run->input->lines != NULL ? 0
					 : node_reader_read_begin(run->input->reader, &run->error);
}

/* Make the run stop at run->part, on which the reader has crashed with run->error. */
static int stop_at_crash(struct node_ingest *run)
{
	struct node_error cause = run->error;

	explain_file(run, -ECHILD, cause.text);
	run->unreadable = run->part->path;
	run->unreadable_code = node_error_copy(&run->unreadable_error, -ECHILD, &run->error);
	return node_ingest_read_begin(run);
}

int node_ingest_read_formats(struct node_ingest *run, bool *ret_tables, bool *ret_is_native)
{
	struct catalog_reader_options options = run->reading;
	int r = node_ingest_read_begin(run);

	options.described = node_source_description_add;
	options.described_arg = &run->facts;
	*ret_is_native = true;
	for (size_t i = 0; r == 0 && i < run->input->count; i++) {
		const char *format;
		struct catalog_value *facts;

		run->part = &run->input->list[i];
		if (run->part->path == run->unreadable)
			break;
		if (i > 0 && run->part->is_page && run->part->word == run->part[-1].word &&
		    !ret_tables[i - 1])
			continue;
		r = read_part(run, &options, NULL, NULL, &run->error);
		facts = node_source_description_take(&run->facts);
		if (r == -ECHILD && i > 0) {
			catalog_value_free(facts);
			return stop_at_crash(run);
		}
		format = catalog_value_get_text(facts, "format");
		/* The survey reports a file that cannot be read. */
		ret_tables[i] = format[0] == '\0' || node_survey_may_be_table(facts);
		*ret_is_native &= strcmp(format, "native") == 0;
		catalog_value_free(facts);
		if (r != -EINTR && r != -ENOMEM)
			r = r != 0 ? node_ingest_read_begin(run) : 0;
	}
	return r;
}

int node_ingest_read_encodings(struct node_ingest *run, struct catalog_value **ret_description)
{
	struct catalog_reader_options options = run->reading;
	int r = node_ingest_read_begin(run);

	options.finds_only_encoding = true;
	options.described = node_source_description_add;
	options.described_arg = &run->facts;
	for (size_t i = 0; r == 0 && run->input->lines == NULL && i < run->input->count; i++) {
		run->part = &run->input->list[i];
		if (run->part->path == run->unreadable)
			break;
		r = read_part(run, &options, NULL, NULL, &run->error);
		if (r != 0) { /* a later pass reports the file, and stops there */
			r = r == -EINTR ? r : r == -ECHILD && i > 0 ? stop_at_crash(run) : 0;
			break;
		}
	}
	*ret_description = node_source_description_take(&run->facts);
	return r != 0 || *ret_description != NULL ? r : node_ingest_state_no_memory(run);
}

/* Let the reader compare the data contracts in the files of one argument, or with SIZE_MAX of all,
 * before it delivers any.  Standard input is read only in its turn. */
static void look_ahead(struct node_ingest *run, const struct catalog_reader_options *options,
		       size_t word)
{
	size_t count = run->input->count > 1 ? run->input->count : 0;
	struct catalog_reader_options ahead = *options;
	struct stat status;

	ahead.described = NULL;
	for (size_t i = 0; i < count && run->ending == NODE_INGEST_WHOLE; i++) {
		const struct node_ingest_part *source = run->part = &run->input->list[i];

		if (!source->is_page && (word == SIZE_MAX || source->word == word) &&
		    strcmp(source->path, "-") != 0 && stat(source->path, &status) == 0 &&
		    S_ISREG(status.st_mode))
			read_file(run, &ahead, NULL, NULL);
	}
}

/* Read the files of one argument, from list[first] on, and judge them together: a single page of a
 * portal may well have no dataset.  Returns the position after them. */
static size_t read_argument(struct node_ingest *run, const struct catalog_reader_options *options,
			    size_t first)
{
	const struct node_ingest_input *input = run->input;
	const char *given = input->list[first].given;
	uint64_t before = run->received, good = run->understood;
	const uint64_t *merged = &run->tally.input_counts.parts
					  .outcomes[CATALOG_INPUT_RECORDS][CATALOG_INPUT_MERGED];
	uint64_t merged_before = *merged;
	size_t i = first;

	for (;
	     i < input->count && input->list[i].given == given && run->ending == NODE_INGEST_WHOLE;
	     i++) {
		run->part = &input->list[i];
		if (run->part->path == run->unreadable) {
			run->ending = NODE_INGEST_BAD_FILE;
			run->error_code = node_error_copy(&run->error, run->unreadable_code,
							  &run->unreadable_error);
		} else {
			read_file(run, options, node_ingest_record_receive, run);
		}
	}
	if (run->received == before && *merged > merged_before) /* only superseded contracts */
		return i;
	if (run->ending == NODE_INGEST_WHOLE && run->received == before)
		run->tally.empty_file = given;
	else if (run->ending == NODE_INGEST_WHOLE && run->understood == good)
		run->tally.bad_file = given;
	return i;
}

/* Find out whether the files were all pages of their sources. */
static void measure(struct node_ingest *run)
{
	int r;

	run->extent = (struct node_reader_read_extent){.is_whole = true};
	if (run->ending != NODE_INGEST_WHOLE || run->input->lines != NULL)
		return;
	r = node_reader_read_extent(run->input->reader, &run->extent, &run->error);
	if (r == 0)
		return;
	run->ending = r == -EINTR ? NODE_INGEST_INTERRUPTED : NODE_INGEST_BAD_FILE;
	run->error_code = r;
}

static void check_match(struct node_ingest *run, int r)
{
	if (r == 0 || run->ending != NODE_INGEST_WHOLE)
		return;
	run->ending = NODE_INGEST_BAD_FILE;
	run->error_code = node_temporary_failed(&run->error, r);
}

/* Tell the reader how to recognise copies.  A hosted member's store has no other member's URL. */
static void find_addresses(struct node_ingest *run, struct catalog_buffer *storage,
			   struct catalog_reader_options *options)
{
	struct catalog_value *answer = NULL;
	int r = node_client_call(run->client, node_ingest_state_request("source-addresses"),
				 &answer, &run->error);

	if (r == 0) {
		check_match(run,
			    node_published_addresses(answer, run->options.nodes, storage, options));
	} else {
		run->ending = NODE_INGEST_NODE;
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
	struct node_ingest *run = arg;
	struct catalog_reader_options options = *common;
	struct survey survey = {callback, callback_arg};
	struct catalog_buffer addresses = {0};

	options.leave_out |= 1U << CATALOG_READER_COPY;
	(void)ret_error;
	run->error_code = node_ingest_read_begin(run);
	if (run->error_code == 0)
		find_addresses(run, &addresses, &options);
	if (run->error_code == 0)
		look_ahead(run, &options, word);
	for (size_t i = 0; i < run->input->count && run->error_code == 0; i++) {
		run->part = &run->input->list[i];
		if ((word == SIZE_MAX || run->part->word == word) &&
		    (run->tables == NULL || run->tables[i]))
			read_file(run, &options, skip_copy, &survey);
	}
	catalog_buffer_close(&addresses);
	return run->error_code;
}

void node_ingest_read_surveyor(struct node_ingest *run, struct node_survey *survey)
{
	survey->ask = ask;
	survey->read = survey_argument;
	survey->arg = run;
	survey->error = &run->error;
}

/* Pass on the records that wait for an id.  Matching needs the whole input. */
static void finish_match(struct node_ingest *run)
{
	if (run->input->count > 1) /* their files are no longer known */
		run->tally.file =
			run->options.source != NULL ? run->options.source : run->part->given;
	if (run->ending == NODE_INGEST_WHOLE)
		check_match(run, node_match_finish(run->match));
	node_match_free(run->match);
	run->match = NULL;
}

static int add_rows(void *match, const struct catalog_value *rows)
{
	return node_match_add_rows(match, rows);
}

static int load_rows(void *arg, struct node_match *match)
{
	struct node_ingest *run = arg;

	return node_published_rows(ask, run, run->settings, add_rows, match, &run->error);
}

static void begin_match(struct node_ingest *run)
{
	const struct node_match_options options = {
		.salt = catalog_value_get_text(run->settings, "salt"),
		.trusts_identifiers =
			run->is_unattended &&
			!catalog_value_get_bool(catalog_value_get(run->settings, "input"),
						"renumbered"),
		.has_opaque_ids = run->has_opaque_ids,
		.prefix = run->options.prefix,
		.layout = catalog_value_get(run->settings, "layout"),
		.load = load_rows,
		.each = node_ingest_record_take,
		.arg = run};

	check_match(run, node_match_new(&options, &run->match));
}

void node_ingest_read_all(struct node_ingest *run)
{
	const struct node_ingest_input *input = run->input;
	struct catalog_reader_options options = run->reading;
	struct catalog_buffer addresses = {0};
	struct stat status;

	node_client_on_rejected(run->client, on_rejected, run);
	node_client_set_account(run->client, &run->tally.input_counts);
	run->bytes_before = run->bytes_total = 0;
	for (size_t i = 0; i < input->count; i++)
		if (stat(input->list[i].path, &status) == 0)
			run->bytes_total += (uint64_t)status.st_size;
	options.progress = run->hooks->progress;
	options.progress_arg = run;
	options.noted = on_noted;
	options.noted_arg = run;
	options.counted = node_input_counts_counted;
	options.counted_arg = &run->tally.input_counts;
	if (run->settings != NULL) {
		options.described = node_source_description_add;
		options.described_arg = &run->facts;
		find_addresses(run, &addresses, &options);
		begin_match(run);
	}
	if (run->hooks->before_files != NULL)
		run->hooks->before_files(run);
	look_ahead(run, &options, SIZE_MAX);
	for (size_t i = 0; i < input->count && run->ending == NODE_INGEST_WHOLE;)
		i = read_argument(run, &options, i);
	if (run->hooks->after_files != NULL)
		run->hooks->after_files(run);
	if (run->match != NULL)
		finish_match(run);
	measure(run);
	catalog_buffer_close(&addresses);
	if (run->facts.more > 0 && !run->reading.is_proposed &&
	    catalog_values_contain_text(run->tally.input_counts.formats, "odcs"))
		on_noted(run, &(struct catalog_reader_note){"column", "", LAYOUT_IS_FULL, NULL});
	catalog_reader_duplicates_close(&run->seen);
}
