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

#define CATALOG_READER_SHEET_MERGED_MAX ((size_t)1024 * 1024)

struct catalog_reader_sheet;

/* Make an empty sheet that takes bytes_max of text and no more.  temporary_dir is as in
 * catalog/reader/core/source.h, borrowed until the end.  The caller owns *ret_sheet.  Returns 0,
 * -ENOMEM, or what the file system says. */
int catalog_reader_sheet_new(const char *temporary_dir, uint64_t bytes_max,
			     struct catalog_reader_sheet **ret_sheet);
void catalog_reader_sheet_free(struct catalog_reader_sheet *sheet); /* NULL is allowed */

/* Write a cell of the open row; columns count from 0.  Empty text is no cell. */
int catalog_reader_sheet_put(struct catalog_reader_sheet *sheet, uint64_t column,
			     struct catalog_span text);

/* The cell that was written last is struck out. */
void catalog_reader_sheet_strike(struct catalog_reader_sheet *sheet);

/* End the open row, which stands so many times from row number on (from 1).  All functions that
 * write return 0, -E2BIG if the sheet is over a limit, -EIO, -ENOSPC, -ENOMEM. */
int catalog_reader_sheet_end_row(struct catalog_reader_sheet *sheet, uint64_t number,
				 uint64_t times);

/* The open row is hidden; so are these columns. */
void catalog_reader_sheet_hide_row(struct catalog_reader_sheet *sheet);
void catalog_reader_sheet_hide_columns(struct catalog_reader_sheet *sheet, uint64_t first,
				       uint64_t last);

/* The cell at first_row reaches down to last_row. */
int catalog_reader_sheet_merge(struct catalog_reader_sheet *sheet, uint64_t column,
			       uint64_t first_row, uint64_t last_row);

/* The message for the limit that made a function return -E2BIG.  A constant. */
const char *catalog_reader_sheet_limit(const struct catalog_reader_sheet *sheet);

/* The cell is a link to url. */
int catalog_reader_sheet_link(struct catalog_reader_sheet *sheet, uint64_t column, uint64_t row,
			      struct catalog_span url);

/* A number that is left out between two rows is that of an empty row, which is then read, too: one
 * for each gap.  Without this the numbers only say where a row stands. */
void catalog_reader_sheet_keep_gaps(struct catalog_reader_sheet *sheet);

/* Nothing more is written: *ret_rows reads the rows, borrowed.  A cell with a link is {"@value":
 * its text, "@id": url}, one that is struck out has "@struck": true. */
int catalog_reader_sheet_rows(struct catalog_reader_sheet *sheet,
			      struct catalog_reader_rows *ret_rows);

/* Tell progress (NULL: nothing) while rows are read, as if they were file_bytes. */
void catalog_reader_sheet_progress(struct catalog_reader_sheet *sheet,
				   catalog_reader_progress progress, void *arg,
				   uint64_t file_bytes);

#endif
