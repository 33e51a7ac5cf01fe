/* catalog/reader/table/table.h - converts the rows of a table, from any file format, into listings.
 *
 * There may be titles and notes above the header, empty rows in the data, and totals or another
 * table below it. Several rows may describe the files of one dataset.
 */
#ifndef CATALOG_READER_TABLE_TABLE_H
#define CATALOG_READER_TABLE_TABLE_H

#include "catalog/reader/core/types.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/table/rows.h"

/* Put the datasets of a table into sink.  The rows are read twice: first for what only whole
 * columns show.  Returns 0, -EBADMSG with *ret_error if there is no header, -ENOMSG with *ret_error
 * and without any record if the table lacks evidence (evidence.h), as the rows do, or what the sink
 * returned. */
int catalog_reader_table_read(const struct catalog_reader_rows *rows,
			      const struct catalog_reader_options *options,
			      struct catalog_reader_sink *sink,
			      struct catalog_reader_error *ret_error);

#endif
