/* catalog/format/text/duration.h - computes the missing end of an interval from the other end and a
 * duration.
 */
#ifndef CATALOG_FORMAT_TEXT_DURATION_H
#define CATALOG_FORMAT_TEXT_DURATION_H

#include "catalog/base/date.h"

enum catalog_reader_duration_from {
	CATALOG_READER_DURATION_FROM_START,
	CATALOG_READER_DURATION_FROM_END,
};

/* Read a duration as ISO 8601 has it ("P1Y6M", "P2W", "PT12H") and write the date that lies so far
 * from date, which catalog_date_check() accepts.  Both days belong to the interval: that from
 * 2010-01-01 of P1Y ends with 2010-12-31, that from 2010 of P5Y with 2014.
 * Returns 0, -EBADMSG if it is no duration or the other end no date. */
int catalog_reader_duration_add(const char *date, const char *duration,
				enum catalog_reader_duration_from from,
				char ret_date[CATALOG_DATE_BYTES_MAX + 1]);

#endif
