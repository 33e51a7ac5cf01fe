/* A page may describe datasets for search engines as schema.org JSON-LD in a script, and many
 * "export to Excel" functions produce a page with one table.  So the page is parsed for scripts
 * and, if they describe no dataset, again for tables.  The first table with a title column is read.
 * Tables that contain other tables are treated as page layout. */
#include "catalog/reader/core/format.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <libxml/HTMLparser.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/reader/css.h"
#include "catalog/reader/table/whole/describe.h"
#include "catalog/reader/table/heading.h"
#include "catalog/reader/table/whole/table.h"
#include "catalog/reader/workbook/sheet.h"

#define SCRIPTS_BYTES_MAX ((size_t)CATALOG_READER_RECORD_BYTES_MAX)
#define SHEET_BYTES_MAX   ((uint64_t)1024 * 1024 * 1024)
#define CELLS_MAX         CATALOG_READER_ROWS_CELLS_MAX
#define SPAN_MAX          10000 /* maximum rowspan */

struct reading {
	const struct catalog_reader_options *options;
	struct catalog_reader_sink *sink;
	struct catalog_reader_error *error;
	htmlParserCtxtPtr parser;
	bool wants_tables;
	bool is_refused; /* no table has a title column, so the first is only described */
	struct catalog_reader_error refusal; /* of the first table that lacks evidence */
	int result;                          /* 0, or the error that stopped parsing */

	struct catalog_buffer text; /* of the open script or cell */
	bool is_open;               /* a script or cell is open */
	bool is_too_long;

	struct catalog_reader_sheet *sheet; /* of the innermost table; NULL outside */
	uint64_t row;                       /* from 1 */
	size_t column;
	uint32_t covered[CELLS_MAX]; /* remaining rowspan in each column */
	size_t columns;              /* span of the open cell */
	uint64_t rows;
	size_t head_columns;        /* declared by <col> so far */
	struct catalog_buffer link; /* of the open cell */
	bool is_link_struck, is_in_link;
	bool is_marked; /* the last mark in the text says that it is struck */
	bool is_table_hidden, is_row_hidden, is_cell_hidden;
	bool is_cell_struck;    /* it is hidden, although its row and column are not */
	bool hidden[CELLS_MAX]; /* columns */
	bool is_of_excel, has_unread_style;
	struct catalog_reader_css css;
	bool was_read;  /* a table has been read */
	size_t tables;  /* so far */
	bool is_unseen; /* inside an element that is not displayed */
};

static void stop(struct reading *reading, int r)
{
	if (reading->result == 0 && r != 0) {
		reading->result = r;
		xmlStopParser(reading->parser);
	}
}

static const char *attribute(const xmlChar **attributes, const char *name)
{
	for (size_t i = 0; attributes != NULL && attributes[i] != NULL; i += 2)
		if (strcasecmp((const char *)attributes[i], name) == 0)
			return (const char *)attributes[i + 1];
	return NULL;
}

static void append(struct reading *reading, const char *text, size_t len)
{
	if (!reading->is_open || reading->result != 0)
		return;
	if (reading->text.len + len > SCRIPTS_BYTES_MAX)
		reading->is_too_long = true;
	else
		stop(reading, catalog_buffer_append(&reading->text, text, len));
}

static void open_text(struct reading *reading)
{
	reading->text.len = 0;
	reading->is_open = true;
	reading->is_too_long = false;
}

/* --- scripts ----------------------------------------------------------------------------- */

/* A script that describes no dataset (a menu, a company) is skipped without an error. */
static void read_script(struct reading *reading)
{
	struct catalog_reader_source source;
	struct catalog_reader_error error;
	int r;

	reading->is_open = false;
	if (reading->is_too_long)
		stop(reading, catalog_reader_sink_reject(
				      reading->sink, &(struct catalog_reader_place){0},
				      "a JSON-LD script that is too large",
				      "a script of at most 8 MiB; save it as a separate file"));
	if (reading->is_too_long || reading->text.len == 0)
		return;
	r = catalog_reader_source_of_bytes(catalog_buffer_span(&reading->text), &source);
	if (r == 0) {
		r = catalog_reader_jsonld_read(&source, reading->options, reading->sink, &error);
		catalog_reader_source_close(&source);
	}
	stop(reading, r == -EBADMSG ? 0 : r);
}

