#include "node/http/page/locale.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include <unicode/ucal.h>
#include <unicode/ucol.h>
#include <unicode/udat.h>
#include <unicode/udatpg.h>
#include <unicode/uloc.h>
#include <unicode/unumberformatter.h>
#include <unicode/ureldatefmt.h>
#include <unicode/ustring.h>

#define TEXT_MAX  160 /* maximum UTF-16 units of formatted text */
#define DAY_S     86400
#define NAMES     512 /* in the cache; a key has two slots, by its hash */
#define KEY_BYTES 120

struct node_locale_name {
	node_locale_finder *find; /* NULL: the slot is empty */
	bool is_found;
	char key[KEY_BYTES], name[NODE_LOCALE_NAME_BYTES];
};

enum date { YEAR, MONTH, DAY, MOMENT, SHORT_DAY };
static_assert(SHORT_DAY + 1 == NODE_LOCALE_DATES, "a formatter for each kind of date");

void node_locale_init(struct node_locale *locale, const char *tag)
{
	UErrorCode status = U_ZERO_ERROR;

	memset(locale, 0, sizeof *locale);
	(void)snprintf(locale->tag, sizeof locale->tag, "%s", tag); /* may drop a subtag */
	/* Use international English, which puts the day before the month. */
	(void)uloc_forLanguageTag(strcasecmp(tag, "en") == 0 ? "en-001" : tag, locale->id,
				  sizeof locale->id, NULL, &status);
	if (U_SUCCESS(status))
		(void)uloc_setKeywordValue("calendar", "gregorian", locale->id, sizeof locale->id,
					   &status);
	if (U_SUCCESS(status)) /* as in the titles, ids and licences beside our numbers */
		(void)uloc_setKeywordValue("numbers", "latn", locale->id, sizeof locale->id,
					   &status);
	if (U_FAILURE(status) || status == U_STRING_NOT_TERMINATED_WARNING)
		memcpy(locale->id, "en", 3);
}

void node_locale_close(struct node_locale *locale)
{
	unumf_close(locale->number);
	unumf_closeResult(locale->result);
	for (size_t i = 0; i < NODE_LOCALE_SIZES; i++)
		unumf_close(locale->sizes[i]);
	for (size_t i = 0; i < NODE_LOCALE_DATES; i++)
		if (locale->dates[i] != NULL)
			udat_close(locale->dates[i]);
	if (locale->ago != NULL)
		ureldatefmt_close(locale->ago);
	if (locale->collator != NULL)
		ucol_close(locale->collator);
	free(locale->names);
}

bool node_locale_is_rtl(const struct node_locale *locale)
{
	return uloc_isRightToLeft(locale->id) != 0;
}

int node_locale_compare(struct node_locale *locale, const char *a, const char *b)
{
	UErrorCode status = U_ZERO_ERROR;
	int order;

	if (locale->collator == NULL) {
		locale->collator = ucol_open(locale->id, &status);
		if (locale->collator == NULL)
			return strcasecmp(a, b);
		ucol_setAttribute(locale->collator, UCOL_NUMERIC_COLLATION, UCOL_ON, &status);
	}
	order = ucol_strcollUTF8(locale->collator, a, -1, b, -1, &status);
	return U_SUCCESS(status) ? order : strcasecmp(a, b);
}

/* Append UTF-16 text as UTF-8. */
static int append(const UChar *text, int32_t len, struct catalog_buffer *buffer)
{
	char utf8[3 * TEXT_MAX + 1];
	UErrorCode status = U_ZERO_ERROR;
	int32_t utf8_len = 0;

	(void)u_strToUTF8(utf8, sizeof utf8, &utf8_len, text, len, &status);
	if (U_FAILURE(status))
		return 0; /* too long to be a number or a date */
	return catalog_buffer_append(buffer, utf8, (size_t)utf8_len);
}

/* --- numbers ------------------------------------------------------------------------------ */

/* Format a number with a skeleton, creating *formatter on first use.  Returns 0, -ENOMEM,
 * -EINVAL. */
static int format_number(struct node_locale *locale, void **formatter, const UChar *skeleton,
			 double number, struct catalog_buffer *text)
{
	UErrorCode status = U_ZERO_ERROR;
	UChar digits[TEXT_MAX];
	int32_t len;

	if (*formatter == NULL)
		*formatter = unumf_openForSkeletonAndLocale(skeleton, -1, locale->id, &status);
	if (locale->result == NULL)
		locale->result = unumf_openResult(&status);
	unumf_formatDouble(*formatter, number, locale->result, &status);
	len = unumf_resultToString(locale->result, digits, TEXT_MAX, &status);
	return U_FAILURE(status) ? -EINVAL : append(digits, len, text);
}

