/* A record passes through the mapping's `record` function in jq, then through its `fields` table in
 * C, and then through the reader of data.json, which checks types, repairs and applies limits.  The
 * table is data rather than jq code because that is faster, and shows which members are left for
 * "extra".
 */
#include "catalog/reader/json/mapping.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/reader/json/convert.h"
#include "catalog/reader/json/datajson_put.h"
#include "catalog/reader/json/filter.h"
#include "catalog/reader/json/formats.h"
#include "catalog/reader/json/repair.h"
#include "catalog/reader/json/records.h"
#include "catalog/reader/json/schema.h"
#include "catalog/reader/json/terms.h"

struct catalog_reader_mapping {
	char *name, *text;
	bool is_built_in;
	struct catalog_reader_filter *filter;
	struct catalog_value *fields; /* NULL if it defines none */
	bool has_record, has_records, has_next, has_total, has_outline;
	struct catalog_reader_terms terms;
	struct catalog_reader_convert convert;
	struct catalog_reader_error error; /* of the last call that failed */
	/* While a source is read. */
	const struct catalog_reader_options *options;
	struct catalog_reader_sink *sink;
	struct catalog_value *contracts; /* of the run, borrowed; NULL for other formats */
	bool has_untitled_outer;         /* an object outside any array did not become a dataset */
};

/* Describe a value of the wrong kind that a function returned.  Returns -EBADMSG. */
static int refuse(struct catalog_reader_mapping *mapping, const char *function,
		  const struct catalog_value *value, const char *problem)
{
	struct catalog_buffer json = {0};
	int r = catalog_json_write(value, CATALOG_JSON_COMPACT, &json);

	if (r == 0)
		(void)snprintf(mapping->error.text, sizeof mapping->error.text,
			       "%.80s: %s: %.*s%s: %s", mapping->name, function,
			       (int)(json.len < 60 ? json.len : 60), (const char *)json.bytes,
			       json.len > 60 ? "..." : "", problem);
	catalog_buffer_close(&json);
	return r != 0 ? r : -EBADMSG;
}

/* Call a function with at most one result; *ret_value, which the caller owns, is NULL if it has
 * none.  Returns 0, -EBADMSG with mapping->error, -ENOMEM. */
static int call(struct catalog_reader_mapping *mapping, const char *function,
		const struct catalog_value *input, struct catalog_value **ret_value)
{
	return catalog_reader_filter_one(mapping->filter, function, input, ret_value,
					 &mapping->error);
}

/* --- converters -------------------------------------------------------------------------- */

static int convert_built_in(void *arg, const char *name, const struct catalog_value *value,
			    struct catalog_value **ret_value)
{
	struct catalog_reader_mapping *mapping = arg;

	return catalog_reader_convert_value(&mapping->convert, name, value, ret_value);
}

static bool converter_exists(void *arg, const char *name)
{
	struct catalog_reader_mapping *mapping = arg;

	return catalog_reader_convert_exists(name) ||
	       catalog_reader_filter_has(mapping->filter, name);
}

/* A function of the mapping, or else a built-in converter. */
static int convert(void *arg, const char *name, const struct catalog_value *value,
		   struct catalog_value **ret_value)
{
	struct catalog_reader_mapping *mapping = arg;
	struct catalog_value *made = NULL;
	int r;

	if (!catalog_reader_filter_has(mapping->filter, name))
		return convert_built_in(mapping, name, value, ret_value);
	r = call(mapping, name, value, &made);
	if (r == 0 && made == NULL)
		made = catalog_value_new_null();
	if (r != 0 || made == NULL)
		return r != 0 ? r : -ENOMEM;
	*ret_value = made;
	return 0;
}

/* --- compiling --------------------------------------------------------------------------- */

