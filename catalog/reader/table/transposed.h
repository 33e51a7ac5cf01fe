/* catalog/reader/table/transposed.h - reads a transposed table, as used in metadata forms: property
 * names in the first column and one dataset in each further column.
 *
 * Memory   the whole table, at most 500 rows and 8 MiB.
 */
#ifndef CATALOG_READER_TABLE_TRANSPOSED_H
#define CATALOG_READER_TABLE_TRANSPOSED_H

#include <stddef.h>

#include "catalog/reader/core/types.h"
#include "catalog/reader/header/property.h"
#include "catalog/reader/table/rows.h"

#define CATALOG_READER_TRANSPOSED_COLUMNS   3 /* leading columns searched for headings */
#define CATALOG_READER_TRANSPOSED_NAMES_MIN 3
#define CATALOG_READER_TRANSPOSED_NAMES_MAX 20

/* Evidence of transposition in the first rows; initialise to {0}. */
struct catalog_reader_transposed_signs {
	const struct catalog_reader_property
		*names[CATALOG_READER_TRANSPOSED_COLUMNS][CATALOG_READER_TRANSPOSED_NAMES_MAX];
	size_t counts[CATALOG_READER_TRANSPOSED_COLUMNS]; /* distinct headings */
	size_t others[CATALOG_READER_TRANSPOSED_COLUMNS]; /* cells that are not headings */
	bool has_title[CATALOG_READER_TRANSPOSED_COLUMNS];
	bool has_ended; /* a data dictionary follows the headings */
};

/* Examine a row. */
void catalog_reader_transposed_look(struct catalog_reader_transposed_signs *signs,
				    const struct catalog_value *cells);

/* Return the number of properties that one column names, which must include a title, or 0 if there
 * are too few.  *ret_column is set for a non-zero result. */
size_t catalog_reader_transposed_names(const struct catalog_reader_transposed_signs *signs,
				       size_t *ret_column);

/* Transpose a table so that the headings are on top; row numbers are the original column numbers.
 * rows is only used during the call.  The caller owns *ret_turned.  Returns 0, -E2BIG over the
 * limits, -EBADMSG with *ret_error for an unreadable row, an error from rows, -ENOMEM. */
struct catalog_reader_transposed;
int catalog_reader_transposed_new(const struct catalog_reader_rows *rows, size_t column,
				  struct catalog_reader_transposed **ret_turned,
				  struct catalog_reader_error *ret_error);
/* Return the line of an unread data dictionary below the headings, or 0. */
uint64_t catalog_reader_transposed_end(const struct catalog_reader_transposed *turned);
const struct catalog_reader_rows *
catalog_reader_transposed_rows(const struct catalog_reader_transposed *turned);
void catalog_reader_transposed_free(struct catalog_reader_transposed *turned); /* NULL is allowed */

#endif
