#include "catalog/format/text/interval.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/calendar.h"
#include "catalog/base/casefold.h"
#include "catalog/base/wordlist.h"
#include "catalog/format/text/duration.h"
#include "catalog/format/text/quarter.h"

extern const struct catalog_wordlist catalog_list_periods_ongoing, catalog_list_periods_since,
	catalog_list_periods_from, catalog_list_periods_until, catalog_list_periods_dashes;

#define END_BYTES       60 /* of an end, with its NUL */
#define YEAR_MAX        9999
#define THAI_START_YEAR 2300 /* no period begins that late in Gregorian years */

/* Copy an end without the spaces around it.  Returns false if it is too long. */
static bool copy_end(const char *text, size_t len, char ret_end[END_BYTES])
{
	for (; len > 0 && *text == ' '; len--)
		text++;
	while (len > 0 && text[len - 1] == ' ')
		len--;
	if (len >= END_BYTES)
		return false;
	memcpy(ret_end, text, len);
	ret_end[len] = '\0';
	return true;
}

/* Whether an end says that there is none yet. */
static bool is_open(const char *text)
{
	return catalog_wordlist_find_ascii(&catalog_list_periods_ongoing, text, strlen(text)) !=
	       NULL;
}

/* Read an end: a date, or open. */
static bool read_end(const char *text, char ret_date[CATALOG_DATE_BYTES_MAX + 1], bool *ret_changed)
{
	ret_date[0] = '\0';
	if (text[0] == '\0' || strcmp(text, "..") == 0)
		return true;
	if (is_open(text)) {
		*ret_changed = true;
		return true;
	}
	if (catalog_date_check(text) == 0) {
		memcpy(ret_date, text, strlen(text) + 1);
		return true;
	}
	*ret_changed = true;
	return catalog_date_repair(text, ret_date) == 0;
}

/* "2019/20", "2015, 2016, 2017": years that follow each other. */
static bool read_years(const char *text, char start[CATALOG_DATE_BYTES_MAX + 1],
		       char end[CATALOG_DATE_BYTES_MAX + 1])
{
	long first = 0, last = 0;

	for (const char *at = text; *at != '\0'; at += strspn(at, ",;/- ")) {
		size_t digits = strspn(at, "0123456789");
		long year = strtol(at, NULL, 10);

		if (digits == 2 && first != 0)
			year += (last + 1) / 100 * 100;
		else if (digits != 4)
			return false;
		if (first != 0 && year != last + 1)
			return false;
		first = first == 0 ? year : first;
		last = year;
		at += digits;
	}
	if (first == last || last > YEAR_MAX)
		return false;
	snprintf(start, CATALOG_DATE_BYTES_MAX + 1, "%04ld", first);
	snprintf(end, CATALOG_DATE_BYTES_MAX + 1, "%04ld", last);
	return true;
}

/* Read an end that is itself a period, "Q3 2021" or "2018/19": its first day, or its last. */
static bool read_side(const char *text, bool is_last, char ret_date[CATALOG_DATE_BYTES_MAX + 1],
		      bool *ret_changed)
{
	char start[CATALOG_DATE_BYTES_MAX + 1], end[CATALOG_DATE_BYTES_MAX + 1];

	/* "2010-11" is a month. */
	if (text[0] == '\0' || catalog_date_check(text) == 0 ||
	    (catalog_reader_quarter_read(text, start, end) != 0 && !read_years(text, start, end)))
		return read_end(text, ret_date, ret_changed);
	*ret_changed = true;
	memcpy(ret_date, is_last ? end : start, sizeof start);
	return true;
}

/* Write a date of Thailand as the Gregorian one.  Returns false if there is no such day: its leap
 * years are not those that the number suggests. */
static bool from_thai(char date[CATALOG_DATE_BYTES_MAX + 1], bool *ret_changed)
{
	char digits[24];

	snprintf(digits, sizeof digits, "%04ld",
		 strtol(date, NULL, 10) - CATALOG_CALENDAR_THAI_YEARS);
	memcpy(date, digits, 4);
	*ret_changed = true;
	return catalog_date_check(date) == 0;
}

/* Write the ends of a period in Gregorian years where they are in those of Thailand: "2480-2560",
 * "2015-2566".  A projection, "1850-2500", stays.  Returns false if there is no such day. */
static bool read_thai(char start[CATALOG_DATE_BYTES_MAX + 1], char end[CATALOG_DATE_BYTES_MAX + 1],
		      bool *ret_changed)
{
	int first = (int)strtol(start, NULL, 10), last = (int)strtol(end, NULL, 10);
	bool is_first_thai = catalog_calendar_of_year(first) == CATALOG_CALENDAR_THAI;
	bool is_last_thai = catalog_calendar_of_year(last) == CATALOG_CALENDAR_THAI;

	if (is_last_thai && first >= THAI_START_YEAR)
		is_first_thai = true;
	else if (is_last_thai && start[0] != '\0')
		is_last_thai = last % 100 != 0 && last - CATALOG_CALENDAR_THAI_YEARS >= first;
	return (!is_first_thai || from_thai(start, ret_changed)) &&
	       (!is_last_thai || from_thai(end, ret_changed));
}