/* Find out what the mapping defines.  Returns 0, -EBADMSG with mapping->error, -ENOMEM. */
static int inspect(struct catalog_reader_mapping *mapping)
{
	const struct catalog_value *entry = NULL;
	const char *problem = NULL;
	int r = 0;

	mapping->has_record = catalog_reader_filter_has(mapping->filter, "record");
	mapping->has_records = catalog_reader_filter_has(mapping->filter, "records");
	mapping->has_outline = catalog_reader_filter_has(mapping->filter, "outline");
	mapping->has_next = catalog_reader_filter_has(mapping->filter, "next");
	mapping->has_total = catalog_reader_filter_has(mapping->filter, "total");
	if (catalog_reader_filter_has(mapping->filter, "fields"))
		r = call(mapping, "fields", NULL, &mapping->fields);
	if (r != 0)
		return r;
	if (mapping->fields != NULL)
		problem = catalog_reader_terms_check(&mapping->terms, mapping->fields, &entry);
	if (problem != NULL)
		return refuse(mapping, "fields", entry, problem);
	if (mapping->fields == NULL && !mapping->has_record)
		problem = "the mapping defines neither record nor fields; add a definition such as "
			  "\"def record: {identifier: .id, title: .name};\"";
	else if ((mapping->has_next || mapping->has_total) && !mapping->has_records)
		problem = "next and total need a definition of records, such as "
			  "\"def records: .results[];\"";
	if (problem == NULL)
		return 0;
	(void)snprintf(mapping->error.text, sizeof mapping->error.text, "%.100s: %s", mapping->name,
		       problem);
	return -EBADMSG;
}

static const char *name_of(const struct catalog_reader_options *options)
{
	if (options->mapping == NULL)
		return catalog_reader_formats_name(options->format);
	return options->mapping_name != NULL ? options->mapping_name : "mapping";
}

static const char *text_of(const struct catalog_reader_options *options)
{
	return options->mapping != NULL ? options->mapping
					: catalog_reader_formats_text(options->format);
}

bool catalog_reader_mapping_fits(const struct catalog_reader_mapping *mapping,
				 const struct catalog_reader_options *options)
{
	return mapping->is_built_in == (options->mapping == NULL) &&
	       strcmp(mapping->name, name_of(options)) == 0 &&
	       strcmp(mapping->text, text_of(options)) == 0;
}

int catalog_reader_mapping_new(const struct catalog_reader_options *options,
			       struct catalog_reader_mapping **ret_mapping,
			       struct catalog_reader_error *ret_error)
{
	struct catalog_reader_mapping *mapping = calloc(1, sizeof *mapping);
	struct catalog_reader_filter_options filter = {.quotes_large_integers =
							       options->mapping != NULL,
						       .convert = convert_built_in,
						       .arg = mapping};
	int r;

	if (mapping == NULL)
		return -ENOMEM;
	filter.name = mapping->name = strdup(name_of(options));
	filter.text = mapping->text = strdup(text_of(options));
	mapping->is_built_in = options->mapping == NULL;
	mapping->convert.base_url = options->base_url;
	mapping->terms = (struct catalog_reader_terms){converter_exists, convert, mapping};
	r = filter.name == NULL || filter.text == NULL
		    ? -ENOMEM
		    : catalog_reader_filter_new(&filter, &mapping->filter, ret_error);
	if (r == 0)
		r = inspect(mapping);
	if (r == -EBADMSG) {
		*ret_error = mapping->error;
		r = -EINVAL;
	}
	if (r != 0) {
		catalog_reader_mapping_free(mapping);
		return r;
	}
	*ret_mapping = mapping;
	return 0;
}

void catalog_reader_mapping_free(struct catalog_reader_mapping *mapping)
{
	if (mapping == NULL)
		return;
	catalog_reader_filter_free(mapping->filter);
	catalog_value_free(mapping->fields);
	free(mapping->name);
	free(mapping->text);
	free(mapping);
}

/* --- records ----------------------------------------------------------------------------- */

/* Move the members that describe how to treat a record, and are not published.  Returns 0, -ENOMEM.
 */
static int take_marks(struct catalog_value *record, struct catalog_value *marks)
{
	static const char *const names[] = {
		"@open",   "@copy",  "@language", "@versions",   "@omitted", "@draft",  "@deleted",
		"@reject", "@notes", "@schema",   "@classified", "@outline", "@private"};
	int r = 0;

	for (size_t i = 0; r == 0 && i < COUNT(names); i++)
		if (catalog_value_get(record, names[i]) != NULL)
			r = catalog_value_set(marks, names[i],
					      catalog_value_take(record, names[i]));
	return r;
}

/* Make a dataset of data.json; *ret_node, which the caller owns, is NULL if the record describes
 * none.  record may be changed.  Returns as call(). */
static int map_record(struct catalog_reader_mapping *mapping, struct catalog_value *record,
		      struct catalog_value **ret_node, struct catalog_value *marks)
{
	struct catalog_value *made = NULL;
	int r = mapping->has_record ? call(mapping, "record", record, &made) : 0;

