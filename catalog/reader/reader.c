#include "catalog/reader/reader.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "catalog/reader/core/dates.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/detect.h"
#include "catalog/reader/core/files.h"
#include "catalog/reader/core/format.h"
#include "catalog/reader/json/formats.h"
#include "catalog/reader/json/mapping.h"
#include "catalog/reader/magic.h"
#include "catalog/reader/archive.h"
#include "catalog/reader/plain_xml.h"
#include "catalog/reader/readme.h"
#include "catalog/reader/table/layout.h"
#include "catalog/reader/workbook/workbook.h"
#include "catalog/reader/yaml.h"
#include "catalog/vocabulary/reader_language.h"

static const char *const names[] = {
	[CATALOG_READER_AUTO] = "auto",     [CATALOG_READER_DATAJSON] = "datajson",
	[CATALOG_READER_CKAN] = "ckan",     [CATALOG_READER_JSONLD] = "jsonld",
	[CATALOG_READER_TURTLE] = "turtle", [CATALOG_READER_NTRIPLES] = "ntriples",
	[CATALOG_READER_RDFXML] = "rdfxml", [CATALOG_READER_XML] = "xml",
	[CATALOG_READER_CSV] = "csv",       [CATALOG_READER_WORKBOOK] = "workbook",
	[CATALOG_READER_HTML] = "html",     [CATALOG_READER_OBJECTS] = "objects",
	[CATALOG_READER_YAML] = "yaml",     [CATALOG_READER_README] = "readme",
	[CATALOG_READER_NATIVE] = "native",
};

const char *catalog_reader_format_name(enum catalog_reader_format format)
{
	return format < CATALOG_READER_PORTAL ? names[format] : catalog_reader_formats_name(format);
}

int catalog_reader_format_named(const char *name, enum catalog_reader_format *ret_format)
{
	const char *known;

	for (enum catalog_reader_format i = 0; (known = catalog_reader_format_name(i)) != NULL; i++)
		if (strcmp(name, known) == 0) {
			*ret_format = i;
			return 0;
		}
	return -EINVAL;
}

static int read_mapped(struct catalog_reader_source *source,
		       const struct catalog_reader_options *options,
		       struct catalog_reader_sink *sink, struct catalog_reader_error *ret_error)
{
	struct catalog_reader_mapping *own = NULL;
	struct catalog_reader_mapping **mapping =
		options->compiled != NULL ? options->compiled : &own;
	int r = 0;

	if (*mapping == NULL || !catalog_reader_mapping_fits(*mapping, options)) {
		catalog_reader_mapping_free(*mapping);
		*mapping = NULL;
		r = catalog_reader_mapping_new(options, mapping, ret_error);
	}
	if (r == 0)
		r = catalog_reader_mapping_read(*mapping, source, options, sink, ret_error);
	catalog_reader_mapping_free(own);
	return r;
}

/* Refuse a document with invalid bytes.  Its parser would garble the text, or name another cause.
 * Returns 0, -EBADMSG, -EIO. */
static int check_bytes(struct catalog_reader_source *source, struct catalog_reader_error *ret_error)
{
	char block[CATALOG_READER_SOURCE_BLOCK_BYTES + 4];
	size_t have = 0, len = 1, i;
	uint64_t line = 1;
	int r = catalog_reader_source_rewind(source);

	while (r == 0 && len > 0 &&
	       (r = catalog_reader_source_read(source, block + have, &len)) == 0) {
		uint32_t character;
		int used;

		have += len;
		for (i = 0; (used = catalog_utf8_next(block + i, have - i, &character)) > 0;
		     i += (size_t)used)
			line += character == '\n';
		have -= i;
		if (have >= 4 || (have > 0 && len == 0)) {
			snprintf(ret_error->text, sizeof ret_error->text,
				 "line %" PRIu64 ": " CATALOG_READER_ENCODING_INVALID, line);
			return -EBADMSG;
		}
		memmove(block, block + i, have);
	}
	return r != 0 ? r : catalog_reader_source_rewind(source);
}

