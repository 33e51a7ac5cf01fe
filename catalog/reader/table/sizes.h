/* catalog/reader/table/sizes.h - pairs each column of file sizes with the column of its units. */
#ifndef CATALOG_READER_TABLE_SIZES_H
#define CATALOG_READER_TABLE_SIZES_H

#include "catalog/reader/table/columns.h"

/* Examine the text of a cell, in the first reading. */
void catalog_reader_sizes_look(struct catalog_reader_column *column, const char *text);

/* After the first reading: set unit_column of each size, and is_unit of that column. */
void catalog_reader_sizes_settle(struct catalog_reader_columns *columns);

/* The unit of column i in a row, borrowed from cells or static; NULL if the table gives none. */
const char *catalog_reader_sizes_unit(const struct catalog_reader_columns *columns,
				      const struct catalog_value *cells, size_t i);

#endif