int node_locale_number(struct node_locale *locale, int64_t number, struct catalog_buffer *text)
{
	static const UChar skeleton[] = u"precision-integer";
	int r = format_number(locale, &locale->number, skeleton, (double)number, text);

	return r == -EINVAL ? catalog_buffer_print(text, "%lld", (long long)number) : r;
}

/* Format a decimal number with a skeleton that is too rare to keep its formatter. */
static int format_once(const struct node_locale *locale, const char *skeleton, const char *number,
		       struct catalog_buffer *text)
{
	UErrorCode status = U_ZERO_ERROR;
	UChar units[TEXT_MAX];
	UNumberFormatter *formatter = unumf_openForSkeletonAndLocale(u_uastrcpy(units, skeleton),
								     -1, locale->id, &status);
	UFormattedNumber *result = unumf_openResult(&status);
	int32_t len;

	unumf_formatDecimal(formatter, number, -1, result, &status);
	len = unumf_resultToString(result, units, TEXT_MAX, &status);
	unumf_closeResult(result);
	unumf_close(formatter);
	return U_FAILURE(status) ? catalog_buffer_print(text, "%s", number)
				 : append(units, len, text);
}

int node_locale_decimal(struct node_locale *locale, int64_t digits, int decimals,
			struct catalog_buffer *text)
{
	char skeleton[TEXT_MAX], number[48];

	if (decimals == 0)
		return node_locale_number(locale, digits, text);
	(void)snprintf(skeleton, sizeof skeleton, ".%0*d", decimals, 0);
	(void)snprintf(number, sizeof number, "%lldE-%d", (long long)digits, decimals);
	return format_once(locale, skeleton, number, text);
}

/* A node_locale_finder for the name of a unit of time. */
static bool find_unit(const struct node_locale *locale, const char *unit,
		      char ret_name[NODE_LOCALE_NAME_BYTES])
{
	UDateTimePatternField field = strcmp(unit, "year") == 0      ? UDATPG_YEAR_FIELD
				      : strcmp(unit, "quarter") == 0 ? UDATPG_QUARTER_FIELD
				      : strcmp(unit, "month") == 0   ? UDATPG_MONTH_FIELD
				      : strcmp(unit, "week") == 0    ? UDATPG_WEEK_OF_YEAR_FIELD
				      : strcmp(unit, "day") == 0     ? UDATPG_DAY_FIELD
								     : UDATPG_HOUR_FIELD;
	UErrorCode status = U_ZERO_ERROR;
	UDateTimePatternGenerator *generator = udatpg_open(locale->id, &status);
	UChar name[TEXT_MAX];
	int32_t len =
		udatpg_getFieldDisplayName(generator, field, UDATPG_WIDE, name, TEXT_MAX, &status);

	(void)u_strToUTF8(ret_name, NODE_LOCALE_NAME_BYTES, NULL, name, len, &status);
	udatpg_close(generator);
	return U_SUCCESS(status) && status != U_STRING_NOT_TERMINATED_WARNING;
}

int node_locale_period(struct node_locale *locale, const char *unit, int64_t count,
		       struct catalog_buffer *text)
{
	char name[NODE_LOCALE_NAME_BYTES], skeleton[TEXT_MAX], number[24];

	if (count == 1)
		return catalog_buffer_print(
			text, "%s", node_locale_name(locale, find_unit, unit, name) ? name : unit);
	(void)snprintf(skeleton, sizeof skeleton, "measure-unit/duration-%s unit-width-full-name",
		       unit);
	(void)snprintf(number, sizeof number, "%lld", (long long)count);
	return format_once(locale, skeleton, number, text);
}

int node_locale_bytes(struct node_locale *locale, int64_t bytes, struct catalog_buffer *text)
{
	static const struct {
		const char *word;
		const UChar *skeleton;
	} units[NODE_LOCALE_SIZES] = {
		{"bytes", u"measure-unit/digital-byte unit-width-full-name precision-integer"},
		{"kB", u"measure-unit/digital-kilobyte unit-width-short @@#"},
		{"MB", u"measure-unit/digital-megabyte unit-width-short @@#"},
		{"GB", u"measure-unit/digital-gigabyte unit-width-short @@#"},
		{"TB", u"measure-unit/digital-terabyte unit-width-short @@#"},
		{"PB", u"measure-unit/digital-petabyte unit-width-short @@#"},
	};
	double number = (double)bytes;
	size_t unit = 0;
	int r;

	while (number >= 999.5 && unit + 1 < sizeof units / sizeof units[0]) {
		number /= 1000;
		unit++;
	}
	r = format_number(locale, &locale->sizes[unit], units[unit].skeleton, number, text);
	return r == -EINVAL ? catalog_buffer_print(text, "%.0f %s", number, units[unit].word) : r;
}

