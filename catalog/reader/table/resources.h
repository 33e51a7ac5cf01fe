/* catalog/reader/table/resources.h - handles portal exports with one row per file, where
 * "dataset.title" is the dataset's title and "title" is the file's.
 */
#ifndef CATALOG_READER_TABLE_RESOURCES_H
#define CATALOG_READER_TABLE_RESOURCES_H

#include "catalog/reader/table/columns.h"

/* Give the columns of such a table to the files, but for those of the dataset. */
void catalog_reader_resources_find(struct catalog_reader_columns *columns);

#endif
