#include "catalog/reader/workbook/sheet.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/reader/core/types.h"
#include "catalog/reader/core/source.h"
#include "catalog/format/spool/spool.h"
#include "catalog/reader/table/columns.h"

#define CELLS_MAX  CATALOG_READER_ROWS_CELLS_MAX
#define TOLD_BYTES ((uint64_t)64 * 1024)
#define KEY_BYTES  12 /* of a link: its row and column */

struct merged {
	uint64_t first_row;
	uint32_t rows; /* below it */
	uint32_t column;
};

/* A row in the file, before the texts of its cells. */
struct head {
	uint64_t number;
	uint32_t cells, bytes;
	bool is_too_wide, is_too_long, is_hidden;
};

enum second { SHOWN, PLAIN, CONCEALED };

struct cell {
	uint32_t column, len;
	uint8_t struck;    /* an enum catalog_reader_struck */
	uint8_t shown_len; /* of a second text, which follows the first */
	uint8_t second;    /* its kind */
};

struct catalog_reader_sheet {
	const char *temporary_dir;
	FILE *file;
	uint64_t bytes, bytes_max;
	uint64_t last_row;
	bool keeps_gaps, keeps_shown, is_unordered;
	struct merged *merged;
	size_t merged_count, merged_room;
	struct catalog_reader_spool *links; /* NULL: there are none */
	bool hidden[CELLS_MAX];             /* columns */

	/* The row that is open, or that was read last. */
	struct head head;
	struct cell cells[CELLS_MAX];
	struct catalog_buffer texts;
	struct catalog_value *row;
	uint64_t read_row; /* its number; 0 before the first */
	bool is_head_read; /* of the row behind a gap */

	catalog_reader_progress progress;
	void *progress_arg;
	uint64_t file_bytes, done_bytes, told_bytes; /* of the file with the rows, but the first */

	/* While reading: the merged cells that reach into the row, by column. */
	size_t next_merged;
	struct {
		uint64_t first_row, last_row;
		struct catalog_value *value; /* NULL if the first one is empty */
	} above[CELLS_MAX];
};

int catalog_reader_sheet_new(const char *temporary_dir, uint64_t bytes_max,
			     struct catalog_reader_sheet **ret_sheet)
{
	struct catalog_reader_sheet *sheet = calloc(1, sizeof *sheet);
	int r = sheet == NULL ? -ENOMEM
			      : catalog_reader_temporary_open(temporary_dir, &sheet->file);

	if (r != 0) {
		catalog_reader_sheet_free(sheet);
		return r;
	}
	sheet->temporary_dir = temporary_dir;
	sheet->bytes_max = bytes_max;
	*ret_sheet = sheet;
	return 0;
}

static void forget_above(struct catalog_reader_sheet *sheet)
{
	for (size_t i = 0; i < CELLS_MAX; i++) {
		catalog_value_free(sheet->above[i].value);
		sheet->above[i].value = NULL;
		sheet->above[i].last_row = 0;
	}
	sheet->next_merged = 0;
}

void catalog_reader_sheet_free(struct catalog_reader_sheet *sheet)
{
	if (sheet == NULL)
		return;
	forget_above(sheet);
	if (sheet->file != NULL)
		fclose(sheet->file);
	catalog_reader_spool_free(sheet->links);
	catalog_buffer_close(&sheet->texts);
	catalog_value_free(sheet->row);
	free(sheet->merged);
	free(sheet);
}

/* --- writing ----------------------------------------------------------------------------- */

int catalog_reader_sheet_put(struct catalog_reader_sheet *sheet, uint64_t column,
			     struct catalog_span text)
{
	int r;

