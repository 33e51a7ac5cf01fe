/* catalog/reader/table/csv/csv.h - reads the rows of a CSV file and detects its delimiter. */
#ifndef CATALOG_READER_TABLE_CSV_CSV_H
#define CATALOG_READER_TABLE_CSV_CSV_H

#include "catalog/reader/core/source.h"
#include "catalog/reader/table/heading.h"
#include "catalog/reader/table/rows.h"
#include "catalog/reader/table/whole/table.h"

/* Find the delimiter (",", ";", tab, "|", ...) that gives the best header.  Returns 0, -ENOENT if
 * no line has a title heading or heads a list of people, places or goods, -EIO, -ENOMEM. */
int catalog_reader_csv_find_delimiter(struct catalog_reader_source *source,
				      const struct catalog_reader_options *options,
				      char *ret_delimiter,
				      struct catalog_reader_heading *ret_header);

/* Describe a file in which no delimiter gives a title column, if options->described is set and the
 * file looks like a table.  A Markdown table begins at or after ruled_line, which is otherwise 0.
 */
void catalog_reader_csv_describe(struct catalog_reader_source *source,
				 const struct catalog_reader_options *options, unsigned ruled_line);

/* Open a file with this delimiter as raw rows, without converting them to listings.  source is
 * borrowed until the reader is closed.  The caller owns *ret_csv.  Returns 0, -ENOMEM. */
struct catalog_reader_csv;
int catalog_reader_csv_open(struct catalog_reader_source *source, char delimiter,
			    struct catalog_reader_csv **ret_csv);
const struct catalog_reader_rows *catalog_reader_csv_rows(const struct catalog_reader_csv *csv);
void catalog_reader_csv_close(struct catalog_reader_csv *csv); /* NULL is allowed */

#endif
