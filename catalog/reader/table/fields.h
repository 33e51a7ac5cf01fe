/* catalog/reader/table/fields.h - reads tables with one row for each column of a dataset.  Those
 * columns are called fields here, to tell them from the table's own.
 *
 * Each row becomes a record with its field under CATALOG_READER_FIELDS_KEY, and group.h combines
 * the records of a dataset.
 */
#ifndef CATALOG_READER_TABLE_FIELDS_H
#define CATALOG_READER_TABLE_FIELDS_H

#include "catalog/reader/table/columns.h"

#define CATALOG_READER_FIELDS_KEY "@column"

/* Recognise the headings of such a table. */
void catalog_reader_fields_find(struct catalog_reader_columns *columns);

/* Whether a column (may be NULL) is mapped to a property of a field. */
bool catalog_reader_fields_is_column(const struct catalog_reader_column *column);

/* Whether a row has a field's name, even one that is struck through. */
bool catalog_reader_fields_is_row(const struct catalog_reader_columns *columns,
				  const struct catalog_value *cells);

/* Give the first of a dataset's public records the values that only its withheld first row has: the
 * restrictions, and if the other rows omit the title, all but the field and unknown columns.
 * Returns 0, -ENOMEM. */
int catalog_reader_fields_inherit(const struct catalog_value *first, struct catalog_value *records);

/* Move the fields of a combined record to "extra" (catalog/model/columns.h).  Returns 0, -ENOMEM.
 */
int catalog_reader_fields_store(struct catalog_value *record);

/* Whether a cell has several names, as the target "column.names" reads it. */
bool catalog_reader_fields_are_several(const char *text);

/* Whether a column of such a table has examples or defaults, which are values of the data. */
bool catalog_reader_fields_has_values(const struct catalog_reader_columns *columns,
				      const struct catalog_reader_column *column);

/* Whether a column of such a table names the database or schema of each table. */
bool catalog_reader_fields_is_schema(const struct catalog_reader_columns *columns,
				     const struct catalog_reader_column *column);

/* Whether a column would have the names of the fields, if the rows were stated to be fields. */
bool catalog_reader_fields_may_name(const struct catalog_reader_column *column);

#endif
