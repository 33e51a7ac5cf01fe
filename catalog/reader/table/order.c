#include "catalog/reader/table/order.h"

#include <stdio.h>
#include <string.h>

#define MONTH_ENDS UINT64_C(0xf0000002) /* bits 1 and 28 to 31 */

void catalog_reader_order_look(struct catalog_reader_column *column, const char *text)
{
	enum catalog_date_order order = catalog_date_order(text);
	int first, last;

	if (order == CATALOG_DATE_ORDER_NONE)
		return;
	if (column->unclear_date[0] == '\0' ||
	    (order == CATALOG_DATE_ORDER_UNCLEAR && column->dates[order] == 0))
		snprintf(column->unclear_date, sizeof column->unclear_date, "%s", text);
	column->dates[order]++;
	/* "31.12.17": what has dots begins with the day. */
	if (strchr(text, '.') == NULL && catalog_date_is_short(text, &first, &last)) {
		column->short_dates++;
		column->firsts[first / 64] |= (uint64_t)1 << first % 64;
		column->lasts[last / 64] |= (uint64_t)1 << last % 64;
	}
}

static int count_bits(const uint64_t bits[2])
{
	return __builtin_popcountll(bits[0]) + __builtin_popcountll(bits[1]);
}

/* What dates such as 19/05/14 show by what changes the least: the year, or nothing (NONE).  Where
 * the last numbers follow each other they may be years, and the first a day that comes again:
 * 15/01/19, 15/01/20. */
static enum catalog_date_order order_of_short(const struct catalog_reader_column *column)
{
	uint64_t lasts = column->lasts[0];
	bool may_be_days = column->lasts[1] == 0 && lasts >> 32 == 0;
	/* "01/01/18", "01/01/19": a first or last day that comes again each year. */
	bool is_yearly = column->firsts[1] == 0 && (column->firsts[0] & ~MONTH_ENDS) == 0;

	if (!may_be_days || is_yearly || count_bits(column->firsts) >= count_bits(column->lasts))
		return CATALOG_DATE_ORDER_NONE;
	return (lasts & (lasts + (lasts & -lasts))) == 0 ? CATALOG_DATE_ORDER_UNCLEAR
							 : CATALOG_DATE_ORDER_YEAR;
}

enum catalog_date_order catalog_reader_order_find(const struct catalog_reader_column *column)
{
	bool has_days = column->dates[CATALOG_DATE_ORDER_DAY] > 0;
	bool has_months = column->dates[CATALOG_DATE_ORDER_MONTH] > 0;
	enum catalog_date_order order = order_of_short(column);

	if (!has_months && column->dates[CATALOG_DATE_ORDER_YEAR] > 0)
		return CATALOG_DATE_ORDER_YEAR;
	if (!has_months && order != CATALOG_DATE_ORDER_NONE)
		return order == CATALOG_DATE_ORDER_UNCLEAR ? column->given_order : order;
	if (has_days == has_months)
		return has_days || column->short_dates > 0 ? column->given_order
							   : column->others_order;
	return has_days ? CATALOG_DATE_ORDER_DAY : CATALOG_DATE_ORDER_MONTH;
}

size_t catalog_reader_order_unclear(const struct catalog_reader_column *column)
{
	if (catalog_reader_order_find(column) != CATALOG_DATE_ORDER_UNCLEAR)
		return 0;
	return order_of_short(column) == CATALOG_DATE_ORDER_UNCLEAR
		       ? column->short_dates
		       : column->dates[CATALOG_DATE_ORDER_UNCLEAR];
}

void catalog_reader_order_settle(struct catalog_reader_columns *columns,
				 enum catalog_date_order given)
{
	size_t days = 0, months = 0;
	enum catalog_date_order order = given;

	for (size_t i = 0; i < columns->count; i++) {
		days += columns->columns[i].dates[CATALOG_DATE_ORDER_DAY];
		months += columns->columns[i].dates[CATALOG_DATE_ORDER_MONTH];
	}
	if (given == CATALOG_DATE_ORDER_UNCLEAR && (days > 0) != (months > 0))
		order = days > 0 ? CATALOG_DATE_ORDER_DAY : CATALOG_DATE_ORDER_MONTH;
	for (size_t i = 0; i < columns->count; i++) {
		columns->columns[i].others_order = order;
		columns->columns[i].given_order = given;
	}
}
