#include "catalog/reader/workbook/workbook.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/quote.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/fact.h"
#include "catalog/reader/core/format.h"
#include "catalog/reader/table/whole/describe.h"
#include "catalog/reader/table/heading.h"
#include "catalog/reader/table/whole/join.h"
#include "catalog/reader/table/withhold_marker.h"
#include "catalog/reader/table/whole/table.h"
#include "catalog/reader/workbook/marker.h"
#include "catalog/reader/workbook/parser.h"

#define OLE2_MAGIC                                                                                 \
	"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" /* [MS-CFB]: Office before 2007, and what is encrypted  \
					    */
#define JOIN_BYTES_MAX ((uint64_t)64 * 1024 * 1024) /* of a sheet of distributions */
#define NOT_SELECTED                                                                               \
	"sheet skipped because it is not selected; give --sheet NAME for each sheet to read"

struct opened {
	struct catalog_reader_workbook workbook;
	const struct catalog_reader_options *options;
	struct catalog_reader_sink *sink;
	struct catalog_reader_parser parser;
	struct catalog_reader_workbook_gaps gaps;
	size_t read;              /* sheets so far */
	bool has_looked_for_rows; /* whether */
	bool has_rows;            /* one of them has a dataset in each row */
	size_t joined;            /* the sheet of distributions that was used; 0: none */
	size_t refused;           /* the first sheet that lacks evidence, if there is a refusal */
	struct catalog_reader_error refusal;
};

static int fail(struct catalog_reader_error *ret_error, const char *what)
{
	snprintf(ret_error->text, sizeof ret_error->text, "%s", what);
	return -EBADMSG;
}

/* --- for both formats -------------------------------------------------------------------- */

struct catalog_reader_workbook_tab *
catalog_reader_workbook_add(struct catalog_reader_workbook *workbook)
{
	return workbook->tab_count == CATALOG_READER_WORKBOOK_SHEETS_MAX
		       ? NULL
		       : &workbook->tabs[workbook->tab_count++];
}

bool catalog_reader_workbook_is_error(const char *text)
{
	static const char *const errors[] = {"#N/A",   "#REF!", "#DIV/0!", "#VALUE!",
					     "#NAME?", "#NUM!", "#NULL!",  "Err:5"};

	for (size_t i = 0; i < sizeof errors / sizeof *errors; i++)
		if (strncmp(text, errors[i], strlen(errors[i])) == 0)
			return true;
	return false;
}

struct catalog_span catalog_reader_workbook_link(const char *formula)
{
	const char *call = strstr(formula, "HYPERLINK(\""), *url, *end;

	/* Nothing but "=" or "of:=" may stand before it. */
	if (call == NULL || strcspn(formula, "(") != (size_t)(call - formula) + strlen("HYPERLINK"))
		return (struct catalog_span){NULL, 0};
	url = call + strlen("HYPERLINK(\"");
	end = strchr(url, '"');
	if (end == NULL ||
	    strchr(",;)", end[1]) == NULL) /* "https://..." & A1 is known to nobody */
		return (struct catalog_span){NULL, 0};
	return (struct catalog_span){(const uint8_t *)url, (size_t)(end - url)};
}

/* --- which file -------------------------------------------------------------------------- */

bool catalog_reader_workbook_is(FILE *file)
{
	char head[8];
	size_t len;

	if (catalog_reader_zip_is(file))
		return true;
	len = fread(head, 1, sizeof head, file);
	rewind(file);
	return len == sizeof head && memcmp(head, OLE2_MAGIC, sizeof head) == 0;
}

static int open_workbook(struct opened *opened, struct catalog_reader_error *ret_error)
{
	opened->parser.workbook = &opened->workbook;
	return catalog_reader_parser_open(&opened->parser, ret_error);
}

static void close_workbook(struct opened *opened)
{
	catalog_reader_parser_close(&opened->parser);
	free(opened->workbook.tabs);
}

/* --- what is said ------------------------------------------------------------------------ */

static void note(const struct opened *opened, const char *kind, const char *code, const char *name,
		 const char *text)
{
	catalog_reader_sink_note(opened->options, kind, name, code, "%s", text);
}