static void read_style(struct reading *reading)
{
	int r = reading->is_too_long ? -E2BIG : catalog_buffer_append(&reading->text, "", 1);

	reading->is_open = false;
	if (r == 0)
		r = catalog_reader_css_add(&reading->css, (char *)reading->text.bytes);
	reading->has_unread_style |= r == -E2BIG;
	stop(reading, r == -E2BIG ? 0 : r);
}

/* --- tables ------------------------------------------------------------------------------ */

static void begin_table(struct reading *reading)
{
	catalog_reader_sheet_free(reading->sheet);
	reading->sheet = NULL;
	reading->row = 0;
	reading->column = 0;
	reading->head_columns = 0;
	reading->is_table_hidden = catalog_reader_css_look(&reading->css).is_hidden;
	reading->is_open = false;
	memset(reading->covered, 0, sizeof reading->covered);
	memset(reading->hidden, 0, sizeof reading->hidden);
	stop(reading, catalog_reader_sheet_new(reading->options->temporary_dir, SHEET_BYTES_MAX,
					       &reading->sheet));
	if (reading->sheet != NULL)
		catalog_reader_sheet_keep_gaps(reading->sheet);
}

/* Count and report a table of datasets that follows the one that was read. */
static void skip_table(struct reading *reading, const struct catalog_reader_heading *header)
{
	char name[40];

	if (header->known == 0)
		return;
	reading->sink->rest.totals[CATALOG_INPUT_SHEETS]++;
	(void)snprintf(name, sizeof name, "table %zu", reading->tables);
	catalog_reader_sink_note(reading->options, "sheet", name, NULL,
				 "table skipped because only the first table of datasets in a page "
				 "is read; copy all tables into one workbook");
}

/* Read the table if it has a title column. */
static void end_table(struct reading *reading)
{
	struct catalog_reader_heading header = {0};
	struct catalog_reader_rows rows;
	int r = 0;

	if (reading->sheet == NULL || reading->result != 0 ||
	    (reading->was_read && reading->is_refused))
		return;
	reading->tables++;
	r = catalog_reader_sheet_rows(reading->sheet, &rows);
	if (r == 0)
		r = catalog_reader_heading_find(&rows, reading->options, &header);
	if (r == 0 && reading->was_read)
		skip_table(reading, &header);
	else if (r == 0 && reading->is_refused)
		reading->was_read = catalog_reader_describe_score(&rows) > 0 &&
				    catalog_reader_describe_refused(&rows, NULL, reading->options);
	else if (r == 0 && header.known > 0) {
		reading->was_read = true;
		r = catalog_reader_table_read(&rows, reading->options, reading->sink,
					      reading->error);
		catalog_input_counts_add(&reading->sink->rest, CATALOG_INPUT_SHEETS,
					 CATALOG_INPUT_PUBLISHED, r == 0);
	}
	if (r == 0 && header.is_too_wide && !reading->is_refused)
		(void)catalog_reader_heading_refuse(&header, &reading->refusal); /* the message */
	if (r == -ENOMSG) { /* a later table may be the catalogue */
		if (reading->refusal.text[0] == '\0')
			reading->refusal = *reading->error;
		*reading->error = (struct catalog_reader_error){0};
		reading->was_read = false;
		r = 0;
	}
	catalog_reader_sheet_free(reading->sheet);
	reading->sheet = NULL;
	stop(reading, r);
}

static void begin_row(struct reading *reading)
{
	reading->row++;
	reading->column = 0;
	reading->is_row_hidden = catalog_reader_css_look(&reading->css).is_hidden;
	if (reading->is_row_hidden)
		catalog_reader_sheet_hide_row(reading->sheet);
}

static void end_row(struct reading *reading)
{
	for (size_t i = 0; i < CELLS_MAX; i++)
		reading->covered[i] -= reading->covered[i] > 0;
	stop(reading, catalog_reader_sheet_end_row(reading->sheet, reading->row, 1));
}

