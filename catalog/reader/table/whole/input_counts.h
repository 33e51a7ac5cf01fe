/* catalog/reader/table/whole/input_counts.h - internal: counts the rows and files of a table that
 * no record accounts for (catalog/format/input_counts.h), and reports those that are lost.
 */
#ifndef CATALOG_READER_TABLE_WHOLE_INPUT_COUNTS_H
#define CATALOG_READER_TABLE_WHOLE_INPUT_COUNTS_H

#include "catalog/reader/table/reading.h"

/* Count a row above the header. */
void catalog_reader_input_counts_above(struct table *table, const struct catalog_reader_row *row);

/* Count a row that is withheld from the open dataset, and its files.  Returns 0, -ENOMEM. */
int catalog_reader_input_counts_held(struct table *table, const struct catalog_reader_row *row);

/* Count the files that the open dataset omits, before it is closed. */
void catalog_reader_input_counts_files(struct table *table);

/* Add the rows of a table to the total, after it was read. */
void catalog_reader_input_counts_table(struct table *table);

/* Count the rows from table->next_line on, which are not read.  Returns 0, or as the rows do. */
int catalog_reader_input_counts_rest(struct table *table);

#endif
