/* catalog/reader/profile/first_row.h - decides whether the first row of a table is clearly a
 * header.
 *
 * Column names are published, so a row of data must never pass; missing a header does little harm.
 * Each name is compared with a sample of the values below it.
 *
 * - One name that looks like data, is empty or is repeated rules a header out.
 * - A column counts in favour if its name is a usual one (catalog/data/data_headers.txt) and its
 *   values are not, or if its name is text and its values are numbers or dates.
 * - Another column counts against if its name is written like most of its values.
 */
#ifndef CATALOG_READER_PROFILE_FIRST_ROW_H
#define CATALOG_READER_PROFILE_FIRST_ROW_H

#include <stdbool.h>

#include "catalog/reader/profile/result.h"

#define CATALOG_READER_FIRST_ROW_TEXT_BYTES (CATALOG_READER_RESULT_NAME_BYTES_MAX + 1)

/* {0} is a column without a name. */
struct catalog_reader_first_row_column {
	char name[CATALOG_READER_FIRST_ROW_TEXT_BYTES];
	char shape[CATALOG_READER_FIRST_ROW_TEXT_BYTES];
	bool is_usual, is_data;
	unsigned values;                  /* in the sample, without missing ones */
	unsigned usual, figures, similar; /* of these */
};

/* Take the cell of the first row, and then each sampled cell below it.  len is not 0.  A text over
 * CATALOG_READER_RESULT_NAME_BYTES_MAX is not read. */
void catalog_reader_first_row_name(struct catalog_reader_first_row_column *column, const char *text,
				   size_t len);
void catalog_reader_first_row_sample(struct catalog_reader_first_row_column *column,
				     const char *text, size_t len);

bool catalog_reader_first_row_is_header(const struct catalog_reader_first_row_column *columns,
					size_t count);

#endif
