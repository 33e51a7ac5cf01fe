#include "catalog/reader/profile/book.h"

#include <errno.h>
#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/model/file.h"
#include "catalog/reader/archive.h"
#include "catalog/reader/profile/tally.h"
#include "catalog/reader/workbook/parser.h"

static constexpr unsigned DEPTH_MAX = 6; /* of archives within each other */

static const struct catalog_reader_result_sheet uninspected = {.is_hidden = true,
							       .is_unread = true};

struct pass {
	struct catalog_reader_parser parser;
	const struct catalog_reader_result_header *confirmed;
	const struct catalog_reader_book_visitor *visitor;
	struct catalog_reader_result *result,
		*trial; /* of the best sheet, and of the current one */
	bool is_found, has_header;
	unsigned depth;                           /* of the archives around the current file */
	uint64_t members;                         /* so far */
	uint64_t bytes_left;                      /* for their members */
	uint64_t sheets;                          /* that have content, and are visible or wanted */
	bool has_content;                         /* of the current sheet */
	struct catalog_reader_result_sheet sheet; /* the current one */
	bool is_filled[CATALOG_READER_RESULT_COLUMNS_MAX];
};

static void add_row(struct catalog_reader_tally *tally, const struct catalog_reader_row *row)
{
	/* A row that is too large has no cells, but counts, and leaves the columns unknown. */
	if (row->cells == NULL)
		tally->width = CATALOG_READER_RESULT_COLUMNS_MAX + 1;
	for (size_t i = 0; i < catalog_value_count(row->cells); i++) {
		const struct catalog_value *cell = catalog_value_at(row->cells, i, NULL);

		if (catalog_value_type(cell) == CATALOG_VALUE_MAP)
			cell = catalog_value_get(cell, "@value");
		catalog_reader_tally_cell(tally, catalog_value_text(cell),
					  catalog_value_text_len(cell));
	}
	tally->number = row->line - 1;
	catalog_reader_tally_end_row(tally, '\n');
}

static int note_row(struct pass *pass, const struct catalog_reader_rows *rows,
		    const struct catalog_reader_row *row)
{
	bool has_content = row->cells == NULL;

	for (size_t i = 0;
	     i < catalog_value_count(row->cells) && i < CATALOG_READER_RESULT_COLUMNS_MAX; i++) {
		const struct catalog_value *cell = catalog_value_at(row->cells, i, NULL);

		if (catalog_value_text_len(cell) + catalog_value_count(cell) == 0)
			continue;
		pass->sheet.hidden_columns += !pass->is_filled[i] && rows->hides(rows->arg, i);
		pass->is_filled[i] = has_content = true;
	}
	pass->sheet.hidden_rows += has_content && row->is_hidden;
	pass->has_content |= has_content;
	return has_content && pass->visitor != NULL ? pass->visitor->row(row) : 0;
}

/* Describe the current sheet if it is the first with a table, or the first with a header. */
static void consider(struct pass *pass, const struct catalog_reader_tally *tally)
{
	struct catalog_reader_result *trial = pass->trial;

	catalog_reader_tally_result(tally, '\0', pass->confirmed, trial);
	pass->has_header =
		trial->outcome == CATALOG_READER_RESULT_COMPLETE && trial->candidate_count == 0;
	if (trial->outcome == CATALOG_READER_RESULT_NO_TABLE ||
	    (pass->is_found && !pass->has_header))
		return;
	*pass->result = *trial;
	pass->is_found = pass->sheet.is_described = true;
}

static int read_rows(struct pass *pass, const struct catalog_reader_rows *rows, bool profiles)
{
	struct catalog_reader_tally *tally = calloc(1, sizeof *tally);
	struct catalog_reader_row row;
	int r = 0;

	if (tally == NULL)
		return -ENOMEM;
	tally->is_workbook = true;
	while (r == 0 && (profiles || pass->visitor != NULL || !pass->has_content) &&
	       (r = rows->next(rows->arg, &row)) == 0) {
		if (profiles)
			add_row(tally, &row);
		r = note_row(pass, rows, &row);
	}
	if (profiles && r == -ENODATA)
		consider(pass, tally);
	free(tally);
	return r == -ENODATA ? 0 : r;
}

