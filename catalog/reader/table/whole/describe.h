/* catalog/reader/table/whole/describe.h - reports the columns of a table as facts (core/fact.h). */
#ifndef CATALOG_READER_TABLE_WHOLE_DESCRIBE_H
#define CATALOG_READER_TABLE_WHOLE_DESCRIBE_H

#include "catalog/reader/table/columns.h"

/* Sample values of each column. */
struct catalog_reader_describe;

/* *ret_samples is NULL if options->described is; the caller frees it with free().  Returns 0,
 * -ENOMEM. */
int catalog_reader_describe_new(const struct catalog_reader_options *options, size_t column_count,
				struct catalog_reader_describe **ret_samples);

/* Take samples from a row.  samples may be NULL. */
void catalog_reader_describe_row(struct catalog_reader_describe *samples,
				 const struct catalog_value *cells);

/* Count the distinct values of each column.  samples may be NULL. */
void catalog_reader_describe_values(struct catalog_reader_describe *samples,
				    const struct catalog_value *cells, bool counts_empty);

/* Count the first row of a dataset for the row check and the proposals.  samples may be NULL. */
void catalog_reader_describe_count(struct catalog_reader_describe *samples,
				   const struct catalog_reader_columns *columns,
				   const struct catalog_value *cells);

/* Report the first rows, if options->described is set.  The caller must rewind afterwards. */
void catalog_reader_describe_top(const struct catalog_reader_rows *rows,
				 const struct catalog_reader_options *options);

/* Report a table and its columns.  samples and sheet may be NULL. */
void catalog_reader_describe_table(const struct catalog_reader_describe *samples,
				   const struct catalog_reader_columns *columns, const char *sheet,
				   const struct catalog_reader_options *options);

/* How much rows without a title column look like a table, for comparing delimiters; 0 if they have
 * no header or first row of several cells. */
size_t catalog_reader_describe_score(const struct catalog_reader_rows *rows);

/* Report such a table, if options->described is set.  Returns whether it had columns to report. */
bool catalog_reader_describe_refused(const struct catalog_reader_rows *rows, const char *sheet,
				     const struct catalog_reader_options *options);

#endif
