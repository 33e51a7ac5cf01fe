/* catalog/reader/table/fault.h - the reasons why a table row cannot be read. */
#ifndef CATALOG_READER_TABLE_FAULT_H
#define CATALOG_READER_TABLE_FAULT_H

#include <stddef.h>

#include "catalog/reader/table/rows.h"

/* The first cell beside the header's columns that is not empty; NULL if there is none. */
const char *catalog_reader_fault_beside(const struct catalog_reader_row *row, size_t columns,
					char room[32]);

/* What was found in a row below a header of so many columns (SIZE_MAX: more do no harm), and in
 * *ret_expected what should be there; NULL if it can be read. */
const char *catalog_reader_fault_find(const struct catalog_reader_row *row, size_t columns,
				      const char **ret_expected);

#endif