/* Read metadata in XML or, if it is of no known format, a table. */
static int read_xml(struct catalog_reader_source *source,
		    const struct catalog_reader_options *options, struct catalog_reader_sink *sink,
		    struct catalog_reader_error *ret_error)
{
	int r = catalog_reader_envelope_read(source, options, sink, ret_error);

	if (r == -ENOENT && (r = check_bytes(source, ret_error)) == 0)
		r = catalog_reader_plain_xml_read(source, options, sink, ret_error);
	return r == -ENOENT ? -EBADMSG : r; /* *ret_error says what it is */
}

static int dispatch(struct catalog_reader_source *source,
		    const struct catalog_reader_options *options, struct catalog_reader_sink *sink,
		    struct catalog_reader_error *ret_error)
{
	if (options->format >= CATALOG_READER_PORTAL)
		return read_mapped(source, options, sink, ret_error);
	switch (options->format) {
	case CATALOG_READER_DATAJSON:
		return catalog_reader_datajson_read(source, options, sink, ret_error);
	case CATALOG_READER_CKAN: return catalog_reader_ckan_read(source, options, sink, ret_error);
	case CATALOG_READER_JSONLD:
		return catalog_reader_jsonld_read(source, options, sink, ret_error);
	case CATALOG_READER_TURTLE:
	case CATALOG_READER_NTRIPLES:
	case CATALOG_READER_RDFXML:
		return catalog_reader_rdf_read(source, options, options->format, sink, ret_error);
	case CATALOG_READER_XML: return read_xml(source, options, sink, ret_error);
	case CATALOG_READER_CSV: return catalog_reader_csv_read(source, options, sink, ret_error);
	case CATALOG_READER_WORKBOOK:
		return catalog_reader_workbook_read(source, options, sink, ret_error);
	case CATALOG_READER_HTML: return catalog_reader_html_read(source, options, sink, ret_error);
	case CATALOG_READER_OBJECTS:
		return catalog_reader_objects_read(source, options, sink, ret_error);
	case CATALOG_READER_NATIVE:
		return catalog_reader_native_read(source, options, sink, ret_error);
	case CATALOG_READER_YAML: /* was turned into JSON */
	case CATALOG_READER_README:
	case CATALOG_READER_PORTAL:
	case CATALOG_READER_AUTO: break;
	}
	assert(options->format != CATALOG_READER_AUTO);
	return -EINVAL;
}

static void describe(const struct catalog_reader_options *options, struct catalog_reader_fact fact)
{
	if (options->described != NULL)
		options->described(options->described_arg, &fact);
}

static void describe_encoding(const struct catalog_reader_options *options,
			      const struct catalog_reader_encoding *encoding)
{
	describe(options,
		 (struct catalog_reader_fact){
			 .kind = CATALOG_READER_FACT_ENCODING,
			 .name = encoding->name[0] == '\0' ? "UTF-8" : encoding->name,
			 .is_guessed = encoding->is_guessed,
			 .samples = {encoding->example[0] != '\0' ? encoding->example : NULL,
				     encoding->other[0] != '\0' ? encoding->other : NULL,
				     encoding->other[0] != '\0' ? encoding->other_example : NULL}});
	if (encoding->is_guessed)
		catalog_reader_sink_note(options, "encoding", encoding->name, NULL,
					 "the file is not UTF-8 and was read in this encoding; use "
					 "--encoding NAME to select another encoding%s%s",
					 encoding->example[0] != '\0' ? " if this looks wrong: "
								      : "",
					 encoding->example);
}

