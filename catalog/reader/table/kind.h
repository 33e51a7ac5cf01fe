/* catalog/reader/table/kind.h - classifies rows below the header that are not datasets, by their
 * position and the rest of the table.
 */
#ifndef CATALOG_READER_TABLE_KIND_H
#define CATALOG_READER_TABLE_KIND_H

#include <stdbool.h>

#include "catalog/reader/table/reading.h"

/* Whether one cell alone holds something, and no file: a heading between datasets, or a note below
 * them. */
bool catalog_reader_kind_is_alone(const struct table *table, const struct catalog_value *cells);

/* Whether a row is the header again: word for word, or just below it in another language. */
bool catalog_reader_kind_is_header(const struct table *table, const struct catalog_reader_row *row);

/* Whether another table begins with a row: a header that stands apart from what is above it, or
 * has the same word for the title. */
bool catalog_reader_kind_begins_table(const struct table *table,
				      const struct catalog_reader_row *row);

/* Whether a row just below the header tells what belongs into the columns: kinds and examples, or
 * units, as in the tables of ERDDAP (",,degrees_east,UTC"), where no text, link or number is. */
bool catalog_reader_kind_is_hint(const struct table *table, const struct catalog_reader_row *row);

/* Whether a row is a heading or a note.  Headings are only where one stands above the first
 * dataset: elsewhere a title alone is a dataset of which nobody has said more. */
bool catalog_reader_kind_is_text(const struct table *table, const struct catalog_value *cells);

#endif
