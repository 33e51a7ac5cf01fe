/* catalog/reader/table/rows.h - the interface between table file formats and table interpretation:
 * a sequence of rows of cells.
 */
#ifndef CATALOG_READER_TABLE_ROWS_H
#define CATALOG_READER_TABLE_ROWS_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/value.h"

#define CATALOG_READER_ROWS_CELLS_MAX 500 /* a row with more cells is rejected */

struct catalog_reader_row {
	/* A list of strings, numbers and ISO 8601 dates, with "" or null for an empty cell; valid
	 * until the next row.  NULL if the row could not be read. */
	const struct catalog_value *cells;
	const char *found, *expected; /* the reason, if cells is NULL */
	uint64_t line;                /* first line, from 1 */
	bool is_hidden;               /* in the workbook */
	bool is_too_wide;             /* cells is NULL because there are too many */
};

struct catalog_reader_rows {
	/* Read the next row.  Returns 0, -ENODATA after the last row, -EIO, -ENOMEM. */
	int (*next)(void *arg, struct catalog_reader_row *ret_row);
	/* Rewind to the first row.  Returns 0, -EIO, -ENOMEM. */
	int (*rewind)(void *arg);
	/* Set the header's cell count, to distinguish rows from other text; may be NULL. */
	void (*expect)(void *arg, size_t count);
	/* Test whether a workbook hides the column (from 0); may be NULL. */
	bool (*hides)(void *arg, size_t column);
	void *arg;
	/* Rows are self-contained: there are no merged cells or section headings. */
	bool is_of_records;
	/* Cells have fixed positions: one beyond the header is a note and shifts no others. */
	bool has_places;
	/* Cells are separated by "|", so this may be Markdown, with text around its tables. */
	bool may_be_markdown;
	/* The files of the datasets, from another sheet (join.h); may be NULL. */
	struct catalog_reader_join *join;
};

#endif