	if (text.len == 0)
		return 0;
	if (column >= CELLS_MAX || sheet->head.cells == CELLS_MAX) {
		sheet->head.is_too_wide = true;
		return 0;
	}
	if (sheet->texts.len + text.len > CATALOG_READER_RECORD_BYTES_MAX) {
		sheet->head.is_too_long = true;
		return 0;
	}
	r = catalog_buffer_append(&sheet->texts, text.bytes, text.len);
	if (r == 0)
		sheet->cells[sheet->head.cells++] = (struct cell){
			(uint32_t)column, (uint32_t)text.len, CATALOG_READER_STRUCK_NO, 0, SHOWN};
	return r;
}

int catalog_reader_sheet_put_cell(struct catalog_reader_sheet *sheet, uint64_t column,
				  struct catalog_span text, struct catalog_span stored,
				  const struct catalog_reader_cell *cell)
{
	const struct catalog_span amount = {(const uint8_t *)cell->amount, strlen(cell->amount)};
	const enum second kind = cell->is_concealed ? CONCEALED : cell->has_unit ? PLAIN : SHOWN;
	const struct catalog_span second = kind == CONCEALED ? stored
					   : kind == PLAIN   ? text
							     : amount;
	const uint32_t i = sheet->head.cells;
	int r;

	if (!sheet->keeps_shown || second.len == 0 || second.len > UINT8_MAX)
		return catalog_reader_sheet_put(sheet, column, text);
	if (kind == PLAIN && amount.len > 0)
		text = amount;
	else if (text.len == 0)
		text = (struct catalog_span){(const uint8_t *)" ", 1};
	r = catalog_reader_sheet_put(sheet, column, text);
	if (r != 0 || sheet->head.cells == i)
		return r;
	sheet->cells[i].second = (uint8_t)kind;
	sheet->cells[i].shown_len = (uint8_t)second.len;
	return catalog_buffer_append(&sheet->texts, second.bytes, second.len);
}

void catalog_reader_sheet_keep_shown(struct catalog_reader_sheet *sheet)
{
	sheet->keeps_shown = true;
}

enum catalog_reader_struck catalog_reader_sheet_unmark(const struct catalog_reader_sheet *sheet,
						       struct catalog_buffer *text, bool is_struck)
{
	return catalog_reader_struck_resolve(text, is_struck, sheet->keeps_shown);
}

void catalog_reader_sheet_strike(struct catalog_reader_sheet *sheet, uint64_t column,
				 enum catalog_reader_struck struck)
{
	if (sheet->head.cells > 0 && sheet->cells[sheet->head.cells - 1].column == column)
		sheet->cells[sheet->head.cells - 1].struck = (uint8_t)struck;
}

static int write_all(struct catalog_reader_sheet *sheet, const void *bytes, size_t len)
{
	sheet->bytes += len;
	if (sheet->bytes > sheet->bytes_max)
		return -E2BIG;
	if (len > 0 && fwrite(bytes, 1, len, sheet->file) != len)
		return errno == ENOSPC ? -ENOSPC : -EIO;
	return 0;
}

int catalog_reader_sheet_end_row(struct catalog_reader_sheet *sheet, uint64_t number,
				 uint64_t times)
{
	bool is_empty =
		sheet->head.cells == 0 && !sheet->head.is_too_wide && !sheet->head.is_too_long;
	int r = 0;

	sheet->is_unordered |= !is_empty && number <= sheet->last_row;
	if (number <= sheet->last_row)
		number = sheet->last_row + 1;
	sheet->head.bytes = (uint32_t)sheet->texts.len;
	for (uint64_t i = 0; r == 0 && !is_empty && i < times; i++) {
		sheet->head.number = sheet->last_row = number + i;
		r = write_all(sheet, &sheet->head, sizeof sheet->head);
		if (r == 0)
			r = write_all(sheet, sheet->cells,
				      sheet->head.cells * sizeof *sheet->cells);
		if (r == 0)
			r = write_all(sheet, sheet->texts.bytes, sheet->texts.len);
	}
	sheet->head = (struct head){0};
	sheet->texts.len = 0;
	return r;
}

bool catalog_reader_sheet_is_unordered(const struct catalog_reader_sheet *sheet)
{
	return sheet->is_unordered;
}

