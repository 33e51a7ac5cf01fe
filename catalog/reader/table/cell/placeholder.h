/* catalog/reader/table/cell/placeholder.h - recognises placeholders that stand for an empty cell.
 */
#ifndef CATALOG_READER_TABLE_CELL_PLACEHOLDER_H
#define CATALOG_READER_TABLE_CELL_PLACEHOLDER_H

#include <stdbool.h>

/* Whether a program wrote this for an empty cell: R, pandas, SAS, a database, a spreadsheet, or a
 * form that nobody has filled in there. */
bool catalog_reader_placeholder_is(const char *text);

/* Whether an identifier is still to come: "pending". */
bool catalog_reader_placeholder_is_awaited(const char *text);

/* Whether a spreadsheet has cut a long number: "1,23457E+12".  Others may have become the same. */
bool catalog_reader_placeholder_is_cut(const char *text);

/* Whether a period has no end yet: "ongoing". */
bool catalog_reader_placeholder_is_to_come(const char *text);

#endif
