/* catalog/reader/table/whole/join.h - joins a sheet of distributions to the datasets of another
 * sheet.
 *
 * The sheet has a column such as "dataset_identifier" or "Dataset title", a link to a file, and
 * nothing else that describes a dataset.
 *
 * Memory   that of its distributions, of which there are at most CATALOG_READER_JOIN_ROWS_MAX.
 */
#ifndef CATALOG_READER_TABLE_WHOLE_JOIN_H
#define CATALOG_READER_TABLE_WHOLE_JOIN_H

#include "catalog/reader/table/columns.h"

#define CATALOG_READER_JOIN_ROWS_MAX 100000

struct catalog_reader_join;

/* Read such a sheet.  The caller owns *ret_join.  Returns 0, -ENOENT if the rows are something
 * else, -E2BIG, -ENOMEM, or as the rows do. */
int catalog_reader_join_new(const struct catalog_reader_rows *rows,
			    const struct catalog_reader_options *options,
			    struct catalog_reader_join **ret_join);
void catalog_reader_join_free(struct catalog_reader_join *join); /* NULL is allowed */

/* Add the distributions of a dataset to its data.json record.  identifier and title are its cells,
 * or NULL.  Returns 0, -ENOMEM. */
int catalog_reader_join_apply(struct catalog_reader_join *join, const char *identifier,
			      const char *title, struct catalog_value *record);

/* Report the columns of the sheet as facts. */
void catalog_reader_join_describe(const struct catalog_reader_join *join);

struct catalog_reader_join_counts {
	size_t joined, others; /* rows; the others are unreadable, not public or have no dataset */
};
struct catalog_reader_join_counts catalog_reader_join_count(const struct catalog_reader_join *join);

#endif