	if (mapping->has_record)
		record = made;
	if (r == 0 && record != NULL && catalog_value_type(record) != CATALOG_VALUE_MAP)
		r = refuse(mapping, mapping->has_record ? "record" : "records", record,
			   "expected an object");
	if (r == 0)
		r = take_marks(made, marks);
	if (r == 0 && (record == NULL || mapping->fields == NULL)) {
		*ret_node = made;
		return 0;
	}
	if (r == 0)
		r = catalog_reader_terms_map(&mapping->terms, mapping->fields, record, ret_node);
	catalog_value_free(made);
	return r;
}

/* Deliver a data contract, unless it is superseded.  The layout applies to its columns. */
static int put_contract(struct catalog_reader_mapping *mapping, struct catalog_value *node,
			const struct catalog_reader_place *place, const struct catalog_value *marks)
{
	const struct catalog_reader_options *options = mapping->options;
	const struct catalog_value *notes = catalog_value_get(marks, "@notes");
	const struct catalog_value *own = catalog_value_get(marks, "@outline");
	const char *id = catalog_value_get_text(node, "identifier");
	const char *highest =
		catalog_value_get_text(mapping->contracts, catalog_value_get_text(own, "id"));
	struct catalog_reader_place marked = *place;
	int r;

	if (strcmp(catalog_value_get_text(own, "rank"), highest) < 0) {
		catalog_reader_sink_note(options, "contract", catalog_value_get_text(own, "label"),
					 NULL, "version skipped, because another one has priority");
		catalog_input_counts_add(&mapping->sink->rest, CATALOG_INPUT_RECORDS,
					 CATALOG_INPUT_MERGED, 1);
		return 0;
	}
	r = catalog_reader_schema_select(catalog_value_get(marks, "@schema"), options,
					 mapping->contracts, node);
	marked.hold.value = catalog_value_text(catalog_value_get(marks, "@classified"));
	if (catalog_value_get_bool(marks, "@draft") &&
	    (options->leave_out & 1U << CATALOG_READER_DRAFT) != 0)
		catalog_reader_sink_note(
			options, "contract", id, NULL,
			"the contract is held as a draft; check that no other contract has its "
			"id, and set its status to \"active\"");
	else if (marked.hold.value != NULL &&
		 (options->leave_out & 1U << CATALOG_READER_PRIVATE) != 0)
		catalog_reader_sink_note(
			options, "contract", id, NULL,
			"the contract is held because of its classification; to publish its "
			"description, use --include private");
	for (size_t i = 0; i < catalog_value_count(notes); i++)
		catalog_reader_sink_note(
			options, "contract",
			catalog_value_get_text(catalog_value_at(notes, i, NULL), "name"), NULL,
			"%s", catalog_value_get_text(catalog_value_at(notes, i, NULL), "text"));
	mapping->sink->is_in_table = catalog_reader_schema_fits(options);
	if (r == 0)
		r = catalog_reader_datajson_put(mapping->sink, &marked, options->default_language,
						marks, node);
	mapping->sink->is_in_table = false;
	return r;
}

static int put_record(struct catalog_reader_mapping *mapping, struct catalog_value *record,
		      const struct catalog_reader_place *place, struct catalog_value *marks)
{
	struct catalog_value *node = NULL;
	struct catalog_reader_place marked = *place;
	int r = map_record(mapping, record, &node, marks);
	const struct catalog_value *rejection = catalog_value_get(marks, "@reject");

	marked.is_open = catalog_value_get_bool(marks, "@open");
	mapping->has_untitled_outer |=
		place->is_outer &&
		catalog_value_type(catalog_value_get(node, "title")) == CATALOG_VALUE_NULL;
	if (r == -EBADMSG) {
		/* The text starts with "%.80s: ", the mapping's path, which goes into the other
		 * half. */
		const char *problem = mapping->error.text + strnlen(mapping->name, 80) + 2;
		char expected[160];

		(void)snprintf(expected, sizeof expected, "a record that %.100s can map",
			       mapping->name);
		return catalog_reader_sink_reject(mapping->sink, place, problem, expected);
	}
	if (r != 0)
		return r;
	if (node == NULL)
		return catalog_reader_sink_pass_over(mapping->sink);
	if (rejection != NULL)
		r = catalog_reader_sink_reject(mapping->sink, place,
					       catalog_value_get_text(rejection, "found"),
					       catalog_value_get_text(rejection, "expected"));
	else if (catalog_value_get(marks, "@schema") != NULL)
		r = put_contract(mapping, node, &marked, marks);
	else
		r = catalog_reader_datajson_put(mapping->sink, &marked,
						mapping->options->default_language, marks, node);
	catalog_value_free(node);
	return r;
}

