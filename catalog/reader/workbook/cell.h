/* catalog/reader/workbook/cell.h - interprets a numeric cell by its format: a date, a time, or a
 * number with leading zeros.
 */
#ifndef CATALOG_READER_WORKBOOK_CELL_H
#define CATALOG_READER_WORKBOOK_CELL_H

#include <stdbool.h>
#include <stdint.h>

#define CATALOG_READER_CELL_BYTES 120

struct catalog_reader_cell_format {
	bool has_year, has_month, has_day, has_clock; /* it shows a date or a time */
	bool is_percent;
	bool is_struck;                 /* out */
	uint8_t whole_digits, decimals; /* shown at least: "00000", "0.0" */
};

/* Read a format as workbooks write it: "yyyy\-mm\-dd", "00000", "#,##0.00 [$EUR]". */
struct catalog_reader_cell_format catalog_reader_cell_format_read(const char *code);

/* The same of a format that has a number alone in .xlsx, 0 to 163. */
struct catalog_reader_cell_format catalog_reader_cell_format_standard(uint64_t number);

/* Write a number in C's form as text: dates in ISO 8601, as precise as the format shows them, other
 * numbers whole, with the zeros that the format adds.  Days count from the end of 1899, in which
 * 1900 was taken for a leap year, or from 1904.  What is no number is copied, cut to fit. */
void catalog_reader_cell_write(const struct catalog_reader_cell_format *format, bool is_from_1904,
			       const char *number, char ret_text[CATALOG_READER_CELL_BYTES]);

#endif
