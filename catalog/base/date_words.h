/* catalog/base/date_words.h - month names, era names and other words in written dates. */
#ifndef CATALOG_BASE_DATE_WORDS_H
#define CATALOG_BASE_DATE_WORDS_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/base/calendar.h"

/* The month, from 1, that a word names in whole or by its beginning; 0 if none.  The word is as
 * catalog_casefold_write() leaves it.  *ret_calendar is set if the month is of another calendar
 * than the Gregorian one. */
int catalog_date_words_month(const char *word, size_t len, enum catalog_calendar *ret_calendar);

/* Whether a word behind a date tells its calendar: "هـ", "AH". */
bool catalog_date_words_is_era(const char *word, size_t len, enum catalog_calendar *ret_calendar);

/* What stands for the beginning of text in a date: a sign behind a year, a month of several words
 * or with points.  *ret_len is how much of text it takes; no sign is longer.  NULL if nothing does.
 */
const char *catalog_date_words_sign(const char *text, size_t *ret_len);

/* Whether a word beside a date changes nothing: a weekday, "of", "г.". */
bool catalog_date_words_is_filler(const char *word, size_t len);

/* Whether a word is an abbreviated weekday that is ignored only at the start of a date: "lun". */
bool catalog_date_words_is_weekday(const char *word, size_t len);

/* Write the year of a date in the calendar of Japan's eras ("令和3-4-1", "h30.10.1"), Taiwan
 * ("民國108-5-14", "108/05/14") or Thailand ("พ.ศ. 2562") as the Gregorian one, in room bytes. */
void catalog_date_words_to_gregorian(char *lower, size_t room);

#endif