void catalog_reader_sheet_keep_gaps(struct catalog_reader_sheet *sheet)
{
	sheet->keeps_gaps = true;
}

void catalog_reader_sheet_hide_row(struct catalog_reader_sheet *sheet)
{
	sheet->head.is_hidden = true;
}

void catalog_reader_sheet_hide_columns(struct catalog_reader_sheet *sheet, uint64_t first,
				       uint64_t last)
{
	for (uint64_t i = first; i <= last && i < CELLS_MAX; i++)
		sheet->hidden[i] = true;
}

const char *catalog_reader_sheet_limit(const struct catalog_reader_sheet *sheet)
{
	if (sheet->bytes <= sheet->bytes_max &&
	    sheet->merged_count == CATALOG_READER_SHEET_MERGED_MAX)
		return "a sheet has more than 1,048,576 merged cells; unmerge them";
	return "a sheet expands to more than 200 times the size of the file; save the table in a "
	       "separate workbook or as CSV";
}

int catalog_reader_sheet_merge(struct catalog_reader_sheet *sheet, uint64_t column,
			       uint64_t first_row, uint64_t last_row)
{
	if (last_row <= first_row || column >= CELLS_MAX)
		return 0; /* it reaches to the right alone */
	if (sheet->merged_count == CATALOG_READER_SHEET_MERGED_MAX)
		return -E2BIG;
	if (CATALOG_ARRAY_RESERVE(&sheet->merged, &sheet->merged_room, sheet->merged_count + 1) !=
	    0)
		return -ENOMEM;
	if (last_row - first_row > UINT32_MAX)
		last_row = first_row + UINT32_MAX;
	sheet->merged[sheet->merged_count++] =
		(struct merged){first_row, (uint32_t)(last_row - first_row), (uint32_t)column};
	return 0;
}

static struct catalog_span key_of(uint64_t row, uint64_t column, uint8_t room[KEY_BYTES])
{
	(void)catalog_number_put(catalog_number_put(room, row, 8), column, 4); /* it fits */
	return (struct catalog_span){room, KEY_BYTES};
}

int catalog_reader_sheet_link(struct catalog_reader_sheet *sheet, uint64_t column, uint64_t row,
			      struct catalog_span url)
{
	uint8_t key[KEY_BYTES];
	int r = 0;

	if (url.len == 0 || column >= CELLS_MAX)
		return 0;
	if (sheet->links == NULL)
		r = catalog_reader_spool_new(sheet->temporary_dir, &sheet->links);
	return r == 0 ? catalog_reader_spool_add(sheet->links, key_of(row, column, key), url) : r;
}

/* --- reading ----------------------------------------------------------------------------- */

static int read_all(struct catalog_reader_sheet *sheet, void *bytes, size_t len)
{
	return len == 0 || fread(bytes, 1, len, sheet->file) == len ? 0 : -EIO;
}

/* Make the value of a cell: its text, and its link if it has one. */
static int make_value(struct catalog_reader_sheet *sheet, const struct cell *cell, const char *text,
		      struct catalog_value **ret_value)
{
	static const char *const keys[] = {"@shown", "@plain", "@concealed"};
	struct catalog_span url;
	uint8_t key[KEY_BYTES];
	int r = -ENOENT;

	if (sheet->links != NULL)
		r = catalog_reader_spool_seek(sheet->links,
					      key_of(sheet->head.number, cell->column, key));
	if (r == 0)
		r = catalog_reader_spool_next(sheet->links, &url);
	if (r != 0 && r != -ENOENT)
		return r;
	*ret_value = catalog_value_new_string_n(text, cell->len);
	if (r == 0)
		*ret_value = catalog_reader_columns_link(*ret_value, url);
	else if (cell->shown_len > 0)
		*ret_value = catalog_map_of("@value", *ret_value);
	if (cell->shown_len > 0)
		catalog_map_text_n(ret_value, keys[cell->second], text + cell->len,
				   cell->shown_len);
	*ret_value = catalog_reader_struck_cell(*ret_value, cell->struck);
	return *ret_value == NULL ? -ENOMEM : 0;
}

