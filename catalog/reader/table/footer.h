/* catalog/reader/table/footer.h - finds the start of the notes below a table: single cells after an
 * empty row, or a legend of symbols and their meanings.
 */
#ifndef CATALOG_READER_TABLE_FOOTER_H
#define CATALOG_READER_TABLE_FOOTER_H

#include <stdint.h>

#include "catalog/reader/table/rows.h"

/* Detection state; initialise to {0}. */
struct catalog_reader_footer {
	uint64_t line;     /* first line of the notes; 0 if none */
	bool has_legend;   /* the notes are a legend with a heading */
	bool has_gaps;     /* empty rows between datasets */
	bool has_datasets; /* the caller has read one */
};

/* Test whether a row may continue the current legend. */
bool catalog_reader_footer_explains(const struct catalog_reader_footer *foot,
				    const struct catalog_value *cells);

/* Examine the next non-empty row.  is_alone: it has a single non-empty cell, which is not a file.
 * was_empty: the previous row was empty. */
void catalog_reader_footer_look(struct catalog_reader_footer *foot,
				const struct catalog_reader_row *row, bool is_alone,
				bool was_empty);

#endif