static void describe_result(const struct catalog_reader_options *options,
			    const struct catalog_reader_dates *dates)
{
	describe(options,
		 (struct catalog_reader_fact){.kind = CATALOG_READER_FACT_FORMAT,
					      .name = catalog_reader_format_name(options->format)});
	if (dates->order != CATALOG_DATE_ORDER_NONE)
		describe(options, (struct catalog_reader_fact){.kind = CATALOG_READER_FACT_DATES,
							       .order = dates->order,
							       .unclear = dates->unclear,
							       .samples = {dates->example}});
}

static void note_dates(const struct catalog_reader_options *options,
		       const struct catalog_reader_dates *dates)
{
	if (dates->unclear == 0)
		return;
	catalog_reader_sink_note(options, "dates", "", NULL,
				 "%" PRIu64
				 " date%s such as %s omitted because the order of day and month is "
				 "ambiguous; write dates as YYYY-MM-DD",
				 dates->unclear, dates->unclear == 1 ? "" : "s", dates->example);
}

static void note_passed_over(const struct catalog_reader_options *options, uint64_t count)
{
	bool is_one = count == 1;

	if (count == 0)
		return;
	catalog_reader_sink_note(
		options, "rows", "", "type",
		"%" PRIu64 " record%s something other than a dataset (such as a paper or a map) "
		"and %s skipped",
		count, is_one ? " describes" : "s describe", is_one ? "was" : "were");
}

static void note_hosts(const struct catalog_reader_options *options,
		       const struct catalog_reader_hosts *hosts)
{
	if (hosts->left_out == 0 || hosts->is_told)
		return;
	catalog_reader_sink_note(options, "links", "", NULL,
				 "%" PRIu64
				 " relative link%s such as %s omitted; use --base URL to set the "
				 "location of the portal or the files",
				 hosts->left_out, hosts->left_out == 1 ? "" : "s", hosts->example);
}

/* Whether dates stand in columns, which show how they are meant, or are as we write them. */
static bool has_own_dates(enum catalog_reader_format format)
{
	return format == CATALOG_READER_CSV || format == CATALOG_READER_WORKBOOK ||
	       format == CATALOG_READER_HTML || format == CATALOG_READER_OBJECTS ||
	       format == CATALOG_READER_NATIVE;
}

/* Unpack and decode a source, and find out its format unless that is given.  *ret_syntax is
 * the format before YAML or a README is converted. */
static int settle(struct catalog_reader_source *source,
		  const struct catalog_reader_options *options, enum catalog_reader_format *format,
		  enum catalog_reader_format *ret_syntax, struct catalog_reader_error *ret_error)
{
	bool is_binary;
	int r = catalog_reader_archive_open(source, options->temporary_dir, ret_error);

	if (r != 0)
		return r;
	is_binary = catalog_reader_workbook_is(source->file);
	if (*format == CATALOG_READER_AUTO && is_binary)
		*format = CATALOG_READER_WORKBOOK;
	if (*format == CATALOG_READER_AUTO && catalog_reader_magic_is(source->file, ret_error))
		return -EBADMSG;
	if (*format != CATALOG_READER_WORKBOOK || !is_binary) /* which says it itself */
		r = catalog_reader_source_decode(source, options->encoding, options);
	if (r == -EINVAL)
		snprintf(ret_error->text, sizeof ret_error->text,
			 "unknown encoding \"%.80s\"; use a name such as windows-1252, GB18030, "
			 "Big5 or Shift_JIS",
			 options->encoding != NULL ? options->encoding : options->saved_encoding);
	if (r == 0 && (*format != CATALOG_READER_WORKBOOK || !is_binary))
		describe_encoding(options, &source->encoding);
	if (options->finds_only_encoding)
		return r;
	if (r == 0 && *format == CATALOG_READER_AUTO && options->mapping == NULL)
		r = catalog_reader_detect_format(source, options, format, ret_error);
	*ret_syntax = *format;
	if (r == 0 && (*format == CATALOG_READER_HTML || *format == CATALOG_READER_YAML ||
		       *format == CATALOG_READER_README))
		r = check_bytes(source, ret_error);
	if (r == 0 && *format == CATALOG_READER_YAML) {
		r = catalog_reader_yaml_open(source, options, ret_error);
		if (r == 0 && options->mapping == NULL)
			r = catalog_reader_detect_format(source, options, format, ret_error);
	}
	if (options->mapping != NULL)
		*format = CATALOG_READER_PORTAL;
	if (r == 0 && *format == CATALOG_READER_README) {
		r = catalog_reader_readme_open(source, options);
		*format = CATALOG_READER_OBJECTS;
	}
	return r;
}