static int each_record(void *arg, struct catalog_value *record,
		       const struct catalog_reader_place *place)
{
	struct catalog_value *marks = catalog_value_new_map();
	int r = marks == NULL ? -ENOMEM : put_record(arg, record, place, marks);

	catalog_value_free(marks);
	return r;
}

static int add_outline(void *arg, struct catalog_value *record,
		       const struct catalog_reader_place *place)
{
	struct catalog_reader_mapping *mapping = arg;
	struct catalog_value *outline = NULL;
	int r = call(mapping, "outline", record, &outline);

	(void)place;
	if (r == 0)
		r = catalog_reader_schema_add(mapping->contracts, outline);
	catalog_value_free(outline);
	return r == -EBADMSG ? 0 : r;
}

/* A contract's result depends on later ones, so a first pass adds their outlines to the run.  Only
 * the second pass reports invalid input. */
static int look_ahead(struct catalog_reader_mapping *mapping, struct catalog_reader_source *source)
{
	const struct catalog_reader_records records = {add_outline, NULL, mapping};
	struct catalog_reader_sink unused = {0};
	int r = mapping->sink->files == NULL ? catalog_reader_sink_total(mapping->sink, 0) : 0;

	if (r != 0 ||
	    (mapping->contracts = catalog_reader_files_contracts(mapping->sink->files)) == NULL)
		return -ENOMEM;
	r = catalog_reader_records_read(source, &unused, &records, &mapping->error);
	catalog_reader_sink_close(&unused);
	return r == -ENOMEM ? r : 0;
}

/* --- whole responses --------------------------------------------------------------------- */

/* Parse source as one value, which the caller owns.  Returns 0, -EBADMSG with mapping->error, -EIO,
 * -ENOMEM. */
static int parse_whole(struct catalog_reader_mapping *mapping, struct catalog_reader_source *source,
		       struct catalog_value **ret_value)
{
	uint8_t block[CATALOG_READER_SOURCE_BLOCK_BYTES];
	struct catalog_buffer text = {0};
	struct catalog_json_error error = {0};
	size_t len = 1;
	int r = catalog_reader_source_rewind(source);

	while (r == 0 && len > 0 && text.len <= CATALOG_READER_MAPPING_FILE_BYTES_MAX) {
		size_t mark = 0;

		r = catalog_reader_source_read(source, block, &len);
		if (r == 0 && text.len == 0 && len >= 3 && memcmp(block, "\xef\xbb\xbf", 3) == 0)
			mark = 3;
		if (r == 0)
			r = catalog_buffer_append(&text, block + mark, len - mark);
	}
	if (r == 0)
		r = len > 0 ? -EFBIG
			    : catalog_reader_repair_read(catalog_buffer_span(&text), ret_value,
							 &error);
	catalog_buffer_close(&text);
	if (r == -EFBIG)
		(void)snprintf(
			mapping->error.text, sizeof mapping->error.text,
			"the file is larger than %zu MiB, the limit for a mapping that defines "
			"records; extract the records with `jq -c` and remove that definition",
			CATALOG_READER_MAPPING_FILE_BYTES_MAX >> 20);
	else if (r == -E2BIG)
		(void)snprintf(mapping->error.text, sizeof mapping->error.text,
			       "the JSON is nested more than %d levels deep",
			       CATALOG_VALUE_DEPTH_MAX);
	else if (r == -EBADMSG)
		(void)snprintf(
			mapping->error.text, sizeof mapping->error.text,
			"line %zu, column %zu: %s; a mapping that defines records needs a file "
			"with one JSON value",
			error.line, error.column, error.text);
	return r == -EFBIG || r == -E2BIG ? -EBADMSG : r;
}

/* Returns as call(). */
static int find_next(struct catalog_reader_mapping *mapping, const struct catalog_value *response,
		     struct catalog_reader_mapping_page *page)
{
	struct catalog_value *next = NULL;
	int r = call(mapping, "next", response, &next);
	const char *link = catalog_value_text(next);

	if (link != NULL && link[0] != '\0') {
		page->next = next;
		return 0;
	}
	if (link == NULL && catalog_value_type(next) != CATALOG_VALUE_NULL)
		r = refuse(mapping, "next", next, "expected a URL, such as \"?page=2\", or null");
	catalog_value_free(next);
	return r;
}

/* Returns as call(). */
static int find_total(struct catalog_reader_mapping *mapping, const struct catalog_value *response,
		      struct catalog_reader_mapping_page *page)
{
	struct catalog_value *total = NULL;
	int r = call(mapping, "total", response, &total);

