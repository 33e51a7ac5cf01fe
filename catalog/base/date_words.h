/* catalog/base/date_words.h - month names, era names and other words in written dates. */
#ifndef CATALOG_BASE_DATE_WORDS_H
#define CATALOG_BASE_DATE_WORDS_H

#include <stddef.h>

#include "catalog/base/calendar.h"

/* Return the month (from 1) for a name or its prefix, or 0.  word must be normalised by
 * catalog_casefold_write().  *ret_calendar is set for a non-Gregorian month. */
int catalog_date_words_month(const char *word, size_t len, enum catalog_calendar *ret_calendar);

/* Test whether a word after a date identifies its calendar: "هـ", "AH". */
bool catalog_date_words_is_era(const char *word, size_t len, enum catalog_calendar *ret_calendar);

/* Return the replacement for a date token at the start of text (a year suffix, or a month name with
 * spaces or dots), or NULL.  *ret_len is the token's length; the replacement is never longer. */
const char *catalog_date_words_sign(const char *text, size_t *ret_len);

/* Test whether a word next to a date can be ignored: a weekday, "of", "г.". */
bool catalog_date_words_is_filler(const char *word, size_t len);

/* Test whether a word is an abbreviated weekday that is ignored only at the start of a date:
 * "lun". */
bool catalog_date_words_is_weekday(const char *word, size_t len);

/* Convert the year of a Japanese ("令和3-4-1", "h30.10.1"), Taiwanese ("民國108-5-14", "108/05/14")
 * or Thai ("พ.ศ. 2562") date to Gregorian, in a buffer of room bytes. */
void catalog_date_words_to_gregorian(char *lower, size_t room);

#endif