static const char *name_format(const struct catalog_reader_options *settled,
			       enum catalog_reader_format syntax)
{
	if (settled->mapping != NULL)
		return "mapping";
	if (syntax == CATALOG_READER_README ||
	    (syntax == CATALOG_READER_YAML && settled->format < CATALOG_READER_PORTAL))
		return catalog_reader_format_name(syntax);
	return catalog_reader_format_name(settled->format);
}

/* Write the message for a limit that ended the reading.  Returns the error. */
static int name_limit(const struct catalog_reader_sink *sink, enum catalog_reader_format format,
		      struct catalog_reader_error *ret_error)
{
	if (sink->count == CATALOG_READER_SINK_RECORDS_MAX) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "too many records (limit %u); split the file",
			 CATALOG_READER_SINK_RECORDS_MAX);
		return -EBADMSG;
	}
	if (format == CATALOG_READER_HTML)
		snprintf(ret_error->text, sizeof ret_error->text,
			 "a table is too large (limit 1 GiB and 1,048,576 merged ranges); save it "
			 "as CSV");
	return -E2BIG;
}

/* Check the options that are names.  A result is unchanged if its option is absent.  Returns 0,
 * -EINVAL. */
static int parse_options(const struct catalog_reader_options *options,
			 char ret_language[CATALOG_READER_LANGUAGE_BYTES],
			 enum catalog_reader_format *ret_format,
			 struct catalog_reader_error *ret_error)
{
	if (options->default_language != NULL &&
	    catalog_reader_language_find(options->default_language, ret_language) != 0) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "unknown language \"%.80s\"; use a BCP 47 tag, such as en or pt-BR",
			 options->default_language);
		return -EINVAL;
	}
	if (options->format_name != NULL &&
	    catalog_reader_format_named(options->format_name, ret_format) != 0) {
		snprintf(ret_error->text, sizeof ret_error->text, "unknown format \"%.40s\"",
			 options->format_name);
		return -EINVAL;
	}
	if (catalog_reader_dates_order(options->date_order) == CATALOG_DATE_ORDER_NONE) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "unknown date order \"%.40s\"; use day-first or month-first",
			 options->date_order);
		return -EINVAL;
	}
	return 0;
}

