#include "node/http/ckan/time.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "catalog/search/index/facet.h"

#define DAY_S (24 * 60 * 60)

static const struct unit {
	const char *name;
	int64_t seconds; /* 0: it is of months, which are not all as long */
	int months;
} units[] = {{"SECOND", 1, 0},       {"MINUTE", 60, 0}, {"HOUR", 3600, 0}, {"DAY", DAY_S, 0},
	     {"WEEK", 7 * DAY_S, 0}, {"MONTH", 0, 1},   {"YEAR", 0, 12}};

/* The unit at *at, which moves on; NULL if there is none. */
static const struct unit *read_unit(const char **at)
{
	for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
		size_t len = strlen(units[i].name);

		if (strncasecmp(*at, units[i].name, len) != 0)
			continue;
		*at += len + ((*at)[len] == 'S' || (*at)[len] == 's');
		return &units[i];
	}
	return NULL;
}

/* So many units later or, if count is negative, earlier.  A month after the 31st of January is the
 * last of February. */
static int64_t move(const struct unit *unit, int64_t time_s, long count)
{
	struct tm tm = {0};
	int day;

	if (unit->seconds > 0)
		return time_s + count * unit->seconds;
	(void)gmtime_r(&(time_t){time_s}, &tm); /* the year fits */
	day = tm.tm_mday;
	tm.tm_mon += (int)count * unit->months;
	time_s = timegm(&tm);
	if (tm.tm_mday == day)
		return time_s;
	tm.tm_mday = 0; /* the day before the first */
	return timegm(&tm);
}

/* When the unit began that a moment is in. */
static int64_t begin_of(const struct unit *unit, int64_t time_s)
{
	struct tm tm = {0};

	if (unit->seconds > 0)
		return time_s - time_s % unit->seconds;
	(void)gmtime_r(&(time_t){time_s}, &tm); /* the year fits */
	tm = (struct tm){
		.tm_year = tm.tm_year, .tm_mon = unit->months == 1 ? tm.tm_mon : 0, .tm_mday = 1};
	return timegm(&tm);
}

/* "NOW", "NOW-7DAYS", "NOW/DAY", "NOW-1MONTH/DAY". */
static int read_now(const char *at, int64_t now_s, int64_t *ret_time_s)
{
	while (*at != '\0') {
		char sign = *at++;
		char *end = NULL;
		long count = sign == '/' ? 1 : strtol(at, &end, 10);
		const struct unit *unit;

		if ((sign != '+' && sign != '-' && sign != '/') || (end != NULL && end == at) ||
		    count < 0 || count > 1000000)
			return -EINVAL;
		at = end != NULL ? end : at;
		unit = read_unit(&at);
		if (unit == NULL)
			return -EINVAL;
		now_s = sign == '/' ? begin_of(unit, now_s)
				    : move(unit, now_s, sign == '+' ? count : -count);
	}
	*ret_time_s = now_s;
	return 0;
}

/* Read numbers of two digits with colons between: at least two of count.  What is after the last is
 * not looked at.  Returns 0, -EINVAL. */
static int read_clock(const char *text, size_t count, int64_t *ret_numbers)
{
	for (size_t i = 0; i < count; i++) {
		if (strspn(text, "0123456789") < 2)
			return i < 2 ? -EINVAL : 0;
		ret_numbers[i] = (text[0] - '0') * 10 + (text[1] - '0');
		text += 2;
		if (*text != ':')
			return i < 1 ? -EINVAL : 0;
		text++;
	}
	return 0;
}

/* Seconds of the day after "T", in UTC. */
static int read_time(const char *text, int64_t *ret_second)
{
	const char *zone = strpbrk(text, "+-");
	int64_t at[3] = {0}, away[2] = {0};

	if (read_clock(text, 3, at) != 0 || at[0] > 24 || at[1] > 59 || at[2] > 60 ||
	    (zone != NULL && read_clock(zone + 1, 2, away) != 0))
		return -EINVAL;
	*ret_second = at[0] * 3600 + at[1] * 60 + at[2];
	if (zone != NULL)
		*ret_second -= (zone[0] == '+' ? 1 : -1) * (away[0] * 3600 + away[1] * 60);
	return 0;
}

int node_ckan_time_read(const char *text, int64_t now_s, enum node_ckan_time_end end,
			int64_t *ret_time_s)
{
	bool is_last = end == NODE_CKAN_TIME_LAST;
	const char *time = strpbrk(text, "T ");
	int64_t second = is_last ? DAY_S - 1 : 0;
	char date[11];
	int32_t day;

	if (strcmp(text, "*") == 0) {
		*ret_time_s = is_last ? INT64_MAX : INT64_MIN;
		return 0;
	}
	if (strncmp(text, "NOW", 3) == 0)
		return read_now(text + 3, now_s, ret_time_s);
	(void)snprintf(date, sizeof date, "%.*s", time != NULL ? (int)(time - text) : 10, text);
	day = catalog_index_facet_day(date, is_last && time == NULL ? CATALOG_INDEX_LAST
								    : CATALOG_INDEX_FIRST);
	if (day == CATALOG_INDEX_FACET_NO_DAY || (time == NULL && strlen(text) > 10) ||
	    (time != NULL && read_time(time + 1, &second) != 0))
		return -EINVAL;
	*ret_time_s = (int64_t)day * DAY_S + second;
	return 0;
}
