/* catalog/reader/table/dataset.h - combines the rows of one dataset into a data.json record. */
#ifndef CATALOG_READER_TABLE_DATASET_H
#define CATALOG_READER_TABLE_DATASET_H

#include "catalog/reader/table/columns.h"

struct catalog_reader_dataset;

/* Create a dataset from its first row.  The caller owns *ret_dataset.  Returns 0, -ENOMEM. */
int catalog_reader_dataset_new(const struct catalog_reader_columns *columns,
			       const struct catalog_value *cells,
			       struct catalog_reader_dataset **ret_dataset);
/* The same without converting the cells, if catalog_reader_dataset_goes_on() does not need that. */
int catalog_reader_dataset_outline(const struct catalog_reader_columns *columns,
				   const struct catalog_value *cells,
				   struct catalog_reader_dataset **ret_dataset);
void catalog_reader_dataset_free(struct catalog_reader_dataset *dataset);

/* Test whether a row adds another file to the dataset: it has a file and no dataset values beyond
 * those of the first row, except for lists (years, keywords) and the description of another file
 * under the same identifier.  If has_own_page, no other title shares its landing page, and the
 * descriptions may differ without an identifier too. */
bool catalog_reader_dataset_goes_on(const struct catalog_reader_dataset *dataset,
				    const struct catalog_value *cells, bool has_own_page);

/* Add the files of such a row.  Returns 0, -ENOMEM. */
int catalog_reader_dataset_add(struct catalog_reader_dataset *dataset,
			       const struct catalog_value *cells);

/* Count the files of the rows so far. */
struct catalog_reader_dataset_files {
	size_t linked;   /* in the dataset, with a link */
	size_t repeated; /* equal to an earlier one */
	size_t excess;   /* omitted, because a listing has a limit */
};
struct catalog_reader_dataset_files
catalog_reader_dataset_files(const struct catalog_reader_dataset *dataset);

/* Transfer the record to the caller; dataset may then only be freed.  Returns 0, -ENOMEM. */
int catalog_reader_dataset_take(struct catalog_reader_dataset *dataset,
				struct catalog_value **ret_record);

#endif
