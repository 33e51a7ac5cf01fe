/* catalog/reader/table/whole/adjacent.h - detects tables placed side by side in one sheet,
 * separated by an empty column and with the same title heading.
 */
#ifndef CATALOG_READER_TABLE_WHOLE_ADJACENT_H
#define CATALOG_READER_TABLE_WHOLE_ADJACENT_H

#include "catalog/reader/core/types.h"
#include "catalog/reader/table/rows.h"

struct catalog_reader_adjacent;

/* Detect adjacent tables in rows, which must outlive the result.  The caller owns *ret_beside,
 * which is NULL if there is only one table.  Returns 0, -ENOMEM, or an error from rows. */
int catalog_reader_adjacent_new(const struct catalog_reader_rows *rows,
				const struct catalog_reader_options *options,
				struct catalog_reader_adjacent **ret_beside);
void catalog_reader_adjacent_free(struct catalog_reader_adjacent *beside); /* NULL is allowed */

/* Return the next table's rows, left to right, valid until the next call; NULL at the end. */
const struct catalog_reader_rows *
catalog_reader_adjacent_next(struct catalog_reader_adjacent *beside);

#endif