/* Parse a span attribute, clamped to the range from 1 to most. */
static uint32_t span_of(const xmlChar **attributes, const char *name, uint32_t most)
{
	const char *text = attribute(attributes, name);
	unsigned long span = text == NULL ? 1 : strtoul(text, NULL, 10);

	return span < 1 ? 1 : span > most ? most : (uint32_t)span;
}

static void hide_columns(struct reading *reading, size_t first, size_t count)
{
	for (size_t i = first; i < first + count && i < CELLS_MAX; i++)
		reading->hidden[i] = true;
	catalog_reader_sheet_hide_columns(reading->sheet, first, first + count - 1);
}

static void begin_column(struct reading *reading, const xmlChar **attributes)
{
	const size_t count = span_of(attributes, "span", CELLS_MAX);

	if (catalog_reader_css_look(&reading->css).is_hidden && !reading->is_table_hidden)
		hide_columns(reading, reading->head_columns, count);
	reading->head_columns += count;
}

static void begin_cell(struct reading *reading, bool is_heading, const xmlChar **attributes)
{
	while (reading->column < CELLS_MAX && reading->covered[reading->column] > 0)
		reading->column++;
	reading->columns = span_of(attributes, "colspan", CELLS_MAX);
	reading->rows = span_of(attributes, "rowspan", SPAN_MAX);
	reading->link.len = 0;
	reading->is_marked = reading->is_link_struck = false;
	reading->is_cell_hidden = catalog_reader_css_look(&reading->css).is_hidden;
	reading->is_cell_struck = reading->is_cell_hidden && !reading->is_row_hidden;
	if (reading->is_cell_struck && (reading->row == 1 || (is_heading && reading->column > 0)))
		hide_columns(reading, reading->column, reading->columns);
	reading->is_cell_struck &= reading->column < CELLS_MAX && !reading->hidden[reading->column];
	open_text(reading);
}

/* Collapse runs of white space, as a browser does, but keep line breaks. */
static void squeeze(struct catalog_buffer *text)
{
	size_t used = 0;

	for (size_t i = 0; i < text->len; i++) {
		char byte = (char)text->bytes[i];
		bool is_space = byte == ' ' || byte == '\t' || byte == '\n';
		bool was_space =
			used == 0 || text->bytes[used - 1] == ' ' || text->bytes[used - 1] == '\n';

		if (is_space && was_space) {
			if (byte == '\n' && used > 0)
				text->bytes[used - 1] = '\n';
			continue;
		}
		text->bytes[used++] = (uint8_t)(byte == '\t' ? ' ' : byte);
	}
	while (used > 0 && (text->bytes[used - 1] == ' ' || text->bytes[used - 1] == '\n'))
		used--;
	text->len = used;
}

static void end_cell(struct reading *reading)
{
	const enum catalog_reader_struck struck =
		catalog_reader_struck_resolve(&reading->text, false, true);
	int r;

	squeeze(&reading->text);
	r = catalog_reader_sheet_put(reading->sheet, reading->column,
				     catalog_buffer_span(&reading->text));
	catalog_reader_sheet_strike(reading->sheet, reading->column, struck);
	if (r == 0 && (struck != CATALOG_READER_STRUCK_PARTLY || !reading->is_link_struck))
		r = catalog_reader_sheet_link(reading->sheet, reading->column, reading->row,
					      catalog_buffer_span(&reading->link));
	if (r == 0)
		r = catalog_reader_sheet_merge(reading->sheet, reading->column, reading->row,
					       reading->row + reading->rows - 1);
	for (size_t i = 0; i < reading->columns && reading->column < CELLS_MAX; i++)
		reading->covered[reading->column++] = (uint32_t)reading->rows;
	reading->is_open = false;
	stop(reading, r);
}

/* Whether the innermost element is a hidden part of its cell.  Excel writes the end of a text that
 * is too long for its column like that, but shows it again. */
static bool is_hidden_part(const struct reading *reading)
{
	return catalog_reader_css_look(&reading->css).is_hidden && !reading->is_cell_hidden &&
	       !reading->is_of_excel;
}

