/* catalog/reader/table/whole/table.h - converts the rows of a table, from any file format, into
 * listings.
 *
 * There may be titles and notes above the header, empty rows in the data, and totals or another
 * table below it. Several rows may describe the files of one dataset.
 */
#ifndef CATALOG_READER_TABLE_WHOLE_TABLE_H
#define CATALOG_READER_TABLE_WHOLE_TABLE_H

#include "catalog/reader/core/types.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/table/rows.h"

/* The result of a catalog_reader_each that has had enough listings; only a record with is_row and
 * `encoded` may get it.  The table's other rows may then be only described.  Its facts stay the
 * same, but not its notes and counts. */
#define CATALOG_READER_TABLE_ENOUGH INT_MAX

/* Send a table's datasets to sink, in two passes; the first analyses whole columns.  Returns 0,
 * -EBADMSG with *ret_error if there is no header, -ENOMSG with *ret_error and without any record if
 * the table lacks evidence (evidence.h), an error from rows, or the sink's result. */
int catalog_reader_table_read(const struct catalog_reader_rows *rows,
			      const struct catalog_reader_options *options,
			      struct catalog_reader_sink *sink,
			      struct catalog_reader_error *ret_error);

#endif