/* --- dates -------------------------------------------------------------------------------- */

/* Days from 1970-01-01 to a day of the Gregorian calendar. */
static int64_t days_of(int year, int month, int day)
{
	int64_t y = month <= 2 ? year - 1 : year;
	int64_t era = (y >= 0 ? y : y - 399) / 400, in_era = y - era * 400;
	int64_t of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;

	return era * 146097 + in_era * 365 + in_era / 4 - in_era / 100 + of_year - 719468;
}

/* Consume a number from *text, and the next character if it is `after`.  Returns whether there was
 * a number. */
static bool take_number(const char **text, char after, int *ret_number)
{
	int number = 0, digits = 0;

	for (; digits < 5 && isdigit((unsigned char)**text); digits++, (*text)++)
		number = number * 10 + (**text - '0');
	if (digits == 0)
		return false;
	*ret_number = number;
	*text += **text == after;
	return true;
}

/* Parse a possibly partial date.  Returns its precision (enum date), or -EBADMSG. */
static int read_date(const char *date, int64_t *ret_s)
{
	int year, month = 1, day = 1, hour = 0, minute = 0, kind;

	if (!take_number(&date, '-', &year))
		return -EBADMSG;
	kind = !take_number(&date, '-', &month)   ? YEAR
	       : !take_number(&date, 'T', &day)   ? MONTH
	       : !take_number(&date, ':', &hour)  ? DAY
	       : take_number(&date, ':', &minute) ? MOMENT
						  : DAY;
	if (month < 1 || month > 12 || day < 1 || day > 31 || hour > 24 || minute > 59)
		return -EBADMSG;
	*ret_s = days_of(year, month, day) * DAY_S + hour * 3600 + minute * 60;
	return kind;
}

/* Listings use the proleptic Gregorian calendar of ISO 8601, even before 1582 and for users whose
 * locale has another calendar. */
static void use_iso_calendar(const struct node_locale *locale, UDateFormat *format)
{
	static const UChar utc[] = u"UTC";
	UErrorCode status = U_ZERO_ERROR;
	UCalendar *calendar = ucal_open(utc, -1, locale->id, UCAL_GREGORIAN, &status);

	if (U_FAILURE(status))
		return;
	ucal_setGregorianChange(calendar, -1e15, &status);
	udat_setCalendar(format, calendar);
	ucal_close(calendar);
}

static void *open_date(const struct node_locale *locale, enum date kind)
{
	static const UChar *const skeletons[] = {[YEAR] = u"y",
						 [MONTH] = u"yMMMM",
						 [DAY] = u"yMMMMd",
						 [MOMENT] = u"yMMMMdHmz",
						 [SHORT_DAY] = u"yMMMd"};
	static const UChar utc[] = u"UTC";
	UErrorCode status = U_ZERO_ERROR;
	UDateTimePatternGenerator *patterns = udatpg_open(locale->id, &status);
	UChar pattern[TEXT_MAX];
	UDateFormat *format = NULL;
	int32_t len =
		udatpg_getBestPattern(patterns, skeletons[kind], -1, pattern, TEXT_MAX, &status);

	if (U_SUCCESS(status))
		format = udat_open(UDAT_PATTERN, UDAT_PATTERN, locale->id, utc, -1, pattern, len,
				   &status);
	udatpg_close(patterns);
	if (format != NULL)
		use_iso_calendar(locale, format);
	return format;
}

/* A whole date is written as DAY or SHORT_DAY, or as MOMENT if it also has a time. */
static int format_date(struct node_locale *locale, const char *date, enum date wanted,
		       struct catalog_buffer *text)
{
	UErrorCode status = U_ZERO_ERROR;
	UChar written[TEXT_MAX];
	int64_t time_s;
	int kind = read_date(date, &time_s);
	int32_t len;

	if (kind >= DAY && wanted != MOMENT)
		kind = (int)wanted;
	if (kind >= 0 && locale->dates[kind] == NULL)
		locale->dates[kind] = open_date(locale, (enum date)kind);
	if (kind < 0 || locale->dates[kind] == NULL)
		return catalog_buffer_append(text, date, strlen(date));
	len = udat_format(locale->dates[kind], (UDate)time_s * 1000, written, TEXT_MAX, NULL,
			  &status);
	return U_FAILURE(status) ? catalog_buffer_append(text, date, strlen(date))
				 : append(written, len, text);
}