static void note_gaps(const struct opened *opened, const char *name)
{
	const struct catalog_reader_workbook_gaps *gaps = &opened->gaps;
	char text[200];

	snprintf(text, sizeof text,
		 "%" PRIu64 " cell%s with an error such as #REF! or #N/A read as empty",
		 gaps->errors, gaps->errors == 1 ? "" : "s");
	if (gaps->errors > 0)
		note(opened, "cells", "errors", name, text);
	snprintf(text, sizeof text,
		 "%" PRIu64 " formula%s without a saved result read as empty; open the workbook "
		 "and save it again",
		 gaps->unsaved, gaps->unsaved == 1 ? "" : "s");
	if (gaps->unsaved > 0)
		note(opened, "cells", "unsaved", name, text);
}

/* Write the names of all sheets, as far as there is room. */
static void write_names(const struct catalog_reader_workbook *workbook, char *ret_text, size_t room)
{
	size_t used = 0;

	ret_text[0] = '\0';
	for (size_t i = 0; i < workbook->tab_count; i++) {
		const char *name = workbook->tabs[i].name;

		if (used + strlen(name) + sizeof ", \"\", ..." > room) {
			snprintf(ret_text + used, room - used, ", ...");
			return;
		}
		used += (size_t)snprintf(ret_text + used, room - used, "%s\"%s\"",
					 i == 0 ? "" : ", ", name);
	}
}

/* --- sheets ------------------------------------------------------------------------------ */

/* Read the rows of tab i; the caller frees *ret_sheet.  Returns -E2BIG if they are more than
 * bytes_max. */
static int open_sheet(struct opened *opened, size_t i, uint64_t bytes_max,
		      struct catalog_reader_sheet **ret_sheet,
		      struct catalog_reader_error *ret_error)
{
	struct catalog_reader_workbook *workbook = &opened->workbook;
	int r = catalog_reader_sheet_new(workbook->temporary_dir, bytes_max, ret_sheet);

	opened->gaps = (struct catalog_reader_workbook_gaps){0};
	if (r != 0)
		return r;
	catalog_reader_sheet_keep_gaps(*ret_sheet);
	if (opened->options != NULL)
		catalog_reader_sheet_keep_shown(*ret_sheet);
	r = catalog_reader_parser_read(&opened->parser, i, *ret_sheet, &opened->gaps, ret_error);
	return r == -ENOENT ? 0 : r; /* a chart has no part with cells */
}

/* Whether a sheet has a header, and a dataset in each row below it.  Of one whose names stand in a
 * column, nobody can tell whether it is a form or explains the header of another sheet. */
static int look_for_rows(struct opened *opened)
{
	const struct catalog_reader_workbook_gaps gaps = opened->gaps;
	size_t count = opened->has_looked_for_rows ? 0 : opened->workbook.tab_count;
	int r = 0;

	opened->has_looked_for_rows = true;
	for (size_t i = 0; r == 0 && !opened->has_rows && i < count; i++) {
		struct catalog_reader_heading header = {0};
		struct catalog_reader_sheet *sheet = NULL;
		struct catalog_reader_rows rows;
		struct catalog_reader_error error;

		if (opened->workbook.tabs[i].is_hidden)
			continue;
		r = open_sheet(opened, i, catalog_reader_zip_bytes_max(&opened->workbook.zip),
			       &sheet, &error);
		if (r == 0)
			r = catalog_reader_sheet_rows(sheet, &rows);
		if (r == 0)
			r = catalog_reader_heading_find(&rows, opened->options, &header);
		opened->has_rows = r == 0 && header.known > 0 && !header.is_turned;
		catalog_reader_sheet_free(sheet);
		r = r == -E2BIG || r == -EBADMSG ? 0 : r; /* said when that sheet is read */
	}
	opened->gaps = gaps;
	return r;
}

/* Whether a sheet is called "Not for publication", or "Drafts". */
static bool is_withheld(const struct opened *opened, const struct catalog_reader_workbook_tab *tab)
{
	enum catalog_reader_hidden why;

	return catalog_reader_withhold_marker_is(tab->name, CATALOG_READER_WITHHOLD_MARKER_HEADING,
						 &why) &&
	       (opened->options->leave_out & 1u << why) != 0;
}

