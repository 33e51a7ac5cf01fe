#include "tools/editor/attachment/sample.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/model/file.h"
#include "catalog/reader/core/excerpt.h"
#include "node/http/page/words.h"
#include "node/reader/profile.h"
#include "tools/editor/attachment/nested.h"

#define SHOWN_CELLS_MAX 20000
#define SHOWN_BYTES_MAX 16000
#define CELL_BYTES      200

/* The extensions of archives, of tables that the reader cannot open, and of text with rows. */
#define PACKED "7z bz2 gz gzip rar tar tgz xz zip zst"
#define OPAQUE                                                                                     \
	"accdb arrow avro db dbf dta duckdb feather mdb orc parquet rdata rds sas7bdat sav "       \
	"sqlite sqlite3 xlsb"
#define LINES "dat jsonl ndjson txt"

struct reading {
	struct node_view *sheets;       /* NULL: only count */
	struct node_view *sheet, *rows; /* NULL before the first row of a sheet */
	uint64_t sheet_rows, described_rows, total, shown_cells;
	bool is_table, is_unread, is_cut, has_other_data;
};

static void show_row(struct reading *reading, const struct node_reader_cells_row *row, size_t width)
{
	struct node_view *cells;

	reading->shown_cells += width;
	if (reading->shown_cells > SHOWN_CELLS_MAX) {
		reading->is_cut = true;
		return;
	}
	if (reading->sheet == NULL) {
		reading->sheet = node_view_map(reading->sheets, NULL);
		reading->rows = node_view_list(reading->sheet, "lines");
	}
	cells = node_view_list(node_view_map(reading->rows, NULL), "cells");
	for (size_t i = 0; i < width; i++) {
		char text[CELL_BYTES];

		catalog_reader_excerpt(row->cells[i].text, text, sizeof text);
		reading->is_cut |= strlen(row->cells[i].text) >= sizeof text;
		node_view_text(node_view_map(cells, NULL), "text", text);
	}
}

static int take_row(void *arg, const struct node_reader_cells_row *row)
{
	struct reading *reading = arg;
	size_t width = row->count;

	while (width > 0 && row->cells[width - 1].text[0] == '\0')
		width--;
	if (row->number == 0 || (width == 0 && !row->is_unreadable)) /* row 0 has comments */
		return 0;
	reading->sheet_rows++;
	reading->is_cut |= row->is_unreadable;
	if (reading->sheets != NULL && width > 0)
		show_row(reading, row, width);
	return 0;
}

static int end_sheet(void *arg, const struct catalog_reader_result_sheet *sheet)
{
	struct reading *reading = arg;
	uint64_t rows = reading->sheet_rows > 0 ? reading->sheet_rows - 1 : 0;

	if (reading->sheet != NULL)
		node_view_text(reading->sheet, "sheet", sheet->name);
	if (sheet->is_described)
		reading->described_rows = rows;
	reading->total += rows;
	reading->is_table = true;
	reading->is_unread |= sheet->is_unread;
	reading->has_other_data |= sheet->has_other_data;
	reading->sheet = reading->rows = NULL;
	reading->sheet_rows = 0;
	return 0;
}

static int end_text(void *arg, uint64_t formula_errors)
{
	(void)formula_errors;
	return end_sheet(arg, &(struct catalog_reader_result_sheet){.is_described = true});
}

/* The profile visits all sheets of a workbook, including hidden ones.  Text needs a second pass. */
static int read_rows(int fd, struct reading *reading, struct node_error *ret_error)
{
	static const struct node_reader_options limits = {
		.temporary_bytes = (uint64_t)512 * 1024 * 1024, .total_ms = 60000};
	const struct catalog_reader_result_header header = {0, CATALOG_READER_RESULT_LIKELIEST};
	const struct node_reader_profile_visitor visitor = {"",      take_row, end_sheet,
							    reading, false,    false};
	const struct node_reader_cells_handler handler = {take_row, end_text, reading};
	const struct node_reader_profile_result *result = NULL;
	struct node_reader_profile *pass = NULL;
	struct node_reader *reader = NULL;
	int r = node_reader_new(&limits, &reader);

	if (r == 0 && (r = node_reader_profile_new(reader, &pass)) == 0) {
		node_reader_profile_confirm(pass, &header);
		node_reader_profile_visit(pass, &visitor);
		r = node_reader_profile_file(pass, fd, &result, ret_error);
	}
	if (r == 0 && result->dialect.delimiter[0] != '\0' &&
	    node_reader_cells_read(reader, fd, "", &handler, &(struct node_error){0}) != 0)
		reading->is_unread = true;
	/* Titles above the headings are not rows of data. */
	if (r == 0 && result->has_rows &&
	    reading->described_rows < result->row_count + result->dialect.header_row)
		reading->total = reading->total - reading->described_rows + result->row_count;
	reading->is_unread |= r != 0;
	node_reader_profile_free(pass);
	node_reader_free(reader);
	if (r == -ECHILD)
		*ret_error = (struct node_error){0};
	return r == -ECHILD ? 0 : r;
}

