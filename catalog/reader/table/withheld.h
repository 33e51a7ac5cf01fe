/* catalog/reader/table/withheld.h - decides whether a row is withheld from publication, by its
 * release column and by markers such as "DO NOT PUBLISH".
 */
#ifndef CATALOG_READER_TABLE_WITHHELD_H
#define CATALOG_READER_TABLE_WITHHELD_H

#include "catalog/format/build/hidden.h"
#include "catalog/reader/table/columns.h"

struct catalog_reader_withheld {
	struct catalog_reader_hidden_flags flags;
	bool is_answered; /* in a column that asks */
	bool is_struck;   /* out */
	/* The text that says it where none asks; borrowed from the cells, or NULL. */
	const char *mark;
};

/* Examine a cell in the first reading.  Returns whether it says if its row is public. */
bool catalog_reader_withheld_look(struct catalog_reader_column *column, const char *text);

/* As catalog_reader_release_answers(), but "x" means no in a column that also has ticks. */
bool catalog_reader_withheld_answers(const struct catalog_reader_column *column, const char *text,
				     enum catalog_reader_hidden *ret_hidden);

/* Heed a cell, whose text may be NULL, and add to flags what it says.  Returns whether it answers
 * what its column asks. */
bool catalog_reader_withheld_cell(const struct catalog_reader_column *column, const char *text,
				  struct catalog_reader_hidden_flags *flags);

/* Heed all cells of a row. */
struct catalog_reader_withheld
catalog_reader_withheld_row(const struct catalog_reader_columns *columns,
			    const struct catalog_value *cells);

#endif
