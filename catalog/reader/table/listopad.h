/* catalog/reader/table/listopad.h - resolves the month "listopad" by the language of the header:
 * October in Croatian, November in Polish and Czech.
 */
#ifndef CATALOG_READER_TABLE_LISTOPAD_H
#define CATALOG_READER_TABLE_LISTOPAD_H

#include <stdbool.h>

#include "catalog/reader/table/columns.h"

bool catalog_reader_listopad_is_in(const char *date);

/* "oct" or "nov"; NULL if the header tells neither. */
const char *catalog_reader_listopad_month(const struct catalog_reader_columns *columns);

/* Say that a column has dates of this month which were left out. */
void catalog_reader_listopad_note(const struct catalog_reader_columns *columns,
				  const struct catalog_reader_column *column,
				  const struct catalog_reader_options *options);

#endif
