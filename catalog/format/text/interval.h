/* catalog/format/text/interval.h - parses time intervals written as text. */
#ifndef CATALOG_FORMAT_TEXT_INTERVAL_H
#define CATALOG_FORMAT_TEXT_INTERVAL_H

#include "catalog/base/date.h"

/* Parse the two ends of an interval:
 *   "2010-01-15/2010-06-30"   ISO 8601; either may be open ("" or "..": then it is "")
 *   "2010-01-01/P1Y"          one end and a duration, see catalog/format/text/duration.h
 *   "2010", "2010-05"         both ends are this date
 *   "start=2010; end=2015"    Dublin Core
 *   "2010-2015", "May 2010 to June 2011", "2010 - present"
 * *ret_changed is set if text is in a non-standard form, as in the last line.  Returns
 * 0, -EBADMSG if it is not an interval. */
int catalog_reader_interval_read(const char *text, char ret_start[CATALOG_DATE_BYTES_MAX + 1],
				 char ret_end[CATALOG_DATE_BYTES_MAX + 1], bool *ret_changed);

#endif
