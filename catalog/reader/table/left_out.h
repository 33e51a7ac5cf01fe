/* catalog/reader/table/left_out.h - counts skipped rows of one kind and keeps the first ones for
 * the report.
 */
#ifndef CATALOG_READER_TABLE_LEFT_OUT_H
#define CATALOG_READER_TABLE_LEFT_OUT_H

#include "catalog/reader/table/columns.h"

struct catalog_reader_left_out { /* begins as {0} */
	size_t rows;
	uint64_t line; /* the first */
	char text[200];
};

/* Count a row, for which text stands (NULL: its first cell that is not empty). */
void catalog_reader_left_out_add(struct catalog_reader_left_out *left_out,
				 const struct catalog_reader_row *row, const char *text);

/* Tell of them, if there are any: "2 rows WHY, such as line 4: ...". */
void catalog_reader_left_out_note(const struct catalog_reader_left_out *left_out, const char *why,
				  const struct catalog_reader_options *options);

/* Tell that the row in this line was left out, for it WHY: "is a row of totals". */
void catalog_reader_left_out_row(const struct catalog_reader_options *options, uint64_t line,
				 const char *why);

/* Tell of rows that a workbook hides, if there are any. */
void catalog_reader_left_out_hidden(const struct catalog_reader_options *options, size_t rows);

/* Tell that nothing stands below the header in this line. */
void catalog_reader_left_out_all(const struct catalog_reader_options *options, uint64_t header);

#endif
