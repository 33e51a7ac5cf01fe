/* catalog/reader/table/left_out.h - counts skipped rows of one kind and keeps the first ones for
 * the report.
 */
#ifndef CATALOG_READER_TABLE_LEFT_OUT_H
#define CATALOG_READER_TABLE_LEFT_OUT_H

#include "catalog/reader/table/columns.h"

struct catalog_reader_left_out { /* initialise to {0} */
	size_t rows;
	uint64_t line; /* of the first row */
	char text[200];
};

/* Count a row, with text as its example (NULL: its first non-empty cell). */
void catalog_reader_left_out_add(struct catalog_reader_left_out *left_out,
				 const struct catalog_reader_row *row, const char *text);

/* Report the skipped rows, if any: "2 rows WHY, such as line 4: ...". */
void catalog_reader_left_out_note(const struct catalog_reader_left_out *left_out, const char *code,
				  const char *why, const struct catalog_reader_options *options);

/* Report that the row at line was skipped.  why is a predicate: "is a row of totals". */
void catalog_reader_left_out_row(const struct catalog_reader_options *options, uint64_t line,
				 const char *why);

/* Report a workbook's hidden rows, if any. */
void catalog_reader_left_out_hidden(const struct catalog_reader_options *options, size_t rows);

/* Report that there are no rows below the header at this line. */
void catalog_reader_left_out_all(const struct catalog_reader_options *options, uint64_t header);

#endif
