/* catalog/reader/table/order.h - decides the order of day and month in dates such as 03/04/2019
 * from the whole column or, failing that, from the other columns.
 */
#ifndef CATALOG_READER_TABLE_ORDER_H
#define CATALOG_READER_TABLE_ORDER_H

#include "catalog/reader/table/columns.h"

/* Take notice of the text of a cell, in the first reading. */
void catalog_reader_order_look(struct catalog_reader_column *column, const char *text);

/* After the first reading: let columns that show nothing follow the others, if these agree.  If
 * given is not CATALOG_DATE_ORDER_UNCLEAR, they follow that instead, as do contradictory ones. */
void catalog_reader_order_settle(struct catalog_reader_columns *columns,
				 enum catalog_date_order given);

/* What the first number is in the dates of a column: day, month, year, or unclear. */
enum catalog_date_order catalog_reader_order_find(const struct catalog_reader_column *column);

/* How many dates of a column have two meanings for that. */
size_t catalog_reader_order_unclear(const struct catalog_reader_column *column);

#endif
