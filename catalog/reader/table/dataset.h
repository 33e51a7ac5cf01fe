/* catalog/reader/table/dataset.h - combines the rows of one dataset into a data.json record. */
#ifndef CATALOG_READER_TABLE_DATASET_H
#define CATALOG_READER_TABLE_DATASET_H

#include "catalog/reader/table/columns.h"

struct catalog_reader_dataset;

/* Begin with a row.  The caller owns *ret_dataset.  Returns 0, -ENOMEM. */
int catalog_reader_dataset_new(const struct catalog_reader_columns *columns,
			       const struct catalog_value *cells,
			       struct catalog_reader_dataset **ret_dataset);
void catalog_reader_dataset_free(struct catalog_reader_dataset *dataset);

/* Whether a row is about another file of the dataset: it has one, and says nothing of the dataset
 * that its first row does not say, but for lists (years, keywords) under the same identifier.
 * If has_own_page, no other title has its landing page, and the descriptions may differ. */
bool catalog_reader_dataset_goes_on(const struct catalog_reader_dataset *dataset,
				    const struct catalog_value *cells, bool has_own_page);

/* Add the files of such a row.  Returns 0, -ENOMEM. */
int catalog_reader_dataset_add(struct catalog_reader_dataset *dataset,
			       const struct catalog_value *cells);

/* Take the record; only the end of the dataset may follow.  Returns 0, -ENOMEM. */
int catalog_reader_dataset_take(struct catalog_reader_dataset *dataset,
				struct catalog_value **ret_record);

#endif
