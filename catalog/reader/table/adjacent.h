/* catalog/reader/table/adjacent.h - detects tables placed side by side in one sheet, separated by
 * an empty column and with the same title heading.
 */
#ifndef CATALOG_READER_TABLE_ADJACENT_H
#define CATALOG_READER_TABLE_ADJACENT_H

#include "catalog/reader/core/types.h"
#include "catalog/reader/table/rows.h"

struct catalog_reader_adjacent;

/* Look for several tables in rows, borrowed until the end.  The caller owns *ret_beside, which is
 * NULL if there is one alone.  Returns 0, -ENOMEM, or as the rows do. */
int catalog_reader_adjacent_new(const struct catalog_reader_rows *rows,
				const struct catalog_reader_options *options,
				struct catalog_reader_adjacent **ret_beside);
void catalog_reader_adjacent_free(struct catalog_reader_adjacent *beside); /* NULL is allowed */

/* The rows of the next table, from left to right, until it is asked again; NULL after the last. */
const struct catalog_reader_rows *
catalog_reader_adjacent_next(struct catalog_reader_adjacent *beside);

#endif
