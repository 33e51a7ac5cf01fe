#include "catalog/reader/profile/type.h"

#include <ctype.h>
#include <string.h>

#define INTEGER_DIGITS_MAX 18 /* always fit in 64 bits */
#define DATE_BYTES         10
#define CLOCK_BYTES        8

static const char *skip_digits(const char *at, const char *end)
{
	while (at < end && isdigit((unsigned char)*at))
		at++;
	return at;
}

/* Two digits as a number; 100 if they are not digits. */
static unsigned pair(const char *at)
{
	return isdigit((unsigned char)at[0]) && isdigit((unsigned char)at[1])
		       ? (unsigned)((at[0] - '0') * 10 + at[1] - '0')
		       : 100;
}

static unsigned number_types(const char *at, const char *end)
{
	const char *whole = at + (*at == '-'), *part;
	unsigned types = CATALOG_READER_TYPE_BIT(NUMBER) | CATALOG_READER_TYPE_COMMA;

	at = skip_digits(whole, end);
	if (at - whole > 1 && *whole == '0')
		return 0;
	if (at == end)
		return at > whole && at - whole <= INTEGER_DIGITS_MAX
			       ? CATALOG_READER_TYPE_BIT(INTEGER) | types
			       : 0;
	if (*at == '.' || *at == ',') {
		types = *at == '.' ? CATALOG_READER_TYPE_BIT(NUMBER) : CATALOG_READER_TYPE_COMMA;
		part = at + 1;
		at = skip_digits(part, end);
		if (at == part)
			return 0;
	}
	if (at > whole && end - at > 1 && (*at == 'e' || *at == 'E')) {
		part = at + 1 + (at[1] == '-' || at[1] == '+');
		at = skip_digits(part, end);
		if (at == part)
			return 0;
	}
	return at == end ? types : 0;
}

/* The caller has checked the hyphens.  catalog_date_check() is too slow for every cell, and accepts
 * more forms. */
static bool is_date(const char *at)
{
	static const uint8_t days[] = {31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
	unsigned century = pair(at), year = pair(at + 2), month = pair(at + 5), day = pair(at + 8);

	if (century > 99 || year > 99 || century + year == 0 || month < 1 || month > 12 ||
	    day < 1 || day > days[month - 1])
		return false;
	return month != 2 || day != 29 || (year != 0 ? year : century) % 4 == 0;
}

static bool is_hour_and_minute(const char *at)
{
	return pair(at) < 24 && at[2] == ':' && pair(at + 3) < 60;
}

/* hh:mm:ss, with an optional fraction and zone. */
static bool is_time(const char *at, const char *end)
{
	if (end - at < CLOCK_BYTES || !is_hour_and_minute(at) || at[5] != ':' || pair(at + 6) > 59)
		return false;
	at += CLOCK_BYTES;
	if (end - at > 1 && *at == '.' && isdigit((unsigned char)at[1]))
		at = skip_digits(at + 1, end);
	return at == end || (end - at == 1 && *at == 'Z') ||
	       (end - at == 6 && (*at == '+' || *at == '-') && is_hour_and_minute(at + 1));
}

static bool is_boolean(const char *text, size_t len)
{
	if (len == 4)
		return memcmp(text, "true", 4) == 0 || memcmp(text, "True", 4) == 0 ||
		       memcmp(text, "TRUE", 4) == 0;
	return len == 5 && (memcmp(text, "false", 5) == 0 || memcmp(text, "False", 5) == 0 ||
			    memcmp(text, "FALSE", 5) == 0);
}

unsigned catalog_reader_type_find(const char *text, size_t len)
{
	if (len > CATALOG_READER_TYPE_BYTES_MAX)
		return 0;
	if (*text > '9')
		return is_boolean(text, len) ? CATALOG_READER_TYPE_BIT(BOOLEAN) : 0;
	if (len < DATE_BYTES || text[4] != '-' || text[7] != '-')
		return number_types(text, text + len);
	if (!is_date(text))
		return 0;
	if (len == DATE_BYTES)
		return CATALOG_READER_TYPE_BIT(DATE);
	return (text[DATE_BYTES] == 'T' || text[DATE_BYTES] == ' ') &&
			       is_time(text + DATE_BYTES + 1, text + len)
		       ? CATALOG_READER_TYPE_BIT(DATETIME)
		       : 0;
}