/* Read an open source with options in which nothing is left to chance. */
static int read_source(struct catalog_reader_source *source,
		       const struct catalog_reader_options *options, catalog_reader_each each,
		       void *arg, struct catalog_reader_error *ret_error)
{
	struct catalog_reader_options settled = *options;
	char language[CATALOG_READER_LANGUAGE_BYTES] = "und";
	struct catalog_reader_yaml_keys keys = {.options = options, .each = each, .arg = arg};
	struct catalog_reader_sink sink = {.files = options->files};
	enum catalog_reader_format syntax = CATALOG_READER_AUTO;
	int r;

	r = parse_options(options, language, &settled.format, ret_error);
	if (r != 0)
		return r;
	settled.default_language = language;
	r = settle(source, options, &settled.format, &syntax, ret_error);
	if (options->finds_only_encoding)
		return r;
	if (r == 0 && each == NULL) {
		describe(options,
			 (struct catalog_reader_fact){.kind = CATALOG_READER_FACT_FORMAT,
						      .name = name_format(&settled, syntax)});
		settled.described = NULL;
	}
	if (r == 0 && each == NULL && strcmp(name_format(&settled, syntax), "odcs") == 0)
		return read_mapped(source, &settled, &sink, ret_error);
	if (r != 0 || each == NULL)
		return r;
	source->progress = options->progress;
	source->progress_arg = options->progress_arg;
	if (syntax == CATALOG_READER_YAML && options->noted != NULL &&
	    (settled.format == CATALOG_READER_CKAN || settled.format == CATALOG_READER_DATAJSON))
		catalog_reader_sink_init(&sink, catalog_reader_yaml_report, &keys);
	else
		catalog_reader_sink_init(&sink, each, arg);
	sink.leave_out = options->leave_out;
	sink.is_source = options->is_source;
	sink.member = options->member;
	sink.addresses = options->addresses;
	sink.format = settled.format;
	sink.needs_table = catalog_reader_layout_withholds(options);
	sink.today = options->today;
	sink.files = options->files;
	if (sink.files != NULL)
		catalog_reader_files_format(sink.files, (int)settled.format);
	sink.noted = options->noted;
	sink.noted_arg = options->noted_arg;
	sink.hosts.base_url = options->base_url;
	if (has_own_dates(settled.format))
		sink.dates.order = CATALOG_DATE_ORDER_NONE;
	else
		r = catalog_reader_dates_look(source, &sink.dates);
	if (sink.dates.order == CATALOG_DATE_ORDER_UNCLEAR)
		sink.dates.order = catalog_reader_dates_order(options->date_order);
	if (r == 0)
		r = dispatch(source, &settled, &sink, ret_error);
	if (sink.is_refused)
		*ret_error = (struct catalog_reader_error){
			.text = "the input is not a table, so the source cannot withhold its "
				"private "
				"columns and rows; use a table or, if all of this input is public, "
				"remove the source and create it again",
			.kind = CATALOG_READER_ERROR_NOT_A_TABLE};
	if (r == -ENOMSG || sink.is_refused) /* no table is a catalogue */
		r = -EBADMSG;
	describe_result(&settled, &sink.dates);
	if (options->counted != NULL)
		options->counted(options->counted_arg, name_format(&settled, syntax), &sink.rest);
	note_dates(options, &sink.dates);
	note_passed_over(options, sink.passed_over);
	note_hosts(options, &sink.hosts);
	if (r == -E2BIG)
		r = name_limit(&sink, settled.format, ret_error);
	catalog_reader_sink_close(&sink);
	catalog_value_free(keys.reported);
	return r;
}

int catalog_reader_read(const char *path, const struct catalog_reader_options *options,
			catalog_reader_each each, void *arg, struct catalog_reader_error *ret_error)
{
	struct catalog_reader_source source;
	const char *name = options->name != NULL ? options->name : path;
	int r = options->files && each ? catalog_reader_files_begin(options->files, name) : 0;

	if (r == 0)
		r = catalog_reader_source_open(path, options->temporary_dir, &source);
	if (r != 0) {
		snprintf(ret_error->text, sizeof ret_error->text, "%.200s: %s", path,
			 r == -ESPIPE   ? "not a regular file; pipe the data to standard input and "
					  "use \"-\" as the file name"
			 : r == -EISDIR ? "is a directory; specify the catalogue files in it"
					: strerror(-r));
		return r;
	}
	r = read_source(&source, options, each, arg, ret_error);
	catalog_reader_source_close(&source);
	return r;
}

int catalog_reader_read_bytes(struct catalog_span bytes,
			      const struct catalog_reader_options *options,
			      catalog_reader_each each, void *arg,
			      struct catalog_reader_error *ret_error)
{
	struct catalog_reader_source source;
	int r = options->files == NULL ? 0 : catalog_reader_files_begin(options->files, NULL);

	if (r == 0)
		r = catalog_reader_source_of_bytes(bytes, &source);

	if (r != 0)
		return r;
	r = read_source(&source, options, each, arg, ret_error);
	catalog_reader_source_close(&source);
	return r;
}
