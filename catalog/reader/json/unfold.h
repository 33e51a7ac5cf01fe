/* catalog/reader/json/unfold.h - rows that programs wrap up: names apart from lists of cells
 * (pandas, ERDDAP, Google Sheets), answers of SPARQL and of GraphQL. */
#ifndef CATALOG_READER_JSON_UNFOLD_H
#define CATALOG_READER_JSON_UNFOLD_H

#include "catalog/base/value.h"

/* *ret_rows is what the whole file, record, holds: a map of rows by their numbers, each a map of
 * cells by the names of their columns, owned by the caller; NULL if it is no such file.  Returns 0,
 * -ENOMEM. */
int catalog_reader_unfold(const struct catalog_value *record, struct catalog_value **ret_rows);

#endif
