/* catalog/reader/json/unfold.h - unwraps rows from JSON containers: separate column names and cell
 * arrays (pandas, ERDDAP, Google Sheets), and SPARQL and GraphQL responses.
 */
#ifndef CATALOG_READER_JSON_UNFOLD_H
#define CATALOG_READER_JSON_UNFOLD_H

#include "catalog/base/value.h"

/* *ret_rows is what the whole file, record, holds: a map of rows by their numbers, each a map of
 * cells by the names of their columns, owned by the caller; NULL if it is no such file.  Returns 0,
 * -ENOMEM. */
int catalog_reader_unfold(const struct catalog_value *record, struct catalog_value **ret_rows);

#endif
