/* catalog/reader/core/dates.h - decides the order of day and month in dates such as 03/04/2019 from
 * all dates in a file, for formats without columns.
 */
#ifndef CATALOG_READER_CORE_DATES_H
#define CATALOG_READER_CORE_DATES_H

#include "catalog/base/date.h"
#include "catalog/format/build/build.h"
#include "catalog/reader/core/source.h"

#define CATALOG_READER_DATES_BYTES 24 /* of a date that is looked at */

/* What was found out of a file, and what could not be decided. */
struct catalog_reader_dates {
	enum catalog_date_order order; /* _NONE: tables know it themselves */
	uint64_t unclear;              /* dates that were left out */
	char example[CATALOG_READER_DATES_BYTES];
};

/* The order that catalog_reader_options.date_order names: CATALOG_DATE_ORDER_UNCLEAR for NULL, and
 * CATALOG_DATE_ORDER_NONE for an unknown name. */
enum catalog_date_order catalog_reader_dates_order(const char *name);

/* Read source from its beginning, where texts stand between quotes or elements.  order is _DAY or
 * _MONTH if a date shows that and none shows the other.  Returns 0, -EIO. */
int catalog_reader_dates_look(struct catalog_reader_source *source,
			      struct catalog_reader_dates *ret_dates);

/* Give a listing the days of issue and change that it lacks because they have two meanings.
 * Returns 0, -ENOMEM. */
int catalog_reader_dates_settle(struct catalog_reader_dates *dates,
				struct catalog_reader_build *build);

#endif
