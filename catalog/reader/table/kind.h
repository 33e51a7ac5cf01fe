/* catalog/reader/table/kind.h - classifies rows below the header that are not datasets, by their
 * position and the rest of the table.
 */
#ifndef CATALOG_READER_TABLE_KIND_H
#define CATALOG_READER_TABLE_KIND_H

#include "catalog/reader/table/reading.h"

/* Test whether a row has a single non-empty cell, which is not a file: a section heading or a
 * footnote. */
bool catalog_reader_kind_is_alone(const struct table *table, const struct catalog_value *cells);

/* Test whether a row repeats the header, verbatim or as a translation directly below it. */
bool catalog_reader_kind_is_header(const struct table *table, const struct catalog_reader_row *row);

/* Test whether a row starts another table: a header that is separated from the rows above or has
 * the same title heading. */
bool catalog_reader_kind_begins_table(const struct table *table,
				      const struct catalog_reader_row *row);

/* Test whether the row below the header describes the columns: types and examples, or units as in
 * ERDDAP (",,degrees_east,UTC") without any text, link or number. */
bool catalog_reader_kind_is_hint(const struct table *table, const struct catalog_reader_row *row);

/* Test whether a row is a section heading or a note.  Headings are recognised only if one precedes
 * the first dataset; otherwise a lone title is a dataset without other metadata. */
bool catalog_reader_kind_is_text(const struct table *table, const struct catalog_value *cells);

#endif
