/* catalog/reader/table/rows.h - the interface between table file formats and table interpretation:
 * a sequence of rows of cells.
 */
#ifndef CATALOG_READER_TABLE_ROWS_H
#define CATALOG_READER_TABLE_ROWS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/value.h"

#define CATALOG_READER_ROWS_CELLS_MAX 500 /* a row with more in it is rejected */

struct catalog_reader_row {
	/* A list of text, numbers, and dates as ISO 8601 has them, of an empty cell "" or null;
	 * borrowed until the next row.  NULL if the row could not be read: */
	const struct catalog_value *cells;
	const char *found, *expected; /* then this is why */
	uint64_t line;                /* where it begins, from 1 */
	bool is_hidden;               /* in the workbook */
	bool is_too_wide;             /* cells is NULL because there are too many */
};

struct catalog_reader_rows {
	/* Returns 0, -ENODATA after the last row, -EIO, -ENOMEM. */
	int (*next)(void *arg, struct catalog_reader_row *ret_row);
	/* Begin again at the first row.  Returns 0, -EIO, -ENOMEM. */
	int (*rewind)(void *arg);
	/* How many cells the header has, which tells rows from text between them; may be NULL. */
	void (*expect)(void *arg, size_t count);
	/* Whether a workbook hides the column, from 0; may be NULL. */
	bool (*hides)(void *arg, size_t column);
	void *arg;
	/* Each row says all of itself: no cells were merged, and no row is a heading. */
	bool is_of_records;
	/* Cells have places: what stands beside the header's is a note, and shifts no other. */
	bool has_places;
	/* The files of the datasets, from another sheet (join.h); may be NULL. */
	struct catalog_reader_join *join;
};

#endif
