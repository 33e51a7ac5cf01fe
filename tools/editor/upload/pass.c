#include "tools/editor/upload/pass.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/format/spool/temporary.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/reader/input_counts.h"
#include "node/reader/read.h"
#include "node/source/layout/layout.h"
#include "node/source/plan/published.h"
#include "node/temporary.h"
#include "tools/command/call.h"
#include "tools/editor/draft/listings.h"
#include "tools/harvest/idset.h"
#include "tools/harvest/skipped.h"
#include "tools/harvest/spool.h"

static_assert(NODE_READER_READ_SAMPLE_ROWS >= NODE_SOURCE_EVIDENCE_RECORDS_MAX,
	      "a sample has all evidence");

/* --- packs ------------------------------------------------------------------------------------ */

/* Reads the pages of a portal from a pack (tools/harvest/spool.h). */

struct filter {
	node_reader_read_each each;
	void *arg;
	struct tools_idset seen;
	bool is_supplement;               /* see tools/harvest/pages.h */
	struct node_input_counts repeats; /* the records that an earlier list had */
};

static int on_pack_record(void *arg, const struct catalog_reader_record *record,
			  const struct catalog_value *repairs)
{
	struct filter *filter = arg;

	if (record->id != NULL && filter->is_supplement &&
	    tools_idset_has(&filter->seen, record->id)) {
		node_input_counts_repeat(&filter->repeats, record);
		return 0;
	}
	if (record->id != NULL && tools_idset_add(&filter->seen, record->id) != 0)
		return -ENOMEM;
	return filter->each(filter->arg, record, repairs);
}

/* As node_reader_read_file() for each page.  *ret_is_whole is false if the harvester found the
 * catalogue incomplete.  Also returns -EBADMSG for an invalid pack. */
static int pack_read(struct node_reader *reader, int file,
		     const struct catalog_reader_options *options, node_reader_read_each each,
		     void *arg, bool *ret_is_whole, struct node_error *ret_error)
{
	off_t offset;
	struct catalog_value *header = tools_spool_header(file, &offset);
	const struct catalog_value *pages = catalog_value_get(header, "pages");
	const struct catalog_value *skipped = catalog_value_get(header, "skipped");
	enum node_reader_read_role role = catalog_value_get_bool(header, "paged")
						  ? NODE_READER_READ_PAGE
						  : NODE_READER_READ_FILE;
	struct catalog_reader_options own = *options;
	struct filter filter = {.each = each, .arg = arg};
	int r = pages != NULL
			? 0
			: node_error_set(ret_error, -EBADMSG, "the fetched catalogue is damaged");

	if (own.format_name == NULL && own.mapping == NULL)
		own.format_name = catalog_value_text(catalog_value_get(header, "format"));
	for (size_t i = 0; r == 0 && i < catalog_value_count(pages); i++) {
		const struct catalog_value *page = catalog_value_at(pages, i, NULL);
		FILE *copy = NULL;

		if ((r = catalog_reader_temporary_open(NULL, &copy)) != 0) {
			r = node_temporary_failed(ret_error, r);
			break;
		}
		own.name = own.base_url = catalog_value_get_text(page, "url");
		own.content_type = catalog_value_text(catalog_value_get(page, "type"));
		filter.is_supplement = catalog_value_get_bool(page, "supplement");
		own.noted = filter.is_supplement ? NULL : options->noted; /* it would repeat them */
		r = tools_spool_copy(fileno(copy), file, &offset,
				     catalog_value_get_count(page, "bytes"));
		r = r != 0 ? node_error_set(ret_error, r, "cannot unpack the fetched catalogue: %s",
					    node_error_words(r))
			   : node_reader_read_file(reader, fileno(copy), role, &own, on_pack_record,
						   &filter, ret_error);
		(void)fclose(copy); /* it is discarded */
	}
	filter.is_supplement = true; /* another list may have had the record */
	for (size_t i = 0; r == 0 && i < catalog_value_count(skipped); i++)
		r = tools_skipped_report(catalog_value_at(skipped, i, NULL), on_pack_record,
					 &filter);
	filter.repeats.parts.totals[CATALOG_INPUT_RECORDS] = catalog_value_count(skipped);
	if (r == 0 && own.counted != NULL)
		own.counted(own.counted_arg, NULL, &filter.repeats.parts);
	node_input_counts_close(&filter.repeats);
	*ret_is_whole = catalog_value_get_bool(header, "whole");
	tools_idset_close(&filter.seen);
	catalog_value_free(header);
	return r;
}

/* --- a pass ----------------------------------------------------------------------------------- */

/* A node_reader_read_each. */
static int on_record(void *arg, const struct catalog_reader_record *record,
		     const struct catalog_value *repairs)
{
	struct editor_pass *pass = arg;

	if (pass->is_check)
		return -ECANCELED;
	atomic_fetch_add(&pass->state->records, 1);
	if (pass->builder == NULL)
		return 0;
	/* After a failure, the commit explains it. */
	return editor_builder_record(pass->builder, record, repairs) == 0 ? 0 : -ECANCELED;
}

/* A catalog_reader_progress.  The pass that makes the plan is the second half of the work. */
static void on_progress(void *arg, uint64_t done_bytes, uint64_t total_bytes)
{
	struct editor_pass *pass = arg;
	uint64_t percent = done_bytes / (total_bytes / 50 + 1) + (pass->builder != NULL ? 50 : 0);

	atomic_store(&pass->state->percent, percent < 100 ? (unsigned)percent : 100);
}