static const char *judge(const struct reading *reading, const char *name, const char *bytes,
			 size_t len)
{
	size_t tail = catalog_file_extension_len(name, strlen(name));
	char extension[CATALOG_FILE_EXTENSION_MAX + 1] = "-";
	uint64_t rows = reading->total;

	for (size_t i = 1; i < tail; i++)
		extension[i - 1] = (char)tolower((unsigned char)name[strlen(name) - tail + i]);
	if (!reading->is_table && catalog_one_of_words(extension, LINES))
		for (size_t i = 0; i < len; i++)
			rows += bytes[i] != '\n' && bytes[i] != '\r' &&
				(i == 0 || bytes[i - 1] == '\n');
	if (rows > EDITOR_SAMPLE_ROWS_MAX ||
	    (!reading->is_table && editor_nested_rows((struct catalog_span){
					   (const uint8_t *)bytes, len}) > EDITOR_SAMPLE_ROWS_MAX))
		return NODE_WORDS("This file has more than 1,000 rows, counting all sheets. Check "
				  "that it is not the full data.");
	if (reading->has_other_data)
		return NODE_WORDS("This workbook has pivot tables or links to other workbooks, "
				  "which can contain the full data. Save the sample as CSV.");
	if (reading->is_unread || catalog_one_of_words(extension, PACKED " " OPAQUE) ||
	    (!reading->is_table &&
	     (catalog_file_format_classes(extension) & CATALOG_FILE_TABULAR) != 0))
		return NODE_WORDS("The rows of this file cannot be counted. Save the sample as "
				  "CSV, without compression.");
	return NULL;
}

int editor_sample_check(int fd, const char *name, const char **ret_refusal,
			struct node_error *ret_error)
{
	struct reading reading = {0};
	struct stat status;
	char *bytes;
	int r;

	if (fstat(fd, &status) != 0)
		return -EIO;
	if (status.st_size > EDITOR_SAMPLE_BYTES_MAX) {
		*ret_refusal = NODE_WORDS(
			"This file is larger than 5 MB. Check that it is not the full data.");
		return 0;
	}
	bytes = malloc((size_t)status.st_size + 1);
	if (bytes == NULL)
		return -ENOMEM;
	r = pread(fd, bytes, (size_t)status.st_size, 0) == status.st_size
		    ? read_rows(fd, &reading, ret_error)
		    : -EIO;
	if (r == 0)
		*ret_refusal = judge(&reading, name, bytes, (size_t)status.st_size);
	free(bytes);
	return r;
}

/* Show the start of a JSON or XML file in UTF-8.  Returns whether that is all of it. */
static bool show_text(struct node_view *view, int fd)
{
	char text[SHOWN_BYTES_MAX + 1];
	ssize_t got = pread(fd, text, SHOWN_BYTES_MAX, 0);
	size_t len = got > 0 ? (size_t)got : 0, end = 0;
	uint32_t character;
	int taken;

	if (editor_nested_rows((struct catalog_span){(const uint8_t *)text, len}) == 0)
		return false;
	while (end < len && (taken = catalog_utf8_next(text + end, len - end, &character)) > 0 &&
	       character != 0)
		end += (size_t)taken;
	text[end] = '\0';
	node_view_text(view, "sample_text", text);
	return end == len && len < SHOWN_BYTES_MAX;
}

void editor_sample_add_rows(struct node_view *view, int fd)
{
	struct reading reading = {.sheets = node_view_list(view, "sample_sheets")};

	(void)read_rows(fd, &reading, &(struct node_error){0}); /* it sets is_unread */
	node_view_flag(view, "shows_all",
		       reading.shown_cells > 0 ? !reading.is_cut && !reading.is_unread
					       : show_text(view, fd));
	if (reading.is_table && !reading.is_unread)
		node_view_count(view, "sample_rows", (int64_t)reading.total);
}