/* Whether a list of names, separated by newlines, has this one. */
static bool is_among(const char *name, const char *names)
{
	size_t len = strlen(name);

	for (const char *at = names; at != NULL; at = (at = strchr(at, '\n')) ? at + 1 : NULL)
		if (strncmp(at, name, len) == 0 && (at[len] == '\0' || at[len] == '\n'))
			return true;
	return false;
}

static bool wants_all(const struct opened *opened)
{
	return opened->options->sheet != NULL && strcmp(opened->options->sheet, "all") == 0;
}

/* Whether tab i was added after a source's layout was confirmed, and nobody has chosen it.  An only
 * sheet is not new, because exports often put the date in its name. */
static bool is_new(const struct opened *opened, size_t i)
{
	const struct catalog_reader_options *options = opened->options;
	const char *name = opened->workbook.tabs[i].name;

	return options->known_sheets != NULL && opened->workbook.tab_count > 1 &&
	       !wants_all(opened) && !is_among(name, options->known_sheets) &&
	       !is_among(name, options->sheet);
}

/* A hash of the headings of tab i; 0 if it has no title column, or cannot be read. */
static uint64_t hash_headings(struct opened *opened, size_t i)
{
	const struct catalog_reader_workbook_gaps gaps = opened->gaps;
	struct catalog_reader_heading header = {0};
	struct catalog_reader_sheet *sheet = NULL;
	struct catalog_reader_error error;
	struct catalog_reader_rows rows;
	bool is_read = open_sheet(opened, i, catalog_reader_zip_bytes_max(&opened->workbook.zip),
				  &sheet, &error) == 0 &&
		       catalog_reader_sheet_rows(sheet, &rows) == 0 &&
		       catalog_reader_heading_find(&rows, opened->options, &header) == 0;

	catalog_reader_sheet_free(sheet);
	opened->gaps = gaps;
	return is_read && header.known > 0 ? header.names : 0;
}

/* Find a sheet of distributions after tab i.  The caller frees *ret_join, which may be NULL. */
static int find_join(struct opened *opened, size_t i, struct catalog_reader_join **ret_join,
		     size_t *ret_tab)
{
	size_t first = i;
	int r = 0;

	while (r == 0 && *ret_join == NULL && ++i < opened->workbook.tab_count) {
		const struct catalog_reader_workbook_tab *tab = &opened->workbook.tabs[i];
		uint64_t bytes_max = catalog_reader_zip_bytes_max(&opened->workbook.zip);
		struct catalog_reader_sheet *sheet = NULL;
		struct catalog_reader_error error;
		struct catalog_reader_rows rows;

		if (tab->is_hidden || is_withheld(opened, tab) || is_new(opened, i) ||
		    (is_among(tab->name, opened->options->sheet) &&
		     hash_headings(opened, i) == hash_headings(opened, first)))
			continue;
		r = open_sheet(opened, i, bytes_max < JOIN_BYTES_MAX ? bytes_max : JOIN_BYTES_MAX,
			       &sheet, &error);
		if (r == 0)
			r = catalog_reader_sheet_rows(sheet, &rows);
		if (r == 0 &&
		    (r = catalog_reader_join_new(&rows, opened->options, ret_join)) == -E2BIG)
			note(opened, "sheet", "limit", tab->name,
			     "too many distributions to add to the datasets (limit 100,000)");
		catalog_reader_sheet_free(sheet);
		r = r == -ENOENT || r == -E2BIG || r == -EBADMSG ? 0 : r;
	}
	*ret_tab = i;
	return r;
}

static void count_sheet(struct opened *opened, size_t i, enum catalog_input_outcome outcome)
{
	opened->workbook.tabs[i].is_counted = true;
	catalog_input_counts_add(&opened->sink->rest, CATALOG_INPUT_SHEETS, outcome, 1);
}

