/* catalog/reader/table/listopad.h - resolves the month "listopad" by the language of the header:
 * October in Croatian, November in Polish and Czech.
 */
#ifndef CATALOG_READER_TABLE_LISTOPAD_H
#define CATALOG_READER_TABLE_LISTOPAD_H

#include "catalog/reader/table/columns.h"

bool catalog_reader_listopad_is_in(const char *date);

/* Return "oct" or "nov", or NULL if the header does not decide it. */
const char *catalog_reader_listopad_month(const struct catalog_reader_columns *columns);

/* Report that a column's dates in this month were omitted. */
void catalog_reader_listopad_note(const struct catalog_reader_columns *columns,
				  const struct catalog_reader_column *column,
				  const struct catalog_reader_options *options);

#endif
