/* catalog/format/text/epoch.h - parses Unix timestamps. */
#ifndef CATALOG_FORMAT_TEXT_EPOCH_H
#define CATALOG_FORMAT_TEXT_EPOCH_H

#include "catalog/base/date.h"

/* Read milliseconds since 1970, as JavaScript and ArcGIS write times, and .NET as
 * "/Date(1584230400000+0100)/": 12 or 13 digits, with a minus
 * before it if that was earlier, that are no date of another style ("201907241230"); or seconds
 * since then, of 2001 to 2030.  Returns 0, -EBADMSG. */
int catalog_reader_epoch_read(const char *text, char ret_date[CATALOG_DATE_BYTES_MAX + 1]);

/* Read seconds since 1970, for a format that says that they are: nothing tells ten digits from
 * others.  Returns 0, -EBADMSG. */
int catalog_reader_epoch_read_seconds(const char *text, char ret_date[CATALOG_DATE_BYTES_MAX + 1]);

#endif