static int visit_sheet(struct pass *pass, uint64_t comments, const struct catalog_buffer *text)
{
	struct catalog_value *cells = catalog_value_new_list();
	int r = 0;

	pass->sheet.comments = comments;
	if (text->len > 0 && text->len <= CATALOG_READER_WORKBOOK_COMMENT_BYTES) {
		catalog_map_push(&r, cells,
				 catalog_value_new_string_n((const char *)text->bytes, text->len));
		r = r != 0 ? r : pass->visitor->row(&(struct catalog_reader_row){.cells = cells});
	} else {
		pass->sheet.is_unread |= comments > 0;
	}
	catalog_value_free(cells);
	return r != 0 ? r : pass->visitor->sheet(&pass->sheet);
}

static void name_table(const struct pass *pass, uint64_t errors)
{
	const struct catalog_reader_parser *parser = &pass->parser;
	struct catalog_reader_result *result = pass->result;

	(void)snprintf(result->format, sizeof result->format, "%s",
		       parser->xlsx != NULL  ? "xlsx"
		       : parser->xls != NULL ? "xls"
		       : parser->is_docx     ? "docx"
					     : "ods"); /* it fits */
	if (!parser->is_docx)
		memcpy(result->sheet, pass->sheet.name, sizeof result->sheet);
	result->flaws[CATALOG_READER_RESULT_ERROR_CELLS] = errors;
}

static int read_sheet(struct pass *pass, size_t i, bool profiles)
{
	const struct catalog_reader_workbook *workbook = pass->parser.workbook;
	struct catalog_buffer comments = {0};
	struct catalog_reader_workbook_gaps gaps = {
		.comment_text = pass->visitor != NULL ? &comments : NULL};
	struct catalog_reader_sheet *sheet = NULL;
	struct catalog_reader_error error; /* not passed on: it may quote the file */
	struct catalog_reader_rows rows;
	int r = catalog_reader_sheet_new(NULL, catalog_reader_zip_bytes_max(&workbook->zip),
					 &sheet);

	pass->sheet = (struct catalog_reader_result_sheet){
		.is_hidden = workbook->tabs[i].is_hidden,
		.has_other_data = i == 0 && workbook->has_other_data,
		.is_unread = pass->parser.is_docx || i + 1 == CATALOG_READER_WORKBOOK_SHEETS_MAX};
	memset(pass->is_filled, 0, sizeof pass->is_filled);
	pass->has_content = false;
	if (catalog_reader_result_is_heading(workbook->tabs[i].name))
		(void)snprintf(pass->sheet.name, sizeof pass->sheet.name, "%s",
			       workbook->tabs[i].name); /* it fits */
	if (r == 0) {
		catalog_reader_sheet_keep_gaps(sheet);
		r = catalog_reader_parser_read(&pass->parser, i, sheet, &gaps, &error);
	}
	if (r == 0 && (r = catalog_reader_sheet_rows(sheet, &rows)) == 0)
		r = read_rows(pass, &rows, profiles);
	catalog_reader_sheet_free(sheet);
	r = r == -ENOENT ? 0 : r; /* a chart has no cells */
	if (pass->sheet.is_described)
		name_table(pass, gaps.errors);
	pass->sheet.hidden_cells = gaps.concealed;
	pass->sheet.is_unread |= r != 0 || gaps.concealed > 0;
	pass->sheets += (profiles || !pass->sheet.is_hidden) && (pass->has_content || r != 0);
	if ((r == -EBADMSG || r == -E2BIG) && pass->depth == 0 &&
	    (pass->visitor != NULL || pass->is_found))
		r = 0;
	if (r == 0 && pass->visitor != NULL)
		r = visit_sheet(pass, gaps.comments, &comments);
	catalog_buffer_close(&comments);
	return r;
}

static bool is_workbook_name(const char *name)
{
	const char *dot = strrchr(name, '.');

	return dot != NULL && (catalog_file_format_classes(dot + 1) & CATALOG_FILE_WORKBOOK) != 0;
}

