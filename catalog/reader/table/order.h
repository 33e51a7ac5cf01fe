/* catalog/reader/table/order.h - decides the order of day, month and year in dates such as
 * 03/04/2019 and 4/1/11 from the whole column or, failing that, from the other columns.
 */
#ifndef CATALOG_READER_TABLE_ORDER_H
#define CATALOG_READER_TABLE_ORDER_H

#include "catalog/reader/table/columns.h"

/* Take notice of the text of a cell, in the first reading. */
void catalog_reader_order_look(struct catalog_reader_column *column, const char *text);

/* After the first reading: decide the order of each column.  A column whose own dates do not show
 * it follows given, unless that is CATALOG_DATE_ORDER_UNCLEAR, and then the other columns. */
void catalog_reader_order_settle(struct catalog_reader_columns *columns,
				 enum catalog_date_order given);

/* The order in which to read a cell of the column: day, month or year first, or unclear. */
enum catalog_date_order catalog_reader_order_of(const struct catalog_reader_column *column,
						const char *text);

/* Whether cell i is the end of a period that precedes its start only because a two-digit year was
 * read as 19xx.  If so, ret_date is the end a century later. */
bool catalog_reader_order_ends_later(const struct catalog_reader_columns *columns,
				     const struct catalog_value *cells, size_t i,
				     char ret_date[CATALOG_DATE_BYTES_MAX + 1]);

/* The dates that represent a column in a report: preferably those that remain ambiguous.  NULL if
 * no date of the column depends on an order. */
const struct catalog_reader_column_dates *
catalog_reader_order_dates(const struct catalog_reader_column *column);

/* The number of dates in a column that are omitted because they remain ambiguous. */
size_t catalog_reader_order_unclear(const struct catalog_reader_column *column);

#endif