/* Keep the first link of a cell that is not struck through, or else a struck one. */
static void take_link(struct reading *reading, const char *url)
{
	if (url == NULL || strncasecmp(url, "http", 4) != 0 || is_hidden_part(reading) ||
	    (reading->link.len > 0 && !reading->is_link_struck))
		return;
	reading->link.len = 0;
	reading->is_in_link = true;
	reading->is_link_struck = catalog_reader_css_look(&reading->css).is_struck;
	stop(reading, catalog_buffer_append(&reading->link, url, strlen(url)));
}

static void take_text(struct reading *reading, const char *text, size_t len)
{
	const bool is_struck =
		reading->is_cell_struck || catalog_reader_css_look(&reading->css).is_struck;

	if (reading->is_unseen || !reading->is_open || is_hidden_part(reading) ||
	    reading->text.len > SCRIPTS_BYTES_MAX)
		return;
	if (is_struck != reading->is_marked)
		stop(reading, catalog_reader_struck_mark(&reading->text,
							 is_struck ? CATALOG_READER_STRUCK_YES
								   : CATALOG_READER_STRUCK_NO));
	reading->is_marked = is_struck;
	reading->is_link_struck |= reading->is_in_link && is_struck;
	append(reading, text, len);
}

/* --- elements ---------------------------------------------------------------------------- */

/* Whether an element starts a new line. */
static bool is_line(const char *name)
{
	static const char *const names[] = {"br", "p",  "div", "li", "tr",
					    "ul", "ol", "h1",  "h2", "h3"};

	return catalog_one_of_texts(name, names, COUNT(names));
}

/* Whether an element's content is not part of the page's text.  LibreOffice writes cell comments,
 * which are internal notes, as <comment> elements. */
static bool is_unseen(const char *name)
{
	return strcmp(name, "comment") == 0 || strcmp(name, "style") == 0 ||
	       strcmp(name, "script") == 0;
}

/* The first pass collects scripts and style sheets. */
static void begin_first_pass(struct reading *reading, const char *name, const xmlChar **attributes)
{
	const char *type = attribute(attributes, "type"), *media = attribute(attributes, "media");
	const char *content = attribute(attributes, "content");

	if (strcmp(name, "script") == 0
		    ? type != NULL && strncasecmp(type, "application/ld+json", 19) == 0
		    : strcmp(name, "style") == 0 &&
			      (media == NULL || strcasecmp(media, "print") != 0))
		open_text(reading);
	reading->is_of_excel |=
		strcmp(name, "meta") == 0 && content != NULL && strcmp(content, "Excel.Sheet") == 0;
}

static void enter(struct reading *reading, const char *name, const xmlChar **attributes)
{
	struct catalog_reader_css_element element = {name, attribute(attributes, "id"),
						     attribute(attributes, "class"),
						     attribute(attributes, "style"), false};

	for (size_t i = 0; attributes != NULL && attributes[i] != NULL; i += 2)
		element.is_hidden |= strcasecmp((const char *)attributes[i], "hidden") == 0;
	stop(reading, catalog_reader_css_enter(&reading->css, &element));
}

static void on_begin(void *arg, const xmlChar *element, const xmlChar **attributes)
{
	struct reading *reading = arg;
	const char *name = (const char *)element;

	if (reading->result != 0)
		return;
	if (!reading->wants_tables) {
		begin_first_pass(reading, name, attributes);
		return;
	}
	enter(reading, name, attributes);
	reading->is_unseen = reading->is_unseen || is_unseen(name);
	if (strcmp(name, "table") == 0)
		begin_table(reading);
	if (reading->sheet == NULL)
		return;
	if (strcmp(name, "tr") == 0)
		begin_row(reading);
	else if (strcmp(name, "col") == 0)
		begin_column(reading, attributes);
	else if (strcmp(name, "td") == 0 || strcmp(name, "th") == 0)
		begin_cell(reading, name[1] == 'h', attributes);
	else if (reading->is_open && strcmp(name, "a") == 0)
		take_link(reading, attribute(attributes, "href"));
	else if (is_line(name))
		append(reading, "\n", 1);
}

