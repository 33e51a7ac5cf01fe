/* catalog/reader/table/tiers.h - finds the columns beside a price that the heading row does not
 * name.  Without them, a source would publish one price as if every buyer paid it.
 *
 *   Product   Price (EUR)
 *             Academic      Business
 *   Footfall  510           2020
 *
 * The two heading rows are joined, which gives the columns "Price (EUR) Academic" and "Price (EUR)
 * Business".  A sheet without the second row has the columns "Price (EUR)" and "column 3", as it
 * would have if it were saved as CSV.  A new source asks about all such columns.
 *
 * Invariants
 * - Only the tables of sources are affected.
 * - A closed layout is read with the columns that it was made with.
 */
#ifndef CATALOG_READER_TABLE_TIERS_H
#define CATALOG_READER_TABLE_TIERS_H

#include "catalog/reader/table/reading.h"

/* Create table->columns from the heading row, which has just been read; above is the row before it.
 * If the next row is joined, it becomes the line of table->header.  The caller must rewind the
 * rows. Returns as catalog_reader_heading_columns(). */
int catalog_reader_tiers_columns(struct table *table, const struct catalog_value *cells,
				 const struct catalog_value *above);

/* After the first pass over a sheet, set table->width if cells beside a price are beyond the
 * header.  Returns whether the table must be read again. */
bool catalog_reader_tiers_widen(struct table *table);

#endif
