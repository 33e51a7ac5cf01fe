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
	bool is_struck;                 /* struck through */
	uint8_t whole_digits, decimals; /* minimum digits shown: "00000", "0.0" */
	uint8_t places;                 /* maximum decimals shown */
	char before[32], after[64];     /* the text around a number: "£", " / month" */
};

/* Parse a number format code: "yyyy\-mm\-dd", "00000", "#,##0.00 [$EUR]". */
struct catalog_reader_cell_format catalog_reader_cell_format_read(const char *code);

/* Return a built-in .xlsx format by its id, 0 to 163. */
struct catalog_reader_cell_format catalog_reader_cell_format_standard(uint64_t number);

/* Format a number given in C syntax: dates in ISO 8601 at the format's precision, other numbers in
 * full with the format's zero padding.  Serial dates count from the end of 1899, treating 1900 as a
 * leap year, or from 1904.  Non-numeric input is copied, truncated to fit. */
void catalog_reader_cell_write(const struct catalog_reader_cell_format *format, bool is_from_1904,
			       const char *number, char ret_text[CATALOG_READER_CELL_BYTES]);

/* Add the format's text to a result of catalog_reader_cell_write(): "£1200.50".  Returns ret_text,
 * which is "" if there is nothing to add.  Any fraction is rounded as shown. */
const char *catalog_reader_cell_show(const struct catalog_reader_cell_format *format,
				     const char *number, char ret_text[CATALOG_READER_CELL_BYTES]);

#endif
