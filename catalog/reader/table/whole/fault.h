/* catalog/reader/table/whole/fault.h - the reasons why a table row cannot be read. */
#ifndef CATALOG_READER_TABLE_WHOLE_FAULT_H
#define CATALOG_READER_TABLE_WHOLE_FAULT_H

#include <stddef.h>

#include "catalog/reader/table/reading.h"

/* Return the first non-empty cell beyond the header's columns, or NULL. */
const char *catalog_reader_fault_beside(const struct catalog_reader_row *row, size_t columns,
					char room[32]);

/* Check a row against the header's column count (SIZE_MAX: allow extra cells).  Returns NULL if it
 * is readable; otherwise describes the fault and sets *ret_expected to the expected form. */
const char *catalog_reader_fault_find(const struct catalog_reader_row *row, size_t columns,
				      const char **ret_expected);

/* Count a row's cells in table->widths.  The first pass calls this for every row below the header.
 */
void catalog_reader_fault_look(struct table *table, const struct catalog_value *cells);

/* After the first pass, check that a CSV row has as many cells as the header, or the file's regular
 * number, and that no title is partly struck through.  Returns as catalog_reader_fault_find(). */
const char *catalog_reader_fault_cells(const struct table *table, const struct catalog_value *cells,
				       const char **ret_expected);

#endif