/* Begin with the merged cells whose first row is this one, or was one without cells. */
static void find_merged(struct catalog_reader_sheet *sheet)
{
	while (sheet->next_merged < sheet->merged_count &&
	       sheet->merged[sheet->next_merged].first_row <= sheet->head.number) {
		const struct merged *merged = &sheet->merged[sheet->next_merged++];

		catalog_value_free(sheet->above[merged->column].value);
		sheet->above[merged->column].value = NULL;
		sheet->above[merged->column].first_row = merged->first_row;
		sheet->above[merged->column].last_row = merged->first_row + merged->rows;
	}
}

/* Give cells that merged ones cover what those have, whatever is hidden there, and remember those
 * that begin here. */
static int spread_merged(struct catalog_reader_sheet *sheet, struct catalog_value **cells)
{
	if (sheet->merged_count == 0)
		return 0;
	find_merged(sheet);
	for (size_t i = 0; i < CELLS_MAX; i++) {
		bool begins = sheet->above[i].first_row == sheet->head.number;
		struct catalog_value **from = begins ? &cells[i] : &sheet->above[i].value;
		struct catalog_value **to = begins ? &sheet->above[i].value : &cells[i];

		if (sheet->above[i].last_row < sheet->head.number)
			continue;
		catalog_value_free(*to);
		*to = *from == NULL ? NULL : catalog_value_clone(*from);
		if (*from != NULL && *to == NULL)
			return -ENOMEM;
	}
	return 0;
}

/* Make the row of its cells; what is empty behind the last one is left out. */
static int make_row(struct catalog_reader_sheet *sheet, struct catalog_value **cells)
{
	size_t count = CELLS_MAX;
	int r = 0;

	while (count > 0 && cells[count - 1] == NULL)
		count--;
	sheet->row = catalog_value_new_list();
	if (sheet->row == NULL)
		return -ENOMEM;
	for (size_t i = 0; r == 0 && i < count; i++) {
		r = catalog_value_append(
			sheet->row, cells[i] != NULL ? cells[i] : catalog_value_new_string(""));
		cells[i] = NULL;
	}
	return r;
}

static int read_cells(struct catalog_reader_sheet *sheet, struct catalog_value **cells)
{
	size_t at = 0;
	int r = read_all(sheet, sheet->cells, sheet->head.cells * sizeof *sheet->cells);

	sheet->texts.len = 0;
	if (r == 0)
		r = catalog_buffer_reserve(&sheet->texts, (size_t)sheet->head.bytes + 1);
	if (r == 0)
		r = read_all(sheet, sheet->texts.bytes, sheet->head.bytes);
	for (size_t i = 0; r == 0 && i < sheet->head.cells; i++) {
		const struct cell *cell = &sheet->cells[i];

		assert(cell->column < CELLS_MAX);
		catalog_value_free(cells[cell->column]); /* a cell told twice is the last one */
		cells[cell->column] = NULL;
		r = make_value(sheet, cell, (const char *)sheet->texts.bytes + at,
			       &cells[cell->column]);
		at += cell->len + cell->shown_len;
	}
	return r;
}

void catalog_reader_sheet_progress(struct catalog_reader_sheet *sheet,
				   catalog_reader_progress progress, void *arg, uint64_t file_bytes)
{
	sheet->progress = progress;
	sheet->progress_arg = arg;
	sheet->file_bytes = file_bytes;
}

/* Tell, once in a while, how much of the file the rows so far are. */
static void tell(struct catalog_reader_sheet *sheet)
{
	sheet->done_bytes +=
		sizeof sheet->head + sheet->head.bytes + sheet->head.cells * sizeof *sheet->cells;
	if (sheet->progress == NULL || sheet->done_bytes < sheet->told_bytes + TOLD_BYTES)
		return;
	sheet->told_bytes = sheet->done_bytes;
	sheet->progress(sheet->progress_arg,
			(uint64_t)((double)sheet->done_bytes / (double)sheet->bytes *
				   (double)sheet->file_bytes),
			sheet->file_bytes);
}

