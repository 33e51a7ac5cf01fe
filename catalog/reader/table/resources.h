/* catalog/reader/table/resources.h - handles portal exports with one row per file, where
 * "dataset.title" is the dataset's title and "title" is the file's.
 */
#ifndef CATALOG_READER_TABLE_RESOURCES_H
#define CATALOG_READER_TABLE_RESOURCES_H

#include "catalog/reader/table/columns.h"

/* Whether a heading names the dataset: "dataset.title", "package_id". */
bool catalog_reader_resources_is_of_dataset(const struct catalog_reader_column *column);

/* Give the columns of such a table to the files, but for those of the dataset. */
void catalog_reader_resources_find(struct catalog_reader_columns *columns);

/* In a table without a title column, read "Resource title" and the other names of INSPIRE's
 * elements as those of the dataset.  Returns whether the table has that column. */
bool catalog_reader_resources_as_datasets(struct catalog_reader_columns *columns);

#endif