/* Read the end that a duration is counted from.  Months have their Gregorian lengths. */
static bool read_anchor(const char *text, char ret_date[CATALOG_DATE_BYTES_MAX + 1],
			bool *ret_changed)
{
	char none[CATALOG_DATE_BYTES_MAX + 1] = "";

	return read_end(text, ret_date, ret_changed) && ret_date[0] != '\0' &&
	       read_thai(ret_date, none, ret_changed);
}

/* Read two dates of which one shows the order of day and month in the other. */
static bool read_alike(const char *from, const char *to, char start[CATALOG_DATE_BYTES_MAX + 1],
		       char end[CATALOG_DATE_BYTES_MAX + 1])
{
	enum catalog_date_order first = catalog_date_order(from), last = catalog_date_order(to);
	enum catalog_date_order order = first == CATALOG_DATE_ORDER_UNCLEAR ? last : first;

	return (first == CATALOG_DATE_ORDER_UNCLEAR || last == CATALOG_DATE_ORDER_UNCLEAR) &&
	       (order == CATALOG_DATE_ORDER_DAY || order == CATALOG_DATE_ORDER_MONTH) &&
	       catalog_date_repair_ordered(from, order, start) == 0 &&
	       catalog_date_repair_ordered(to, order, end) == 0;
}

/* "2001-02 to 2019-20": two spans of years, of which one cannot be a month. */
static bool read_spans(const char *from, const char *to, char start[CATALOG_DATE_BYTES_MAX + 1],
		       char end[CATALOG_DATE_BYTES_MAX + 1])
{
	char inner[CATALOG_DATE_BYTES_MAX + 1];

	return (catalog_date_check(from) != 0 || catalog_date_check(to) != 0) &&
	       read_years(from, start, inner) && read_years(to, inner, end);
}

/* "2001-02 to 2010-11" is either months or spans of years. */
static bool is_ambiguous(const char *from, const char *to)
{
	char start[CATALOG_DATE_BYTES_MAX + 1], end[CATALOG_DATE_BYTES_MAX + 1];

	return catalog_date_check(from) == 0 && catalog_date_check(to) == 0 &&
	       read_years(from, start, end) && read_years(to, start, end);
}

/* Read both ends, of which one may be a duration. */
static bool read_ends(const char *from, const char *to, char start[CATALOG_DATE_BYTES_MAX + 1],
		      char end[CATALOG_DATE_BYTES_MAX + 1], bool *ret_changed)
{
	if (*to == 'P')
		return read_anchor(from, start, ret_changed) &&
		       catalog_reader_duration_add(start, to, CATALOG_READER_DURATION_FROM_START,
						   end) == 0;
	if (*from == 'P')
		return read_anchor(to, end, ret_changed) &&
		       catalog_reader_duration_add(end, from, CATALOG_READER_DURATION_FROM_END,
						   start) == 0;
	if (read_spans(from, to, start, end) || read_alike(from, to, start, end))
		*ret_changed = true;
	else if (!read_side(from, false, start, ret_changed) ||
		 !read_side(to, true, end, ret_changed))
		return false;
	if (catalog_date_end_after(start, to, end))
		*ret_changed = true;
	return start[0] != '\0' || end[0] != '\0';
}

/* Cut text in two where a word or a sign stands between two dates, and read them. */
static bool read_between(const char *text, char start[CATALOG_DATE_BYTES_MAX + 1],
			 char end[CATALOG_DATE_BYTES_MAX + 1], bool *ret_changed)
{
	static const char *const between[] = {"/",    " - ",     "–",     "—",    " to ",
					      " TO ", " until ", " bis ", " au ", " à ",
					      " al ", " a ",     " até "};
	char from[END_BYTES], to[END_BYTES];

	for (size_t i = 0; i < sizeof between / sizeof *between; i++) {
		const char *at = strstr(text, between[i]);
		bool changed = i > 0;

		if (at != NULL && copy_end(text, (size_t)(at - text), from) &&
		    copy_end(at + strlen(between[i]), strlen(at + strlen(between[i])), to) &&
		    (i == 0 || !is_ambiguous(from, to)) && /* "/" is ISO 8601, which has months */
		    read_ends(from, to, start, end, &changed)) {
			*ret_changed = changed;
			return true;
		}
	}
	return false;
}