	if (catalog_value_type(total) == CATALOG_VALUE_INT && catalog_value_int(total) >= 0)
		page->total = (uint64_t)catalog_value_int(total);
	else if (catalog_value_type(total) != CATALOG_VALUE_NULL)
		r = refuse(mapping, "total", total, "expected a whole number or null");
	catalog_value_free(total);
	return r;
}

int catalog_reader_mapping_page_init(struct catalog_reader_mapping *mapping,
				     struct catalog_reader_source *source,
				     struct catalog_reader_mapping_page *ret_page,
				     struct catalog_reader_error *ret_error)
{
	struct catalog_reader_mapping_page page = {.has_next = mapping->has_next,
						   .has_total = mapping->has_total};
	struct catalog_value *response = NULL;
	int r = mapping->has_records ? parse_whole(mapping, source, &response) : -ENOENT;

	if (r == 0)
		r = catalog_reader_filter_all(mapping->filter, "records", response,
					      CATALOG_READER_SINK_RECORDS_MAX, &page.records,
					      &mapping->error);
	/* An empty page ends the list, so `next` may simply count on. */
	if (r == 0 && page.has_next && catalog_value_count(page.records) > 0)
		r = find_next(mapping, response, &page);
	if (r == 0 && !page.has_next && catalog_reader_records_has_more(response)) {
		page.next = catalog_value_new_string(""); /* there is one, at an unknown URL */
		r = page.next == NULL ? -ENOMEM : 0;
	}
	if (r == 0 && page.has_total)
		r = find_total(mapping, response, &page);
	catalog_value_free(response);
	if (r == -EBADMSG)
		*ret_error = mapping->error;
	if (r != 0) {
		catalog_reader_mapping_page_close(&page);
		return r;
	}
	*ret_page = page;
	return 0;
}

void catalog_reader_mapping_page_close(struct catalog_reader_mapping_page *page)
{
	catalog_value_free(page->records);
	catalog_value_free(page->next);
	*page = (struct catalog_reader_mapping_page){0};
}

static int read_whole(struct catalog_reader_mapping *mapping, struct catalog_reader_source *source,
		      struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_place place = {0};
	struct catalog_reader_mapping_page page = {0};
	int r = catalog_reader_mapping_page_init(mapping, source, &page, ret_error);

	if (r == 0 && page.next != NULL)
		r = catalog_reader_sink_next(mapping->sink, catalog_value_text(page.next));
	if (r == 0 && page.total > 0)
		r = catalog_reader_sink_total(mapping->sink, page.total);
	for (size_t i = 0; r == 0 && i < catalog_value_count(page.records); i++) {
		const struct catalog_value *record = catalog_value_at(page.records, i, NULL);

		r = each_record(mapping, (struct catalog_value *)(uintptr_t)record,
				&place); /* ours */
	}
	catalog_reader_mapping_page_close(&page);
	return r;
}

static void note_links(const struct catalog_reader_options *options, uint64_t count)
{
	if (count == 0)
		return;
	catalog_reader_sink_note(options, "links", "", NULL,
				 "%llu relative link%s omitted; use --base URL to set the location "
				 "of the portal or the files",
				 (unsigned long long)count, count == 1 ? "" : "s");
}

/* A user's mapping that took a whole response for one record probably lacks `records`. */
static void note_outer(const struct catalog_reader_mapping *mapping)
{
	if (mapping->options->mapping != NULL && mapping->has_untitled_outer &&
	    mapping->sink->count == 1)
		catalog_reader_sink_note(
			mapping->options, "rows", "", NULL,
			"the whole file was read as one record; if it contains a list of records, "
			"add the path of the list to the mapping, as in \"def records: "
			".response.docs[];\"");
}

int catalog_reader_mapping_read(struct catalog_reader_mapping *mapping,
				struct catalog_reader_source *source,
				const struct catalog_reader_options *options,
				struct catalog_reader_sink *sink,
				struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_records records = {each_record, NULL, mapping};
	int r;

	mapping->options = options;
	mapping->sink = sink;
	mapping->has_untitled_outer = false;
	mapping->convert = (struct catalog_reader_convert){.base_url = options->base_url,
							   .today = options->today};
	r = mapping->is_built_in && mapping->has_outline ? look_ahead(mapping, source) : 0;
	if (r != 0 || sink->each == NULL)
		return r;
	r = mapping->has_records ? read_whole(mapping, source, ret_error)
				 : catalog_reader_records_read(source, sink, &records, ret_error);
	note_links(options, mapping->convert.links_without_host);
	note_outer(mapping);
	return r;
}