static void on_end(void *arg, const xmlChar *element)
{
	struct reading *reading = arg;
	const char *name = (const char *)element;

	if (reading->result != 0)
		return;
	if (!reading->wants_tables) {
		if (reading->is_open && strcmp(name, "script") == 0)
			read_script(reading);
		else if (reading->is_open && strcmp(name, "style") == 0)
			read_style(reading);
		return;
	}
	catalog_reader_css_leave(&reading->css);
	reading->is_in_link &= strcmp(name, "a") != 0;
	if (is_unseen(name) || strcmp(name, "td") == 0 || strcmp(name, "th") == 0)
		reading->is_unseen = false;
	if (reading->sheet == NULL)
		return;
	if (reading->is_open && (strcmp(name, "td") == 0 || strcmp(name, "th") == 0))
		end_cell(reading);
	else if (strcmp(name, "tr") == 0)
		end_row(reading);
	else if (strcmp(name, "table") == 0)
		end_table(reading);
	else if (is_line(name))
		append(reading, "\n", 1);
}

static void on_text(void *arg, const xmlChar *text, int len)
{
	const struct reading *reading = arg;

	(reading->wants_tables ? take_text : append)(arg, (const char *)text,
						     len > 0 ? (size_t)len : 0);
}

/* Parse source from the start, passing SAX events to reading. */
static int parse(struct reading *reading, struct catalog_reader_source *source)
{
	char block[CATALOG_READER_SOURCE_BLOCK_BYTES];
	xmlSAXHandler handler = {.startElement = on_begin,
				 .endElement = on_end,
				 .characters = on_text,
				 .ignorableWhitespace = on_text,
				 .cdataBlock = on_text};
	size_t len = 1;
	int r = catalog_reader_source_rewind(source);

	reading->parser =
		htmlCreatePushParserCtxt(&handler, reading, NULL, 0, NULL, XML_CHAR_ENCODING_UTF8);
	if (reading->parser == NULL)
		return -ENOMEM;
	(void)htmlCtxtUseOptions(reading->parser,
				 HTML_PARSE_RECOVER | HTML_PARSE_NOERROR | HTML_PARSE_NOWARNING |
					 HTML_PARSE_NONET |
					 HTML_PARSE_IGNORE_ENC); /* already UTF-8 */
	while (r == 0 && len > 0 && reading->result == 0) {
		r = catalog_reader_source_read(source, block, &len);
		if (r == 0) /* invalid HTML is ignored */
			(void)htmlParseChunk(reading->parser, block, (int)len, len == 0);
	}
	htmlFreeParserCtxt(reading->parser);
	return r != 0 ? r : reading->result;
}

int catalog_reader_html_read(struct catalog_reader_source *source,
			     const struct catalog_reader_options *options,
			     struct catalog_reader_sink *sink,
			     struct catalog_reader_error *ret_error)
{
	struct reading reading = {.options = options, .sink = sink, .error = ret_error};
	int r = parse(&reading, source);

	if (r == 0 && sink->count == 0 && reading.has_unread_style) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the style sheets of the web page are too large to find its hidden rows; "
			 "open "
			 "it in a spreadsheet program and save it as .xlsx");
		r = -EBADMSG;
	}
	if (r == 0 && sink->count == 0) {
		reading.wants_tables = true;
		r = parse(&reading, source);
	}
	if (r == 0 && sink->count == 0 && !reading.was_read) {
		reading.is_refused = true;
		if (options->described != NULL)
			(void)parse(&reading, source); /* the description is optional */
		snprintf(ret_error->text, sizeof ret_error->text, "%s",
			 reading.refusal.text[0] != '\0' ? reading.refusal.text
							 : "no datasets found in the web page: it "
							   "has no table with a title column "
							   "and no schema.org JSON-LD; use the URL "
							   "of the portal, or a data.json, "
							   "DCAT, CSV or .xlsx file");
		r = -EBADMSG;
	}
	catalog_reader_sheet_free(reading.sheet);
	catalog_buffer_close(&reading.text);
	catalog_buffer_close(&reading.link);
	catalog_reader_css_close(&reading.css);
	return r;
}