/* A catalog_reader_counted.  Every pass asks for the counts, so that the last can repeat it. */
static void on_counted(void *arg, const char *format, const struct catalog_input_counts *rest)
{
	struct editor_pass *pass = arg;

	if (pass->builder != NULL)
		editor_builder_counted(pass->builder, format, rest);
}

static int read_file(void *arg, size_t index, const struct catalog_reader_options *options,
		     node_reader_read_each each, void *each_arg, struct node_error *error)
{
	struct editor_pass *pass = arg;
	const struct node_reader_options limits = {.temporary_bytes =
							   EDITOR_READING_TEMPORARY_BYTES,
						   .total_ms = EDITOR_READING_TOTAL_MS,
						   .is_stopped = &pass->state->is_stopped};
	struct node_reader_read_extent extent = {0};
	struct node_reader *reader = NULL;
	bool is_whole = false;
	int file, r = editor_drafts_open_file(pass->drafts, pass->draft->id,
					      EDITOR_READING_ATTACHMENT, &file, error);

	(void)index;
	if (r != 0)
		return r;
	r = node_reader_new(&limits, &reader);
	if (r == 0 && pass->draft->kind == EDITOR_DRAFT_HARVEST) {
		r = node_reader_read_begin(reader, error);
		if (r == 0)
			r = pack_read(reader, file, options, each, each_arg, &is_whole, error);
		if (r == 0 && is_whole)
			r = node_reader_read_extent(reader, &extent, error);
	} else if (r == 0) {
		r = node_reader_read_taped(reader, file,
					   pass->is_sample ? NODE_READER_READ_SAMPLE
							   : NODE_READER_READ_FILE,
					   options, each, each_arg, &pass->tape, error);
		extent = pass->tape.extent;
	}
	if (r == 0 && pass->builder != NULL)
		editor_builder_extent(pass->builder, &extent);
	node_reader_free(reader);
	(void)close(file); /* only read */
	pass->failure = r == -ECANCELED ? 0 : r;
	return r == -EBADMSG || r == -EINVAL ? 0 : pass->failure;
}

static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	return editor_listings_call(((struct editor_pass *)arg)->listings, request, ret_answer,
				    ret_error);
}

int editor_pass_open(struct editor_pass *pass)
{
	pass->survey = (struct node_survey){
		.ask = ask, .read = read_file, .arg = pass, .error = &pass->error};
	catalog_date_from_seconds((int64_t)time(NULL), pass->today);
	return editor_listings_open(pass->drafts, &pass->listings, &pass->error);
}

void editor_pass_close(struct editor_pass *pass)
{
	editor_builder_free(pass->builder);
	node_reader_read_tape_close(&pass->tape);
	editor_listings_close(pass->listings);
	node_source_evidence_free(pass->survey.evidence);
	catalog_value_free(pass->layout);
	catalog_value_free(pass->description);
}

struct catalog_reader_options editor_pass_options(const struct editor_pass *pass)
{
	const struct catalog_value *choices = catalog_value_get(pass->draft->options, "choices");

	return (struct catalog_reader_options){
		.name = pass->draft->title,
		.encoding = catalog_value_text(catalog_value_get(choices, "encoding"))};
}

static int read_once(struct editor_pass *pass, const struct catalog_value *layout)
{
	struct catalog_buffer addresses = {0};
	struct catalog_value *answer = NULL;
	struct catalog_reader_options options = editor_pass_options(pass);
	int r;

	options.noted = pass->builder != NULL ? editor_builder_note : NULL;
	options.noted_arg = pass->builder;
	options.counted = on_counted;
	options.progress = on_progress;
	options.counted_arg = options.progress_arg = pass;
	options.today = pass->today;
	for (unsigned i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		options.leave_out |= 1U << i;
	atomic_store(&pass->state->records, 0);
	/* The reader recognises copies by these addresses. */
	r = ask(pass, tools_call_request("source-addresses"), &answer, &pass->error);
	if (r == 0)
		r = node_published_addresses(answer, NULL, &addresses, &options);
	/* A table's plan has a closed layout, so an open one gives only evidence and a description.
	 */
	pass->is_sample = pass->builder == NULL && !node_layout_is_closed(layout);
	if (r == 0)
		r = node_survey_run(&pass->survey, &options, layout, on_record, pass,
				    &pass->description);
	pass->is_sample = false;
	catalog_value_free(answer);
	catalog_buffer_close(&addresses);
	answer = catalog_map_check(&r, catalog_value_clone(layout));
	catalog_value_free(pass->layout);
	pass->layout = answer;
	return r;
}

int editor_pass_run(struct editor_pass *pass, const struct catalog_value *layout)
{
	if (pass->builder == NULL && pass->layout != NULL &&
	    catalog_value_equal(pass->layout, layout))
		return 0;
	return read_once(pass, layout);
}

int editor_pass_check(struct editor_pass *pass)
{
	struct node_layout_options storage = {0};
	struct catalog_reader_options options = editor_pass_options(pass);
	int r;

	/* In other formats, the check may read other columns than the pass did. */
	if (strcmp(catalog_value_get_text(pass->description, "format"), "csv") == 0 &&
	    !catalog_value_get_bool(pass->description, "unproven"))
		return 0;
	r = node_layout_apply(pass->layout, &storage, &options);
	options.is_source = false;
	pass->is_check = true;
	atomic_store(&pass->state->records, 0);
	if (r == 0)
		r = read_file(pass, 0, &options, on_record, pass, &pass->error);
	pass->is_check = false;
	node_layout_apply_close(&storage);
	return r;
}