static int visit_member(void *arg, const char *name, struct catalog_reader_zip copy);

/* Visit the members of a file that could not be opened as a workbook.  If the file or one of them
 * cannot be inspected, it may hide anything, so it counts as a hidden sheet. */
static int visit_other(struct pass *pass, struct catalog_reader_zip file)
{
	const struct catalog_reader_workbook *workbook = pass->parser.workbook;
	int r = -EBADMSG;

	if (workbook->is_other_file && !workbook->has_other_data && pass->depth < DEPTH_MAX) {
		pass->depth++;
		r = catalog_reader_archive_each(file, visit_member, pass);
		pass->depth--;
	}
	if (r != -EBADMSG && r != -E2BIG)
		return r;
	return pass->depth > 0 ? -EBADMSG : pass->visitor->sheet(&uninspected);
}

/* Business programs export web pages under the name of a workbook. */
static bool is_page(const char *name, FILE *file)
{
	char head[64] = "";

	return is_workbook_name(name) && fseek(file, 0, SEEK_SET) == 0 &&
	       fread(head, 1, sizeof head - 1, file) > 0 &&
	       head[strspn(head, "\xef\xbb\xbf \t\r\n")] == '<';
}

static int visit_hash(const struct pass *pass, uint64_t line, const struct catalog_hash *hash)
{
	struct catalog_value *cells = catalog_value_new_list();
	char hex[CATALOG_HASH_HEX_BYTES];
	int r = 0;

	catalog_hash_to_hex(hash, hex);
	catalog_map_push(&r, cells, catalog_value_new_string(hex));
	if (r == 0)
		r = pass->visitor->row(&(struct catalog_reader_row){.cells = cells, .line = line});
	catalog_value_free(cells);
	return r;
}

/* The length of a first line that seems to have the headings of delimited text, or 0. */
static size_t measure_headings(const char *name, const char *text)
{
	const char *dot = strrchr(name, '.');
	size_t len = strcspn(text, "\r\n");
	bool has_name = name[0] == '\0' || (dot != NULL && (strcasecmp(dot, ".csv") == 0 ||
							    strcasecmp(dot, ".tsv") == 0 ||
							    strcasecmp(dot, ".txt") == 0));

	return has_name && text[len] != '\0' && strcspn(text, ",;\t") < len &&
			       strchr("{[<#", text[strspn(text, "\xef\xbb\xbf ")]) == NULL
		       ? len
		       : 0;
}

/* Visit a member that is neither a workbook nor an archive. */
static int visit_plain(const struct pass *pass, const char *name, FILE *file)
{
	char block[16 * 1024] = "";
	struct catalog_hash hash;
	size_t len, headings;
	int r;

	if (fseek(file, 0, SEEK_SET) != 0)
		return -EIO;
	len = fread(block, 1, sizeof block - 1, file);
	headings = measure_headings(name, block);
	catalog_hash_of(block, headings > 0 ? headings : len, &hash);
	while (headings == 0 && !feof(file) && !ferror(file) &&
	       (len = fread(block, 1, sizeof block, file)) > 0) {
		const struct catalog_hash before = hash;
		const struct catalog_span parts[] = {{before.bytes, sizeof before.bytes},
						     {(const uint8_t *)block, len}};

		catalog_hash_of_parts(parts, 2, &hash);
	}
	r = ferror(file) ? -EIO : visit_hash(pass, 1, &hash);
	return r != 0 ? r : pass->visitor->sheet(&(struct catalog_reader_result_sheet){0});
}

