/* catalog/reader/table/footer.h - finds the start of the notes below a table: single cells after an
 * empty row, or a legend of symbols and their meanings.
 */
#ifndef CATALOG_READER_TABLE_FOOTER_H
#define CATALOG_READER_TABLE_FOOTER_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/reader/table/rows.h"

/* What the rows so far tell; zeros before the first. */
struct catalog_reader_footer {
	uint64_t line;     /* where the notes begin; 0: nowhere */
	bool has_legend;   /* there, with a heading */
	bool has_gaps;     /* empty rows between datasets */
	bool has_datasets; /* the caller has read one */
};

/* Whether a row, whose cells these are, may belong to the legend that has begun. */
bool catalog_reader_footer_explains(const struct catalog_reader_footer *foot,
				    const struct catalog_value *cells);

/* Heed the next row that is not empty.  is_alone: one cell holds something, and no file; was_empty:
 * the row above it was empty. */
void catalog_reader_footer_look(struct catalog_reader_footer *foot,
				const struct catalog_reader_row *row, bool is_alone,
				bool was_empty);

#endif