static void note_join(struct opened *opened, size_t tab, const struct catalog_reader_join *join)
{
	const struct catalog_reader_join_counts counts = catalog_reader_join_count(join);
	struct catalog_input_counts *rest = &opened->sink->rest;
	char text[200];

	if (counts.joined == 0)
		return;
	snprintf(text, sizeof text, "%zu of %zu rows added to their datasets as distributions%s",
		 counts.joined, counts.joined + counts.others,
		 counts.others > 0 ? "; the others name no listed dataset or are not public" : "");
	note(opened, "sheet", "joined", opened->workbook.tabs[tab].name, text);
	if (counts.others > 0 && wants_all(opened))
		return;
	opened->joined = tab;
	count_sheet(opened, tab, CATALOG_INPUT_MERGED);
	catalog_input_counts_add(rest, CATALOG_INPUT_ROWS, CATALOG_INPUT_MERGED, counts.joined);
	rest->totals[CATALOG_INPUT_ROWS] += counts.others;
	rest->totals[CATALOG_INPUT_FILES] += counts.others;
}

/* Read the rows of tab i as datasets.  Returns as catalog_reader_table_read(). */
static int read_datasets(struct opened *opened, size_t i, struct catalog_reader_rows *rows,
			 struct catalog_reader_error *ret_error)
{
	size_t tab = 0;
	int r = 0;

	note_gaps(opened, opened->workbook.tabs[i].name);
	if (opened->read == 0)
		r = find_join(opened, i, &rows->join, &tab);
	opened->sink->sheet = opened->workbook.tabs[i].name;
	if (r == 0)
		r = catalog_reader_table_read(rows, opened->options, opened->sink, ret_error);
	opened->sink->sheet = NULL;
	opened->read += r != -ENOMSG;
	if (r == 0)
		count_sheet(opened, i, CATALOG_INPUT_PUBLISHED);
	if (rows->join != NULL)
		note_join(opened, tab, rows->join);
	catalog_reader_join_free(rows->join);
	return r;
}

/* Read tab i, if it is named or its header names a title. */
static int read_sheet(struct opened *opened, size_t i, bool is_named,
		      struct catalog_reader_error *ret_error)
{
	struct catalog_reader_heading header = {0};
	struct catalog_reader_sheet *sheet = NULL;
	struct catalog_reader_rows rows;
	int r = open_sheet(opened, i, catalog_reader_zip_bytes_max(&opened->workbook.zip), &sheet,
			   ret_error);

	if (r == -E2BIG)
		r = fail(ret_error, catalog_reader_sheet_limit(sheet));
	if (r == 0)
		r = catalog_reader_sheet_rows(sheet, &rows);
	if (r == 0)
		r = catalog_reader_heading_find(&rows, opened->options, &header);
	if (r == 0 && header.is_turned && !is_named)
		r = look_for_rows(opened);
	if (r == 0 && (is_named || (header.known > 0 && !(header.is_turned && opened->has_rows)))) {
		catalog_reader_sheet_progress(sheet, opened->options->progress,
					      opened->options->progress_arg,
					      opened->workbook.zip.file_bytes);
		r = read_datasets(opened, i, &rows, ret_error);
	}
	if (r == -ENOMSG && is_named) /* the description is optional */
		(void)catalog_reader_describe_refused(&rows, opened->workbook.tabs[i].name,
						      opened->options);
	if (r == 0 && header.is_too_wide && !is_named) {
		(void)catalog_reader_heading_refuse(&header, ret_error); /* only for the message */
		r = -ENOMSG;
	}
	catalog_reader_sheet_free(sheet);
	return r;
}

/* Returns 1 if tab i has cells or is damaged, 0 if it is empty, or an error. */
static int has_cells(struct opened *opened, size_t i)
{
	struct catalog_reader_error error;
	struct catalog_reader_sheet *sheet = NULL;
	int r = open_sheet(opened, i, 0, &sheet, &error);

	catalog_reader_sheet_free(sheet);
	return r == -E2BIG || r == -EBADMSG ? 1 : r;
}

