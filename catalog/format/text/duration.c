#include "catalog/format/text/duration.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DAY_SECONDS ((int64_t)86400)
#define NUMBER_MAX  1000000 /* more of any unit leads to no date */

struct duration {
	int64_t months, seconds;
	bool has_clock; /* hours, minutes or seconds */
};

static bool read_duration(const char *text, struct duration *ret_duration)
{
	struct duration duration = {0};

	if (*text++ != 'P' || *text == '\0')
		return false;
	while (*text != '\0') {
		int64_t number = 0;

		if (*text == 'T') {
			duration.has_clock = true;
			text++;
		}
		if (*text < '0' || *text > '9')
			return false;
		for (; *text >= '0' && *text <= '9'; text++)
			number = number < NUMBER_MAX ? number * 10 + (*text - '0') : NUMBER_MAX;
		switch (*text++) {
		case 'Y': duration.months += 12 * number; break;
		case 'W': duration.seconds += 7 * DAY_SECONDS * number; break;
		case 'D': duration.seconds += DAY_SECONDS * number; break;
		case 'H': duration.seconds += 3600 * number; break;
		case 'M':
			if (duration.has_clock)
				duration.seconds += 60 * number;
			else
				duration.months += number;
			break;
		case 'S': duration.seconds += number; break;
		default: return false;
		}
	}
	*ret_duration = duration;
	return true;
}

static bool is_leap(int64_t year)
{
	return (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
}

static int days_in(int64_t year, int64_t month)
{
	static const int days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};

	return days[month - 1] + (month == 2 && is_leap(year));
}

/* Days from 1970-01-01, in the Gregorian calendar. */
static int64_t days_of(int64_t year, int64_t month, int64_t day)
{
	int64_t before = year - 1; /* whole years from year 1 on; year 0 was a leap year */
	int64_t days = year == 0 ? -366 : before * 365 + before / 4 - before / 100 + before / 400;

	for (int64_t m = 1; m < month; m++)
		days += days_in(year, m);
	return days + day - 1 - 719162;
}

/* Move a day by months; the last of January and a month are the last of February. */
static bool add_months(int64_t months, int64_t *year, int64_t *month, int64_t *day)
{
	int64_t all = *year * 12 + *month - 1 + months;

	if (all < 0 || all >= 120000)
		return false;
	*year = all / 12;
	*month = all % 12 + 1;
	if (*day > days_in(*year, *month))
		*day = days_in(*year, *month);
	return true;
}

int catalog_reader_duration_add(const char *date, const char *duration,
				enum catalog_reader_duration_from from,
				char ret_date[CATALOG_DATE_BYTES_MAX + 1])
{
	int sign = from == CATALOG_READER_DURATION_FROM_START ? 1 : -1;
	size_t len = strlen(date), shown = len;
	int64_t year, month, day, seconds;
	char moved[CATALOG_DATE_BYTES_MAX + 1];
	struct duration by;

	assert(catalog_date_check(date) == 0);
	if (!read_duration(duration, &by))
		return -EBADMSG;
	year = strtol(date, NULL, 10);
	month = len >= 7 ? strtol(date + 5, NULL, 10) : 1;
	day = len >= 10 ? strtol(date + 8, NULL, 10) : 1;
	/* A year and months, or a day and hours, lead to something more exact than the date. */
	if (len == 4 && (by.months % 12 != 0 || by.seconds != 0))
		shown = by.seconds != 0 ? 10 : 7;
	else if (len == 7 && by.seconds != 0)
		shown = 10;
	if (by.has_clock && len <= 10)
		return -EBADMSG; /* hours from an unknown hour */
	if (from == CATALOG_READER_DURATION_FROM_END && shown > len)
		return -EBADMSG; /* from some day of the year */
	/* Of whole years or months the last one belongs to the interval. */
	if (shown == 4)
		by.months -= by.months > 0 ? 12 : 0;
	else if (shown == 7)
		by.months -= by.months > 0;
	if (!add_months(sign * by.months, &year, &month, &day))
		return -EBADMSG;
	seconds = days_of(year, month, day) * DAY_SECONDS + sign * by.seconds;
	if (shown == 10)
		seconds -= sign * DAY_SECONDS; /* so does the last day */
	if (len > 10)
		seconds += strtol(date + 11, NULL, 10) * 3600 + strtol(date + 14, NULL, 10) * 60;
	if (seconds < -62167219200 || seconds >= 253402300800) /* years 0 to 9999 */
		return -EBADMSG;
	catalog_date_from_seconds(seconds, moved);
	/* What stands behind the minutes, seconds and zone, stays unless seconds are added. */
	if (len > 10 && by.seconds % 60 != 0)
		return -EBADMSG;
	moved[len > 10 ? strlen("2010-01-01T00:00") : shown] = '\0';
	snprintf(ret_date, CATALOG_DATE_BYTES_MAX + 1, "%s%s", moved, len > 10 ? date + 16 : "");
	return 0;
}
