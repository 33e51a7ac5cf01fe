/* catalog/reader/table/transposed.h - reads a transposed table, as used in metadata forms: property
 * names in the first column and one dataset in each further column.
 *
 * Memory   the whole table, at most 500 rows and 8 MiB.
 */
#ifndef CATALOG_READER_TABLE_TRANSPOSED_H
#define CATALOG_READER_TABLE_TRANSPOSED_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/reader/table/header/property.h"
#include "catalog/reader/table/rows.h"

#define CATALOG_READER_TRANSPOSED_COLUMNS   3 /* the names stand in one of the first */
#define CATALOG_READER_TRANSPOSED_NAMES_MIN 3
#define CATALOG_READER_TRANSPOSED_NAMES_MAX 20

/* What the first rows say for it; begins as {0}. */
struct catalog_reader_transposed_signs {
	const struct catalog_reader_property
		*names[CATALOG_READER_TRANSPOSED_COLUMNS][CATALOG_READER_TRANSPOSED_NAMES_MAX];
	size_t counts[CATALOG_READER_TRANSPOSED_COLUMNS]; /* of different names */
	size_t others[CATALOG_READER_TRANSPOSED_COLUMNS]; /* cells that are none */
	bool has_title[CATALOG_READER_TRANSPOSED_COLUMNS];
	bool has_ended; /* a data dictionary stands below them */
};

/* Take notice of a row. */
void catalog_reader_transposed_look(struct catalog_reader_transposed_signs *signs,
				    const struct catalog_value *cells);

/* How many properties one column names, a title among them; 0 if they are too few.  *ret_column is
 * set if it is not 0. */
size_t catalog_reader_transposed_names(const struct catalog_reader_transposed_signs *signs,
				       size_t *ret_column);

/* The same table with the names above; the number of a row is that of its column.  rows are read
 * here, and not kept.  The caller owns *ret_turned.  Returns 0, -E2BIG over the limits, as the rows
 * do, -ENOMEM. */
struct catalog_reader_transposed;
int catalog_reader_transposed_new(const struct catalog_reader_rows *rows, size_t column,
				  struct catalog_reader_transposed **ret_turned);
/* The line of a data dictionary below the names, which was not read; 0 if there is none. */
uint64_t catalog_reader_transposed_end(const struct catalog_reader_transposed *turned);
const struct catalog_reader_rows *
catalog_reader_transposed_rows(const struct catalog_reader_transposed *turned);
void catalog_reader_transposed_free(struct catalog_reader_transposed *turned); /* NULL is allowed */

#endif