int node_locale_date(struct node_locale *locale, const char *date, bool with_time,
		     struct catalog_buffer *text)
{
	return format_date(locale, date, with_time ? MOMENT : DAY, text);
}

int node_locale_short_date(struct node_locale *locale, const char *date,
			   struct catalog_buffer *text)
{
	return format_date(locale, date, SHORT_DAY, text);
}

/* The number of calendar years or months since 1900. */
static int calendar_position(time_t time_s, URelativeDateTimeUnit unit)
{
	struct tm parts = {0};

	(void)gmtime_r(&time_s, &parts); /* the year fits */
	return unit == UDAT_REL_UNIT_YEAR ? parts.tm_year : 12 * parts.tm_year + parts.tm_mon;
}

static void open_relative(struct node_locale *locale, UErrorCode *status)
{
	if (locale->ago == NULL)
		locale->ago = ureldatefmt_open(locale->id, NULL, UDAT_STYLE_LONG,
					       UDISPCTX_CAPITALIZATION_NONE, status);
}

int node_locale_age(struct node_locale *locale, int64_t age_s, struct catalog_buffer *text)
{
	static const struct {
		int64_t from_s, unit_s;
		URelativeDateTimeUnit unit;
	} units[] = {{(int64_t)2 * DAY_S, DAY_S, UDAT_REL_UNIT_DAY},
		     {3600, 3600, UDAT_REL_UNIT_HOUR},
		     {60, 60, UDAT_REL_UNIT_MINUTE},
		     {INT64_MIN, 1, UDAT_REL_UNIT_SECOND}};
	UErrorCode status = U_ZERO_ERROR;
	UChar written[TEXT_MAX];
	int64_t count;
	size_t i = 0;
	int32_t len;

	while (age_s < units[i].from_s)
		i++;
	count = age_s > 0 ? age_s / units[i].unit_s : 1;
	open_relative(locale, &status);
	len = ureldatefmt_formatNumeric(locale->ago, -(double)count, units[i].unit, written,
					TEXT_MAX, &status);
	return U_FAILURE(status) ? -ENOMEM : append(written, len, text);
}

int node_locale_ago(struct node_locale *locale, const char *date, int64_t now_s,
		    struct catalog_buffer *text)
{
	static const struct {
		double days_max, days; /* up to days_max, use a unit of this many days */
		URelativeDateTimeUnit unit;
	} units[] = {{14, 1, UDAT_REL_UNIT_DAY},
		     {60, 7, UDAT_REL_UNIT_WEEK},
		     {730, 30.44, UDAT_REL_UNIT_MONTH},
		     {1e9, 365.25, UDAT_REL_UNIT_YEAR}};
	UErrorCode status = U_ZERO_ERROR;
	UChar written[TEXT_MAX];
	int64_t time_s, whole_days;
	double days;
	size_t i = 0;
	int32_t len;
	int kind = read_date(date, &time_s);
	URelativeDateTimeUnit unit;

	if (kind < 0)
		return catalog_buffer_append(text, date, strlen(date));
	whole_days = time_s / DAY_S - now_s / DAY_S;
	days = (double)whole_days;
	open_relative(locale, &status);
	while ((days < 0 ? -days : days) > units[i].days_max)
		i++;
	days /= units[i].days;
	days = (double)(int64_t)days; /* count only complete units */
	unit = units[i].unit;
	if (kind == YEAR || kind == MONTH) { /* be no more precise than the date */
		unit = kind == YEAR || unit == UDAT_REL_UNIT_YEAR ? UDAT_REL_UNIT_YEAR
								  : UDAT_REL_UNIT_MONTH;
		days = calendar_position(time_s, unit) - calendar_position(now_s, unit);
	}
	len = ureldatefmt_format(locale->ago, days, unit, written, TEXT_MAX, &status);
	return U_FAILURE(status) ? catalog_buffer_append(text, date, strlen(date))
				 : append(written, len, text);
}

/* --- names -------------------------------------------------------------------------------- */

typedef int32_t display(const char *id, const char *locale, UChar *name, int32_t room,
			UErrorCode *status);

/* Get ICU's name for the country or language of a locale id.  Returns false if ICU only repeats the
 * code. */
