/* catalog/reader/table/assemble.h - the second pass over a table: assembles its rows into datasets
 * and puts them into the sink.  Both functions return 0, -ENOMEM or the result of the sink. */
#ifndef CATALOG_READER_TABLE_ASSEMBLE_H
#define CATALOG_READER_TABLE_ASSEMBLE_H

#include "catalog/reader/table/reading.h"

/* Add a non-empty row to the open dataset, begin a new dataset with it, or skip or reject it. */
int catalog_reader_assemble_row(struct table *table, const struct catalog_reader_row *row);

/* After the last row, put the open dataset and all groups into the sink. */
int catalog_reader_assemble_finish(struct table *table);

#endif
