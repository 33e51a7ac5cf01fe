/* catalog/reader/table/group.h - internal: makes one dataset of the rows that have the
 * same value in options->group_column, wherever they are in the table.  It also
 * combines the rows of a dataset's fields (fields.h).
 *
 * Each row, with any continuation rows below it, first becomes a record of its own.  The records
 * wait in a spool until the table ends.
 *
 * Memory   two hashes for each group, a spool, and the records of one group.
 */
#ifndef CATALOG_READER_TABLE_GROUP_H
#define CATALOG_READER_TABLE_GROUP_H

#include "catalog/reader/table/reading.h"

/* The value by which a row is grouped, borrowed from cells or room; NULL if it has none. */
const char *catalog_reader_group_value(const struct table *table, const struct catalog_value *cells,
				       char room[32]);

/* In the first pass: returns 1 if an earlier row of the same group had this link, 0, -ENOMEM. */
int catalog_reader_group_repeats(struct table *table, const struct catalog_value *cells,
				 const char *link);

/* If a proposal is wanted, examine the first row of a dataset for the columns by which the table
 * could be grouped.  Returns 0, -ENOMEM. */
int catalog_reader_group_look(struct table *table, const struct catalog_value *cells);

/* Keep the record of the open dataset, whose first row is cells.  Returns as
 * catalog_reader_spool_add(). */
int catalog_reader_group_add(struct table *table, const struct catalog_value *cells,
			     const struct catalog_value *record);

/* Note a row that was not read, so that the fields below it do not join the dataset above it. */
void catalog_reader_group_interrupt(struct table *table);

/* Pass the combined records to put in the order of their first rows, with open_line, open_withheld
 * and name set in table.  titles is as in catalog_reader_record.  Returns 0, the result of put, or
 * an error of the spool. */
typedef int (*catalog_reader_group_put)(struct table *table, struct catalog_value *record,
					const char *titles);
int catalog_reader_group_finish(struct table *table, catalog_reader_group_put put);

/* Release table->groups. */
void catalog_reader_group_close(struct table *table);

#endif
