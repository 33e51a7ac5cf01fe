/* catalog/base/calendar.h - converts dates of the non-Gregorian calendars that members' inventories
 * use.
 */
#ifndef CATALOG_BASE_CALENDAR_H
#define CATALOG_BASE_CALENDAR_H

#include "catalog/base/date.h"

#define CATALOG_CALENDAR_THAI_YEARS 543 /* ahead of the Gregorian ones */

enum catalog_calendar {
	CATALOG_CALENDAR_GREGORIAN,
	CATALOG_CALENDAR_HIJRI,   /* Umm al-Qura, that of Saudi Arabia */
	CATALOG_CALENDAR_PERSIAN, /* Iran, Afghanistan */
	CATALOG_CALENDAR_THAI,
};

/* Write a day of a calendar as the Gregorian one, in place; day 0 stands for the whole month, which
 * becomes the one that it has the most days of.  Returns 0, -EBADMSG if there is no such day,
 * -ENOMEM. */
int catalog_calendar_to_gregorian(enum catalog_calendar calendar, int *year, int *month, int *day);

/* The calendar whose years, as catalogues have them today, a year is one of; the Gregorian one if
 * it is of none. */
enum catalog_calendar catalog_calendar_of_year(int year);

/* Read the date on which something was published, as catalog_date_check() allows it, by its year
 * alone: 2564 is of Thailand, 1400 of Iran, 1443 of the Hijra.  Days that far off have no other
 * meaning; the first day of a year has, as that of an old book.  Returns 0, -ENOENT if the date is
 * Gregorian, -ENOMEM. */
int catalog_calendar_published(const char *date, char ret_date[CATALOG_DATE_BYTES_MAX + 1]);

#endif
