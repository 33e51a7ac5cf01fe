/* catalog/reader/table/notes.h - the report's notes about a column. */
#ifndef CATALOG_READER_TABLE_NOTES_H
#define CATALOG_READER_TABLE_NOTES_H

#include "catalog/reader/table/columns.h"

/* Tell options->noted, which is there, that a column was not understood, guessed or left out, and
 * which of its values were. */
void catalog_reader_notes_report(const struct catalog_reader_columns *columns,
				 const struct catalog_reader_column *column,
				 const struct catalog_reader_options *options);

#endif
