/* catalog/reader/table/combine.h - combines the data.json records of several rows into one.
 *
 * A value on which the rows agree belongs to the dataset.  Where they differ:
 *
 *   title, description, extra   the files have their row's value; the dataset has the first text
 *   issued, modified            likewise; the dataset has the earliest and the latest
 *   license                     the files have their row's value, and the dataset has none
 *   rights, accessLevel         likewise; the dataset has all, of which the strictest count
 *   landingPage                 the further pages become references
 *   any other                   the dataset has all
 *
 * The dataset also keeps the values of a row without files, and of the row of a field (fields.h).
 */
#ifndef CATALOG_READER_TABLE_COMBINE_H
#define CATALOG_READER_TABLE_COMBINE_H

#include "catalog/reader/table/columns.h"

struct catalog_reader_combined {
	struct catalog_value *record;
	size_t repeated, excess; /* files that are equal to another, or past the limit */
};

/* Combine a list of records.  The caller frees ret_combined->record in any case.  Returns 0,
 * -ENOMEM. */
int catalog_reader_combine(const struct catalog_reader_columns *columns,
			   const struct catalog_value *records,
			   struct catalog_reader_combined *ret_combined);

#endif
