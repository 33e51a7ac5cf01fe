/* catalog/reader/workbook/sheet.h - buffers a sheet: it is written once, cell by cell, and then
 * read as a table.
 *
 * Merged ranges and hyperlinks, which files declare after the rows, still apply. Every row of a
 * merged range gets its value.
 *
 * Memory   one row, 16 bytes per merged range, and a spool for links
 *          (catalog/format/spool/spool.h). The rest is in an unnamed temporary file.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_WORKBOOK_SHEET_H
#define CATALOG_READER_WORKBOOK_SHEET_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/reader/core/types.h"
#include "catalog/reader/table/rows.h"
#include "catalog/reader/workbook/cell.h"
#include "catalog/reader/table/struck.h"

#define CATALOG_READER_SHEET_MERGED_MAX ((size_t)1024 * 1024)

struct catalog_reader_sheet;

/* Create an empty sheet for at most bytes_max of text.  temporary_dir (see
 * catalog/reader/core/source.h) is borrowed until the sheet is freed.  The caller owns *ret_sheet.
 * Returns 0, -ENOMEM, or a file system error. */
int catalog_reader_sheet_new(const char *temporary_dir, uint64_t bytes_max,
			     struct catalog_reader_sheet **ret_sheet);
void catalog_reader_sheet_free(struct catalog_reader_sheet *sheet); /* NULL is allowed */

/* Write a cell of the current row; columns count from 0.  Empty text is ignored. */
int catalog_reader_sheet_put(struct catalog_reader_sheet *sheet, uint64_t column,
			     struct catalog_span text);

/* The same for a cell with a format: `text` is its plain value, and `stored` is what the file has.
 * After catalog_reader_sheet_keep_shown(), a row has such a cell as a map with a second text:
 *
 *   {"@value": "15 GB", "@plain": "15"}         the format adds a unit or a scale
 *   {"@value": "8.333", "@shown": "8.33"}       it only rounds, or shows a dash for a zero
 *   {"@value": " ", "@concealed": "Secret"}     this second text must never be published */
int catalog_reader_sheet_put_cell(struct catalog_reader_sheet *sheet, uint64_t column,
				  struct catalog_span text, struct catalog_span stored,
				  const struct catalog_reader_cell *cell);
void catalog_reader_sheet_keep_shown(struct catalog_reader_sheet *sheet);

/* Call catalog_reader_struck_resolve() for a cell's text.  A struck part is dropped only after
 * catalog_reader_sheet_keep_shown(), because the file still contains it. */
enum catalog_reader_struck catalog_reader_sheet_unmark(const struct catalog_reader_sheet *sheet,
						       struct catalog_buffer *text, bool is_struck);

/* Set the strikethrough of the last written cell, if that is in this column. */
void catalog_reader_sheet_strike(struct catalog_reader_sheet *sheet, uint64_t column,
				 enum catalog_reader_struck struck);

/* End the current row, which occurs `times` times starting at row `number` (from 1).  All write
 * functions return 0, -E2BIG if the sheet is over a limit, -EIO, -ENOSPC, -ENOMEM. */
int catalog_reader_sheet_end_row(struct catalog_reader_sheet *sheet, uint64_t number,
				 uint64_t times);

/* Whether a row's number was not above that of the row before.  It was then given the next one. */
bool catalog_reader_sheet_is_unordered(const struct catalog_reader_sheet *sheet);

/* Mark the current row, or a range of columns, as hidden. */
void catalog_reader_sheet_hide_row(struct catalog_reader_sheet *sheet);
void catalog_reader_sheet_hide_columns(struct catalog_reader_sheet *sheet, uint64_t first,
				       uint64_t last);

/* Merge a column's cells from first_row to last_row. */
int catalog_reader_sheet_merge(struct catalog_reader_sheet *sheet, uint64_t column,
			       uint64_t first_row, uint64_t last_row);

/* Return the message for the limit that made a function return -E2BIG.  A constant. */
const char *catalog_reader_sheet_limit(const struct catalog_reader_sheet *sheet);

/* Attach a hyperlink to a cell. */
int catalog_reader_sheet_link(struct catalog_reader_sheet *sheet, uint64_t column, uint64_t row,
			      struct catalog_span url);

/* Produce one empty row for each gap in the row numbers.  By default the numbers only give a row's
 * position. */
void catalog_reader_sheet_keep_gaps(struct catalog_reader_sheet *sheet);

/* Finish writing and set *ret_rows to a borrowed row reader.  A hyperlink cell is {"@value": text,
 * "@id": url}; for struck-through cells, see struck.h. */
int catalog_reader_sheet_rows(struct catalog_reader_sheet *sheet,
			      struct catalog_reader_rows *ret_rows);

/* Set a callback (may be NULL) for progress in reading rows, scaled to file_bytes. */
void catalog_reader_sheet_progress(struct catalog_reader_sheet *sheet,
				   catalog_reader_progress progress, void *arg,
				   uint64_t file_bytes);

#endif
