/* catalog/reader/table/cell/placeholder.h - recognises placeholders that stand for an empty cell.
 */
#ifndef CATALOG_READER_TABLE_CELL_PLACEHOLDER_H
#define CATALOG_READER_TABLE_CELL_PLACEHOLDER_H

/* Test whether text is a missing-value marker from R, pandas, SAS, a database, a spreadsheet or an
 * unfilled form field. */
bool catalog_reader_placeholder_is(const char *text);

/* Test whether text stands for an identifier that is not yet assigned: "pending". */
bool catalog_reader_placeholder_is_awaited(const char *text);

/* Test whether a spreadsheet rounded a long number, which may cause collisions: "1,23457E+12". */
bool catalog_reader_placeholder_is_cut(const char *text);

/* Test whether a period has no end yet: "ongoing". */
bool catalog_reader_placeholder_is_to_come(const char *text);

#endif