/* Say of tab i that it is not read, if there is anything in it. */
static int pass_over(struct opened *opened, size_t i, const char *why)
{
	int r = has_cells(opened, i);

	if (r == 1)
		note(opened, "sheet", "skipped", opened->workbook.tabs[i].name, why);
	return r == 1 ? 0 : r;
}

/* Count the sheets that were not read, whatever the reason. */
static int count_other_sheets(struct opened *opened)
{
	for (size_t i = 0; i < opened->workbook.tab_count; i++) {
		const struct catalog_reader_workbook_tab *tab = &opened->workbook.tabs[i];
		int r = tab->is_counted ? 0 : has_cells(opened, i);

		if (r < 0)
			return r;
		if (r == 1 && (tab->is_hidden || is_withheld(opened, tab)))
			count_sheet(opened, i, CATALOG_INPUT_HELD);
		else if (r == 1)
			opened->sink->rest.totals[CATALOG_INPUT_SHEETS]++;
	}
	return 0;
}

/* Check that the workbook has each named sheet, or else one that is not new. */
static int check_names(const struct opened *opened, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_workbook *workbook = &opened->workbook;
	const char *wanted = opened->options->sheet;
	char names[170];
	size_t i = 0;

	write_names(workbook, names, sizeof names);
	while (i < workbook->tab_count && is_new(opened, i))
		i++;
	if (wanted == NULL && i > 0 && i == workbook->tab_count) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "all sheets are new to the source; select among them with --sheet: %s",
			 names);
		return -EBADMSG;
	}
	while (wanted != NULL && !wants_all(opened)) {
		size_t len = strcspn(wanted, "\n");

		for (i = 0; i < workbook->tab_count; i++)
			if (strlen(workbook->tabs[i].name) == len &&
			    strncmp(workbook->tabs[i].name, wanted, len) == 0)
				break;
		if (i == workbook->tab_count) {
			snprintf(ret_error->text, sizeof ret_error->text,
				 "sheet \"%.*s\" not found; available sheets: %s",
				 (int)(len < 60 ? len : 60), wanted, names);
			return -EBADMSG;
		}
		wanted = wanted[len] != '\0' ? wanted + len + 1 : NULL;
	}
	return 0;
}

static int read_named(struct opened *opened, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_workbook *workbook = &opened->workbook;
	int r = 0;

	for (size_t i = 0; r == 0 && i < workbook->tab_count; i++) {
		const struct catalog_reader_workbook_tab *tab = &workbook->tabs[i];

		if (i > 0 && i == opened->joined)
			continue;
		if (is_among(tab->name, opened->options->sheet))
			r = read_sheet(opened, i, true, ret_error);
		else if (!tab->is_hidden)
			r = pass_over(opened, i, NOT_SELECTED);
	}
	return r;
}

/* Say why no sheet was read. */
static int fail_sheets(const struct opened *opened, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_workbook *workbook = &opened->workbook;
	char names[130], word[CATALOG_QUOTE_WORD_BYTES];

	for (size_t i = 0; i < workbook->tab_count; i++) {
		const struct catalog_reader_workbook_tab *tab = &workbook->tabs[i];

		if (tab->is_hidden || !is_withheld(opened, tab))
			continue;
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the name of the sheet \"%.60s\" suggests that it is not public; to "
			 "publish it, use --sheet %s",
			 tab->name, catalog_quote_word(word, "%s", tab->name));
		return -EBADMSG;
	}
	write_names(workbook, names, sizeof names);
	snprintf(ret_error->text, sizeof ret_error->text,
		 "no sheet (%s) has a header with a title column; name one column \"title\" or "
		 "select the title column with --map 'COLUMN=title'",
		 names);
	ret_error->kind = CATALOG_READER_ERROR_NO_TITLE;
	return -EBADMSG;
}

static void describe_sheets(struct opened *opened)
{
	const struct catalog_reader_options *options = opened->options;

	for (size_t i = 0; options->described != NULL && i < opened->workbook.tab_count; i++) {
		const struct catalog_reader_workbook_tab *tab = &opened->workbook.tabs[i];

		options->described(options->described_arg,
				   &(struct catalog_reader_fact){.kind = CATALOG_READER_FACT_SHEET,
								 .name = tab->name,
								 .is_hidden = tab->is_hidden});
	}
}