/* Visit the sheets of a workbook in an archive, without describing one. */
static int visit_member(void *arg, const char *name, struct catalog_reader_zip copy)
{
	struct pass *pass = arg;
	struct catalog_reader_workbook *workbook = pass->parser.workbook;
	struct catalog_reader_source source = {.file = copy.file, .total_bytes = copy.file_bytes};
	struct catalog_reader_error error;
	uint64_t number = ++pass->members;
	struct catalog_hash hash;
	int r;

	if (ckd_sub(&pass->bytes_left, pass->bytes_left, copy.file_bytes))
		return -E2BIG;
	catalog_hash_of(name, strlen(name), &hash);
	if (pass->visitor->lists_members && (r = visit_hash(pass, 0, &hash)) != 0)
		return r;
	catalog_reader_parser_close(&pass->parser);
	pass->parser = (struct catalog_reader_parser){.workbook = workbook};
	memset(workbook->tabs, 0, workbook->tab_count * sizeof *workbook->tabs);
	*workbook = (struct catalog_reader_workbook){
		.zip = copy,
		.tabs = workbook->tabs,
		.flat = catalog_reader_workbook_is(copy.file) ? NULL : &source};
	r = catalog_reader_parser_open(&pass->parser, &error);
	if (r == -EBADMSG) {
		r = is_page(name, copy.file) ? r : visit_other(pass, copy);
		return r == 0 && pass->visitor->lists_members && pass->members == number
			       ? visit_plain(pass, name, copy.file)
			       : r;
	}
	for (size_t i = 0; r == 0 && i < workbook->tab_count; i++)
		r = read_sheet(pass, i, false);
	return r == -ENOENT ? 0 : r;
}

int catalog_reader_book_profile(struct catalog_reader_source *source,
				const struct catalog_reader_result_header *confirmed,
				const struct catalog_reader_book_visitor *visitor,
				struct catalog_reader_result *ret_result)
{
	struct catalog_reader_workbook workbook = {
		.zip = {source->file, source->total_bytes},
		.tabs = calloc(CATALOG_READER_WORKBOOK_SHEETS_MAX, sizeof *workbook.tabs)};
	struct pass pass = {.parser.workbook = &workbook,
			    .confirmed = confirmed,
			    .visitor = visitor,
			    .result = ret_result,
			    .trial = malloc(sizeof *ret_result)};
	struct catalog_reader_error error;
	size_t wanted = SIZE_MAX;
	int r = workbook.tabs == NULL || pass.trial == NULL ? -ENOMEM : -EBADMSG;

	workbook.flat = catalog_reader_workbook_is(source->file) ? NULL : source;
	if (r != -ENOMEM && (workbook.flat == NULL || visitor != NULL))
		r = catalog_reader_parser_open(&pass.parser, &error);
	if ((r == -EBADMSG || r == -E2BIG) && visitor != NULL) {
		pass.bytes_left = DEPTH_MAX * catalog_reader_zip_bytes_max(&workbook.zip);
		r = visit_other(&pass, workbook.zip);
		r = r != 0 ? r : -EBADMSG;
	}
	for (size_t i = 0; r == 0 && visitor != NULL && i < workbook.tab_count; i++)
		if (strcmp(workbook.tabs[i].name, visitor->wanted) == 0)
			wanted = i;
	for (size_t i = 0; r == 0 && i < workbook.tab_count; i++) {
		bool is_visible = !workbook.tabs[i].is_hidden;
		bool profiles = wanted != SIZE_MAX ? i == wanted : !pass.has_header && is_visible;

		if (visitor == NULL && !profiles && workbook.lists_text)
			pass.sheets += is_visible && workbook.tabs[i].has_text;
		else if (is_visible || visitor != NULL)
			r = read_sheet(&pass, i, profiles);
	}
	if (pass.is_found && pass.sheets > 1 && !pass.parser.is_docx) {
		ret_result->flaws[CATALOG_READER_RESULT_SHEETS] = pass.sheets;
		if (ret_result->outcome != CATALOG_READER_RESULT_COMPLETE)
			ret_result->sheet[0] = '\0';
	}
	catalog_reader_parser_close(&pass.parser);
	free(workbook.tabs);
	free(pass.trial);
	if (r == 0 && pass.is_found)
		return 0;
	memset(ret_result, 0, sizeof *ret_result);
	ret_result->outcome =
		r == 0 ? CATALOG_READER_RESULT_NO_TABLE : CATALOG_READER_RESULT_BAD_WORKBOOK;
	return r == -ENOENT || r == -EBADMSG || r == -E2BIG ? 0 : r;
}