/* Read the head of the next row.  Returns 1 if there is a gap before it, which is told once. */
static int read_head(struct catalog_reader_sheet *sheet)
{
	bool was_read = sheet->is_head_read;

	if (!was_read &&
	    fread(&sheet->head, 1, sizeof sheet->head, sheet->file) != sizeof sheet->head)
		return ferror(sheet->file) != 0 ? -EIO : -ENODATA;
	sheet->is_head_read = !was_read && sheet->keeps_gaps && sheet->read_row > 0 &&
			      sheet->head.number > sheet->read_row + 1;
	if (sheet->is_head_read)
		return 1;
	sheet->read_row = sheet->head.number;
	return 0;
}

/* A catalog_reader_rows.next. */
static int next(void *arg, struct catalog_reader_row *ret_row)
{
	struct catalog_reader_sheet *sheet = arg;
	struct catalog_value *cells[CELLS_MAX] = {NULL};
	int r;

	catalog_value_free(sheet->row);
	sheet->row = NULL;
	r = read_head(sheet);
	if (r < 0)
		return r;
	if (r == 1) {
		sheet->row = catalog_value_new_list();
		*ret_row = (struct catalog_reader_row){.cells = sheet->row,
						       .line = sheet->read_row + 1};
		return sheet->row == NULL ? -ENOMEM : 0;
	}
	tell(sheet);
	r = read_cells(sheet, cells);
	if (r == 0)
		r = spread_merged(sheet, cells);
	if (r == 0)
		r = make_row(sheet, cells);
	for (size_t i = 0; i < CELLS_MAX; i++)
		catalog_value_free(cells[i]);
	if (r != 0)
		return r;
	*ret_row = (struct catalog_reader_row){.cells = sheet->row,
					       .line = sheet->head.number,
					       .is_hidden = sheet->head.is_hidden};
	if (sheet->head.is_too_wide || sheet->head.is_too_long)
		*ret_row = (struct catalog_reader_row){
			.found = "a record that is too large",
			.expected = "a record of at most 500 cells and 8 MiB",
			.line = sheet->head.number,
			.is_too_wide = sheet->head.is_too_wide};
	return 0;
}

/* A catalog_reader_rows.hides. */
static bool hides(void *arg, size_t column)
{
	const struct catalog_reader_sheet *sheet = arg;

	return column < CELLS_MAX && sheet->hidden[column];
}

/* A catalog_reader_rows.rewind. */
static int rewind_rows(void *arg)
{
	struct catalog_reader_sheet *sheet = arg;

	forget_above(sheet);
	sheet->done_bytes = sheet->told_bytes = 0;
	sheet->read_row = 0;
	sheet->is_head_read = false;
	return fseeko(sheet->file, 0, SEEK_SET) == 0 ? 0 : -EIO;
}

static int compare_merged(const void *a, const void *b)
{
	const struct merged *one = a, *other = b;

	return (one->first_row > other->first_row) - (one->first_row < other->first_row);
}

int catalog_reader_sheet_rows(struct catalog_reader_sheet *sheet,
			      struct catalog_reader_rows *ret_rows)
{
	int r = sheet->links == NULL ? 0 : catalog_reader_spool_sort(sheet->links);

	if (r != 0)
		return r;
	if (fflush(sheet->file) != 0)
		return errno == ENOSPC ? -ENOSPC : -EIO;
	if (sheet->merged_count > 0)
		qsort(sheet->merged, sheet->merged_count, sizeof *sheet->merged, compare_merged);
	*ret_rows = (struct catalog_reader_rows){.next = next,
						 .rewind = rewind_rows,
						 .hides = hides,
						 .arg = sheet,
						 .has_places = true};
	return rewind_rows(sheet);
}