/* Describe the first public sheet with several columns, after none had a title column. */
static void describe_refused(struct opened *opened)
{
	bool is_done = opened->options->described == NULL;

	for (size_t i = opened->refused; !is_done && i < opened->workbook.tab_count; i++) {
		const struct catalog_reader_workbook_tab *tab = &opened->workbook.tabs[i];
		struct catalog_reader_sheet *sheet = NULL;
		struct catalog_reader_error error;
		struct catalog_reader_rows rows;

		is_done = !tab->is_hidden && !is_withheld(opened, tab) &&
			  open_sheet(opened, i, catalog_reader_zip_bytes_max(&opened->workbook.zip),
				     &sheet, &error) == 0 &&
			  catalog_reader_sheet_rows(sheet, &rows) == 0 &&
			  catalog_reader_describe_score(&rows) > 0 &&
			  catalog_reader_describe_refused(&rows, tab->name, opened->options);
		catalog_reader_sheet_free(sheet);
	}
}

static int read_sheets(struct opened *opened, struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_workbook *workbook = &opened->workbook;
	bool reads_all = wants_all(opened);
	int r;

	describe_sheets(opened);
	r = check_names(opened, ret_error);
	if (r == 0 && opened->options->sheet != NULL && !reads_all)
		return read_named(opened, ret_error);
	for (size_t i = 0; r == 0 && i < workbook->tab_count; i++) {
		size_t before = opened->read;

		if (workbook->tabs[i].is_hidden) {
			r = pass_over(opened, i,
				      "hidden sheet skipped; use --sheet NAME to read it");
			continue;
		}
		if (is_withheld(opened, &workbook->tabs[i])) {
			r = pass_over(opened, i,
				      "sheet skipped because its name suggests that it is not "
				      "public; use --sheet NAME to read it");
			continue;
		}
		if (i > 0 && i == opened->joined)
			continue;
		if (is_new(opened, i)) {
			r = pass_over(opened, i, NOT_SELECTED);
			continue;
		}
		if (reads_all || before == 0)
			r = read_sheet(opened, i, false, ret_error);
		if (r == -ENOMSG) { /* a later sheet may be the catalogue */
			note(opened, "sheet", "error", workbook->tabs[i].name, ret_error->text);
			if (opened->refusal.text[0] == '\0') {
				opened->refusal = *ret_error;
				opened->refused = i;
			}
			*ret_error = (struct catalog_reader_error){0};
			r = 0;
			continue;
		}
		if (r == 0 && opened->read == before)
			r = pass_over(
				opened, i,
				reads_all || before == 0
					? "sheet skipped because it has no title column"
					: "sheet skipped; use --sheet NAME to read it, or --sheet "
					  "all to read every sheet that has a title column");
	}
	if (r != 0 || opened->read > 0)
		return r;
	describe_refused(opened);
	*ret_error = opened->refusal;
	return ret_error->text[0] != '\0' ? -EBADMSG : fail_sheets(opened, ret_error);
}

/* Refuse the editor's workbook of listings, whose cells are only a part of each.  Its empty
 * template is an ordinary list. */
static int check_marker(struct opened *opened, size_t i, struct catalog_reader_error *ret_error)
{
	struct catalog_reader_sheet *sheet = NULL;
	struct catalog_reader_rows rows;
	struct catalog_reader_row row;
	int r = open_sheet(opened, i, catalog_reader_zip_bytes_max(&opened->workbook.zip), &sheet,
			   ret_error);
	bool is_ours = false, has_listings = false;

	if (r == 0)
		r = catalog_reader_sheet_rows(sheet, &rows);
	while (r == 0 && (r = rows.next(rows.arg, &row)) == 0) {
		is_ours |= catalog_values_contain_text(row.cells, CATALOG_READER_MARKER_FORMAT);
		has_listings |=
			catalog_values_contain_text(row.cells, CATALOG_READER_MARKER_NEWEST);
	}
	catalog_reader_sheet_free(sheet);
	if (is_ours && has_listings)
		return fail(ret_error, "the workbook was downloaded from the editor, and has only "
				       "a part of each listing; upload it in the editor as .xlsx, "
				       "which applies only the changed cells");
	return r == -ENODATA ? 0 : r;
}