static bool find_name(const struct node_locale *locale, const char *id, display *find,
		      char ret_name[NODE_LOCALE_NAME_BYTES])
{
	UErrorCode status = U_ZERO_ERROR;
	UChar name[NODE_LOCALE_NAME_BYTES];

	(void)find(id, locale->id, name, NODE_LOCALE_NAME_BYTES, &status);
	if (U_FAILURE(status) || status == U_USING_DEFAULT_WARNING)
		return false;
	(void)u_strToUTF8(ret_name, NODE_LOCALE_NAME_BYTES, NULL, name, -1, &status);
	return U_SUCCESS(status) && status != U_STRING_NOT_TERMINATED_WARNING &&
	       ret_name[0] != '\0';
}

bool node_locale_country(const struct node_locale *locale, const char *code,
			 char ret_name[NODE_LOCALE_NAME_BYTES])
{
	char id[] = "und_XX";

	if (strlen(code) != 2 || !isalpha((unsigned char)code[0]) ||
	    !isalpha((unsigned char)code[1]))
		return false;
	id[4] = (char)toupper((unsigned char)code[0]);
	id[5] = (char)toupper((unsigned char)code[1]);
	return find_name(locale, id, uloc_getDisplayCountry, ret_name) &&
	       strcasecmp(ret_name, code) != 0;
}

bool node_locale_language(const struct node_locale *locale, const char *tag,
			  char ret_name[NODE_LOCALE_NAME_BYTES])
{
	/* Include the script or country that distinguishes a variant. */
	display *find = strchr(tag, '-') != NULL ? uloc_getDisplayName : uloc_getDisplayLanguage;

	return strlen(tag) < 12 && find_name(locale, tag, find, ret_name) &&
	       strcasecmp(ret_name, tag) != 0;
}

bool node_locale_region(const struct node_locale *locale, const char *english,
			char ret_name[NODE_LOCALE_NAME_BYTES])
{
	/* ICU identifies regions by their UN M49 codes. */
	static const struct {
		const char *english, *number;
	} regions[] = {
		{"Africa", "002"},
		{"Northern Africa", "015"},
		{"Eastern Africa", "014"},
		{"Middle Africa", "017"},
		{"Southern Africa", "018"},
		{"Western Africa", "011"},
		{"Latin America and the Caribbean", "419"},
		{"Caribbean", "029"},
		{"Central America", "013"},
		{"South America", "005"},
		{"Northern America", "021"},
		{"Antarctica", "AQ"},
		{"Asia", "142"},
		{"Central Asia", "143"},
		{"Eastern Asia", "030"},
		{"South-eastern Asia", "035"},
		{"Southern Asia", "034"},
		{"Western Asia", "145"},
		{"Europe", "150"},
		{"Eastern Europe", "151"},
		{"Northern Europe", "154"},
		{"Southern Europe", "039"},
		{"Western Europe", "155"},
		{"Oceania", "009"},
		{"Australia and New Zealand", "053"},
		{"Melanesia", "054"},
		{"Micronesia", "057"},
		{"Polynesia", "061"},
	};
	char id[16];

	for (size_t i = 0; i < sizeof regions / sizeof regions[0]; i++) {
		if (strcasecmp(regions[i].english, english) != 0)
			continue;
		(void)snprintf(id, sizeof id, "und_%s", regions[i].number); /* it fits */
		return find_name(locale, id, uloc_getDisplayCountry, ret_name);
	}
	return false;
}

bool node_locale_name(struct node_locale *locale, node_locale_finder *find, const char *key,
		      char ret_name[NODE_LOCALE_NAME_BYTES])
{
	size_t len = strlen(key), hash = (uintptr_t)find >> 4;
	struct node_locale_name *slot;

	assert(find != NULL);
	if (locale->names == NULL)
		locale->names = calloc(NAMES, sizeof *locale->names);
	if (locale->names == NULL || len >= KEY_BYTES)
		return find(locale, key, ret_name);
	for (size_t i = 0; i < len; i++)
		hash = hash * 31 + (unsigned char)key[i];
	slot = &locale->names[hash % NAMES];
	if (slot->find != NULL && (slot->find != find || strcmp(slot->key, key) != 0))
		slot = &locale->names[hash * 7 % (NAMES - 3)];
	if (slot->find != find || strcmp(slot->key, key) != 0) {
		slot->find = find;
		slot->is_found = find(locale, key, slot->name);
		memcpy(slot->key, key, len + 1);
	}
	if (slot->is_found)
		memcpy(ret_name, slot->name, NODE_LOCALE_NAME_BYTES);
	return slot->is_found;
}
