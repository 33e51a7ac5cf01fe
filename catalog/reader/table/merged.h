/* catalog/reader/table/merged.h - fills in cells that were merged before the table was saved as
 * CSV, where a theme or office appears only in the first row of a group.
 */
#ifndef CATALOG_READER_TABLE_MERGED_H
#define CATALOG_READER_TABLE_MERGED_H

#include "catalog/reader/table/columns.h"

/* Take notice of a row, in the first reading. */
void catalog_reader_merged_look(struct catalog_reader_columns *columns,
				const struct catalog_value *cells);

/* Whether a column has such cells: it stands left of the titles, its first cell is not empty, later
 * ones are, and none repeats the one above. */
bool catalog_reader_merged_any(const struct catalog_reader_columns *columns);

/* The cells of a row with what holds for it from *above, which becomes this row; begin with NULL,
 * and free it at the end.  Returns 0, -ENOMEM. */
int catalog_reader_merged_fill(const struct catalog_reader_columns *columns,
			       const struct catalog_value *cells, struct catalog_value **above);

#endif