int catalog_reader_workbook_read(struct catalog_reader_source *source,
				 const struct catalog_reader_options *options,
				 struct catalog_reader_sink *sink,
				 struct catalog_reader_error *ret_error)
{
	struct opened opened = {.workbook = {.zip = {source->file, source->total_bytes},
					     .temporary_dir = options->temporary_dir},
				.options = options,
				.sink = sink};
	int r = 0;

	opened.workbook.tabs =
		calloc(CATALOG_READER_WORKBOOK_SHEETS_MAX, sizeof *opened.workbook.tabs);
	if (opened.workbook.tabs == NULL)
		return -ENOMEM;
	if (!catalog_reader_workbook_is(source->file))
		opened.workbook.flat = source;
	r = open_workbook(&opened, ret_error);
	if (r == 0 && opened.workbook.has_markup)
		r = fail(ret_error, "the document has tracked changes, or struck-through or hidden "
				    "text in a table; accept the changes and delete that text, or "
				    "copy the table into a workbook and save it as .xlsx");
	for (size_t i = 0; r == 0 && i < opened.workbook.tab_count; i++)
		if (strcmp(opened.workbook.tabs[i].name, CATALOG_READER_MARKER_SHEET) == 0)
			r = check_marker(&opened, i, ret_error);
	if (r == 0)
		r = read_sheets(&opened, ret_error);
	if (r == 0 && options->counted != NULL)
		r = count_other_sheets(&opened);
	close_workbook(&opened);
	return r;
}

/* --- raw sheets -------------------------------------------------------------------------- */

static int pass_sheet(struct opened *opened, size_t i, catalog_reader_workbook_sheet each,
		      void *arg, struct catalog_reader_error *ret_error)
{
	struct catalog_reader_sheet *sheet = NULL;
	struct catalog_reader_rows rows;
	int r = open_sheet(opened, i, catalog_reader_zip_bytes_max(&opened->workbook.zip), &sheet,
			   ret_error);

	if (r == 0)
		r = catalog_reader_sheet_rows(sheet, &rows);
	if (r == 0)
		r = each(arg, &rows, &opened->gaps);
	catalog_reader_sheet_free(sheet);
	return r;
}

int catalog_reader_workbook_comment(void *gaps, const char *text, size_t len)
{
	struct catalog_buffer *all = ((struct catalog_reader_workbook_gaps *)gaps)->comment_text;

	return all != NULL && all->len <= CATALOG_READER_WORKBOOK_COMMENT_BYTES
		       ? catalog_buffer_append(all, text, len)
		       : 0;
}

int catalog_reader_workbook_each_sheet(struct catalog_reader_source *source, const char *marker,
				       catalog_reader_workbook_sheet each, void *arg,
				       struct catalog_reader_error *ret_error)
{
	struct opened opened = {.workbook = {.zip = {source->file, source->total_bytes}}};
	struct catalog_reader_workbook *workbook = &opened.workbook;
	size_t first = 0;
	int r;

	if (!catalog_reader_workbook_is(source->file))
		return -ENOENT;
	workbook->tabs = calloc(CATALOG_READER_WORKBOOK_SHEETS_MAX, sizeof *workbook->tabs);
	r = workbook->tabs == NULL ? -ENOMEM : open_workbook(&opened, ret_error);
	while (first < workbook->tab_count &&
	       (marker == NULL ? workbook->tabs[first].is_hidden
			       : strcmp(workbook->tabs[first].name, marker) != 0))
		first++;
	if (r == -EBADMSG || (r == 0 && first == workbook->tab_count))
		r = -ENOENT;
	if (r == 0)
		r = pass_sheet(&opened, first, each, arg, ret_error);
	for (size_t i = 0; r == 0 && i < workbook->tab_count; i++)
		if (i != first && !workbook->tabs[i].is_hidden)
			r = pass_sheet(&opened, i, each, arg, ret_error);
	close_workbook(&opened);
	return r;
}
