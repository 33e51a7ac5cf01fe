#include "catalog/base/calendar.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/ucal.h>

/* Years in which catalogues are published today, in each calendar. */
#define THAI_FIRST    2500
#define THAI_LAST     2699
#define PERSIAN_FIRST 1380 /* 2001 */
#define PERSIAN_LAST  1409 /* 2031; in the other calendar 1989, when there were none */
#define HIJRI_LAST    1470 /* 2048 */

/* Read the numbers of a date in ISO 8601's form.  Returns how many it has, up to the day. */
static int split(const char *date, int *year, int *month, int *day)
{
	*year = (int)strtol(date, NULL, 10);
	*month = *day = 0;
	if (date[strlen("2021")] != '-')
		return 1;
	*month = (int)strtol(date + strlen("2021-"), NULL, 10);
	if (date[strlen("2021-03")] != '-')
		return 2;
	*day = (int)strtol(date + strlen("2021-03-"), NULL, 10);
	return 3;
}

int catalog_calendar_to_gregorian(enum catalog_calendar calendar, int *year, int *month, int *day)
{
	static const char *const locales[] = {
		[CATALOG_CALENDAR_HIJRI] = "ar_SA@calendar=islamic-umalqura",
		[CATALOG_CALENDAR_PERSIAN] = "fa_IR@calendar=persian"};
	static const UChar utc[] = {'U', 'T', 'C', 0};
	UErrorCode error = U_ZERO_ERROR;
	char text[CATALOG_DATE_BYTES_MAX + 1];
	UCalendar *days;
	double ms;
	int found, r;

	if (calendar == CATALOG_CALENDAR_GREGORIAN)
		return 0;
	if (calendar == CATALOG_CALENDAR_THAI) {
		*year -= CATALOG_CALENDAR_THAI_YEARS;
		return 0;
	}
	if (*year < 1 || *year > 9999 || *month < 1 || *month > 12 || *day < 0 || *day > 31)
		return -EBADMSG;
	days = ucal_open(utc, -1, locales[calendar], UCAL_DEFAULT, &error);
	if (U_FAILURE(error))
		return -ENOMEM;
	ucal_clear(days);
	ucal_setDateTime(days, *year, *month - 1, *day == 0 ? 15 : *day, 12, 0, 0, &error);
	ms = ucal_getMillis(days, &error);
	ucal_close(days);
	if (U_FAILURE(error))
		return -EBADMSG;
	catalog_date_from_seconds((int64_t)(ms / 1000), text);
	r = split(text, year, month, &found);
	*day = *day == 0 ? 0 : found;
	return r == 3 ? 0 : -EBADMSG;
}

enum catalog_calendar catalog_calendar_of_year(int year)
{
	if (year >= THAI_FIRST && year <= THAI_LAST)
		return CATALOG_CALENDAR_THAI;
	if (year >= PERSIAN_FIRST && year <= PERSIAN_LAST)
		return CATALOG_CALENDAR_PERSIAN;
	return year > PERSIAN_LAST && year <= HIJRI_LAST ? CATALOG_CALENDAR_HIJRI
							 : CATALOG_CALENDAR_GREGORIAN;
}

int catalog_calendar_published(const char *date, char ret_date[CATALOG_DATE_BYTES_MAX + 1])
{
	enum catalog_calendar calendar;
	int year, month, day, r, parts = split(date, &year, &month, &day);
	bool is_day = parts == 3 && (month != 1 || day != 1);
	char text[2 * CATALOG_DATE_BYTES_MAX];

	calendar = catalog_calendar_of_year(year);
	if (calendar == CATALOG_CALENDAR_GREGORIAN ||
	    (calendar != CATALOG_CALENDAR_THAI && !is_day))
		return -ENOENT;
	r = catalog_calendar_to_gregorian(calendar, &year, &month, &day);
	if (r != 0)
		return r == -ENOMEM ? r : -ENOENT;
	if (parts < 3)
		snprintf(text, sizeof text, "%04d%s", year, date + strlen("2564"));
	else
		snprintf(text, sizeof text, "%04d-%02d-%02d%s", year, month, day,
			 date + strlen("2564-03-12"));
	if (catalog_date_check(text) != 0)
		return -ENOENT;
	memcpy(ret_date, text, strlen(text) + 1);
	return 0;
}