/* "start=2010-01-01; end=2010-12-31; name=..." */
static bool read_dublin_core(const char *text, char start[CATALOG_DATE_BYTES_MAX + 1],
			     char end[CATALOG_DATE_BYTES_MAX + 1], bool *ret_changed)
{
	char from[END_BYTES] = "", to[END_BYTES] = "";

	while (*text != '\0') {
		size_t len;

		text += strspn(text, "; \r\n");
		len = strcspn(text, ";");
		if (strncasecmp(text, "start=", 6) == 0 && !copy_end(text + 6, len - 6, from))
			return false;
		if (strncasecmp(text, "end=", 4) == 0 && !copy_end(text + 4, len - 4, to))
			return false;
		text += len;
	}
	return read_ends(from, to, start, end, ret_changed);
}

/* Cut text after the word that it begins with.  Returns whether there was one. */
static bool skip_word(const char **text, const struct catalog_wordlist *words)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_prefix(words, *text, strlen(*text));

	*text += entry != NULL ? entry->len : 0;
	return entry != NULL;
}

/* Read the two ends around the first of separators that gives valid ones. */
static bool read_around(const char *text, const struct catalog_wordlist *separators,
			char start[CATALOG_DATE_BYTES_MAX + 1],
			char end[CATALOG_DATE_BYTES_MAX + 1])
{
	char from[END_BYTES], to[END_BYTES];
	bool changed;

	for (size_t i = 0; i < separators->count; i++) {
		const char *at = strstr(text, separators->entries[i].word);
		size_t len = separators->entries[i].len;

		if (at != NULL && at != text && copy_end(text, (size_t)(at - text), from) &&
		    copy_end(at + len, strlen(at + len), to) && !is_ambiguous(from, to) &&
		    read_ends(from, to, start, end, &changed))
			return true;
	}
	return false;
}

/* "von 2010 bis 2015", "since 2010", "2010年～2015年", as people say it in the members' languages.
 */
static bool read_phrase(const char *text, char start[CATALOG_DATE_BYTES_MAX + 1],
			char end[CATALOG_DATE_BYTES_MAX + 1])
{
	char lower[2 * END_BYTES];
	const char *at = lower;
	bool is_since, changed;

	if (catalog_casefold_write(text, lower, sizeof lower) == 0)
		return false;
	if (read_years(lower, start, end))
		return true;
	is_since = skip_word(&at, &catalog_list_periods_since);
	(void)(is_since || skip_word(&at, &catalog_list_periods_from)); /* it may have none */
	if (read_around(at, &catalog_list_periods_until, start, end) ||
	    read_around(at, &catalog_list_periods_dashes, start, end))
		return true;
	end[0] = '\0';
	if (!read_end(at, start, &changed) || start[0] == '\0')
		return false;
	if (!is_since)
		memcpy(end, start, strlen(start) + 1);
	return true;
}

int catalog_reader_interval_read(const char *text, char ret_start[CATALOG_DATE_BYTES_MAX + 1],
				 char ret_end[CATALOG_DATE_BYTES_MAX + 1], bool *ret_changed)
{
	char start[CATALOG_DATE_BYTES_MAX + 1] = "", end[CATALOG_DATE_BYTES_MAX + 1] = "";
	char inner[2 * END_BYTES];
	char years[2][5], first[END_BYTES];
	bool changed = false, is_read;

	if (text[0] == '[' && strlen(text) < sizeof inner && text[strlen(text) - 1] == ']') {
		/* "[2019-01-01T00:00:00 TO 2019-12-31T23:59:59]" */
		snprintf(inner, sizeof inner, "%.*s", (int)strlen(text) - 2, text + 1);
		text = inner;
	}
	if (strncmp(text, "R/", 2) == 0 && strchr(text + 2, '/') != NULL) {
		/* Repeated for ever: only the start is a date. */
		changed = true;
		is_read = copy_end(text + 2, strcspn(text + 2, "/"), first) &&
			  read_end(first, start, &changed) && start[0] != '\0';
	} else if (strlen(text) == 9 && sscanf(text, "%4[0-9]-%4[0-9]", years[0], years[1]) == 2 &&
		   text[4] == '-' && strlen(years[1]) == 4) {
		changed = true;
		is_read = read_ends(years[0], years[1], start, end, &changed);
	} else if (catalog_date_check(text) == 0) {
		memcpy(start, text, strlen(text) + 1);
		memcpy(end, start, sizeof end);
		is_read = true;
	} else if (catalog_reader_quarter_read(text, start, end) == 0) {
		changed = is_read = true;
	} else {
		is_read = read_between(text, start, end, &changed) ||
			  read_dublin_core(text, start, end, &changed);
	}
	if (!is_read) {
		changed = true;
		is_read = read_phrase(text, start, end);
	}
	if (!is_read || !read_thai(start, end, &changed))
		return -EBADMSG;
	memcpy(ret_start, start, sizeof start);
	memcpy(ret_end, end, sizeof end);
	*ret_changed = changed;
	return 0;
}
