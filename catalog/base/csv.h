/* catalog/base/csv.h - writes CSV (RFC 4180) that is safe to open in a spreadsheet.
 *
 * Every CSV file that the programs produce is written with this.  Text that a spreadsheet could
 * evaluate as a formula (it starts with = + - @ or their full-width forms) gets an apostrophe in
 * front, and control characters become spaces.
 */
#ifndef CATALOG_BASE_CSV_H
#define CATALOG_BASE_CSV_H

#include <stddef.h>

#include "catalog/base/buffer.h"

enum catalog_csv_quoting {
	CATALOG_CSV_QUOTE_ALL,
	CATALOG_CSV_QUOTE_TEXT, /* cells of only ASCII letters, digits, '_' and '-' stay unquoted */
};

/* Append a row of count cells and its line end.  A NULL cell is empty.  Returns 0, -ENOMEM. */
int catalog_csv_row(const char *const *cells, size_t count, enum catalog_csv_quoting quoting,
		    struct catalog_buffer *buffer);

#endif
