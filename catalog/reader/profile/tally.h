/* catalog/reader/profile/tally.h - counts the rows of a table and narrows the type of each column,
 * one cell at a time.
 *
 * Rows without content are ignored.  Types hold for all rows; only the decision about the header
 * uses a sample.
 */
#ifndef CATALOG_READER_PROFILE_TALLY_H
#define CATALOG_READER_PROFILE_TALLY_H

#include "catalog/reader/profile/first_row.h"
#include "catalog/reader/profile/type.h"

#define CATALOG_READER_TALLY_SAMPLE_ROWS 100

/* {0} is an empty table. */
struct catalog_reader_tally {
	uint64_t rows;
	uint64_t cells, width;             /* of the open row; the width ends at its last content */
	uint64_t first_cells, first_width; /* the same of the first row */
	uint64_t width_max;
	uint64_t even_rows;  /* with as many cells as the first */
	bool omits_midnight; /* a date may stand for a datetime, as in workbooks */
	uint8_t types[CATALOG_READER_RESULT_COLUMNS_MAX]; /* that fit all values so far */
	struct catalog_reader_first_row_column columns[CATALOG_READER_RESULT_COLUMNS_MAX];
};

/* The slow part of catalog_reader_tally_cell(). */
void catalog_reader_tally_examine(struct catalog_reader_tally *tally, size_t column,
				  const char *text, size_t len);

/* Add a cell to the open row.  A text over CATALOG_READER_RESULT_NAME_BYTES_MAX is not read. */
static inline void catalog_reader_tally_cell(struct catalog_reader_tally *tally, const char *text,
					     size_t len)
{
	uint64_t column = tally->cells++;

	if (len == 0)
		return;
	tally->width = tally->cells;
	if (column >= CATALOG_READER_RESULT_COLUMNS_MAX)
		return;
	if (tally->rows <= CATALOG_READER_TALLY_SAMPLE_ROWS || tally->omits_midnight)
		catalog_reader_tally_examine(tally, (size_t)column, text, len);
	else if (tally->types[column] != 0)
		tally->types[column] &= (uint8_t)catalog_reader_type_find(text, len);
}

void catalog_reader_tally_end_row(struct catalog_reader_tally *tally);

/* The result for the rows that have ended. */
void catalog_reader_tally_result(const struct catalog_reader_tally *tally,
				 struct catalog_reader_result *ret_result);

#endif
