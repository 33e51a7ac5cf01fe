#include "catalog/reader/workbook/cell.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/date.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"

#define DAY_SECONDS     86400
#define DAYS_MAX        2958466 /* 10000-01-01 */
#define TO_1970         25569   /* days from 1899-12-30 */
#define FROM_1904       1462    /* days from 1899-12-30 to 1904-01-01 */
#define GENERAL_LEN_MAX 11      /* characters that a number without a format shows */

/* --- formats ----------------------------------------------------------------------------- */

/* Step over what stands for itself at code: "text", \x, _x, *x, [Red].  Returns how long it is; 0
 * if it means something. */
static size_t skip_literal(const char *code)
{
	const char *end;

	switch (*code) {
	case '"': end = strchr(code + 1, '"'); break;
	case '[': end = strchr(code, ']'); break;
	case '\\':
	case '_':
	case '*': return code[1] == '\0' ? 1 : 2;
	default: return 0;
	}
	return end == NULL ? strlen(code) : (size_t)(end - code) + 1;
}

/* Whether the letters "m" at code, which end at end, are minutes: they stand behind hours, or
 * before seconds. */
static bool are_minutes(char before, const char *end)
{
	while (*end != '\0' && *end != ';' && strchr("yYmMdDhHsS", *end) == NULL) {
		size_t len = skip_literal(end);

		end += len > 0 ? len : 1;
	}
	return before == 'h' || *end == 's' || *end == 'S';
}

/* Notice the letter of a date at code, which stands there once or more.  Returns how often. */
static size_t read_letter(struct catalog_reader_cell_format *format, const char *code, char *before)
{
	char letter = (char)(*code | 0x20);
	const char both[] = {letter, (char)(letter - 0x20), '\0'};
	size_t len = strspn(code, both);

	if (letter == 'y' || letter == 'e')
		format->has_year = true;
	else if (letter == 'd')
		format->has_day = true;
	else if (letter == 'h' || letter == 's' || are_minutes(*before, code + len))
		format->has_clock = true;
	else
		format->has_month = true;
	*before = letter;
	return len;
}

/* Copy the text up to the next digits, or to the end of the section, and return that position. Text
 * that does not fit is dropped. */
static const char *read_text(const char *code, char *text, size_t size)
{
	size_t used = 0;

	while (strchr(";0#?", *code) == NULL && strncmp(code, ".0", 2) != 0 &&
	       strncasecmp(code, "General", 7) != 0) {
		size_t step = skip_literal(code), from = step > 0, len = 1;

		if (*code == '"') {
			len = strcspn(code + 1, "\"");
		} else if (strncmp(code, "[$", 2) == 0) { /* "[$€-407]" has a symbol and a locale */
			from = 2;
			len = strcspn(code + 2, "-]");
		} else if (step > 0) {
			while (((unsigned char)code[step] & 0xc0) == 0x80)
				step++;
			len = *code == '\\' ? step - 1 : 0; /* else padding or a colour */
		}
		if (used + len < size)
			memcpy(text + used, code + from, len);
		used += len;
		code += step > 0 ? step : 1;
	}
	text[used < size && catalog_utf8_check(text, used) == 0 ? used : 0] = '\0';
	return code;
}

/* Read the text around a positive number. */
static void read_texts(struct catalog_reader_cell_format *format, const char *code)
{
	const char *digits = read_text(code, format->before, sizeof format->before);
	size_t len = strncasecmp(digits, "General", 7) == 0 ? 7 : strspn(digits, "0#?.,");
	const char *end = read_text(digits + len, format->after, sizeof format->after);
	size_t whole = strcspn(digits, ".");

	if (len == 0)
		format->before[0] = '\0';
	/* The "K" of 0,"K" applies only to a scaled number, and other text only under a condition.
	 */
	if (len == 0 || digits[len - 1] == ',' || (*end != ';' && *end != '\0') ||
	    strstr(code, "[<") != NULL || strstr(code, "[>") != NULL || strstr(code, "[=") != NULL)
		format->after[0] = '\0';
	if (whole < len && len - whole < 16)
		format->places = (uint8_t)(len - whole - 1);
}

struct catalog_reader_cell_format catalog_reader_cell_format_read(const char *code)
{
	struct catalog_reader_cell_format format = {0};
	bool is_behind_point = false, has_number = false;
	char before = '\0';

	read_texts(&format, code);
	if (strncasecmp(code, "General", 7) == 0 || strncasecmp(code, "Standard", 8) == 0)
		return format;
	while (*code != '\0' && *code != ';') { /* then comes the format of negative numbers */
		size_t len = skip_literal(code);

		/* [h] counts hours beyond a day: a duration stays the number that it is. */
		if (*code == '[' && strchr("hHmMsS", code[1]) != NULL &&
		    strspn(code + 1, "hHmMsS") + 2 == len)
			return (struct catalog_reader_cell_format){0};
		if (len == 0 && strncasecmp(code, "AM/PM", 5) == 0)
			len = 5;
		else if (len == 0 && strncasecmp(code, "A/P", 3) == 0)
			len = 3;
		else if (len == 0 && (*code == 'E' || *code == 'e') &&
			 strchr("+-", code[1]) != NULL && code[1] != '\0')
			return (struct catalog_reader_cell_format){0}; /* 0.00E+00 */
		else if (len == 0 && strchr("yYmMdDhHsSeE", *code) != NULL)
			len = read_letter(&format, code, &before);
		if (len == 0) {
			has_number = has_number || *code == '0' || *code == '#' || *code == '?';
			is_behind_point = is_behind_point || (*code == '.' && has_number);
			format.is_percent = format.is_percent || *code == '%';
			if (*code == '0' && is_behind_point && format.decimals < 15)
				format.decimals++;
			else if (*code == '0' && !is_behind_point && format.whole_digits < 20)
				format.whole_digits++;
			len = 1;
		}
		code += len;
	}
	return format;
}

struct catalog_reader_cell_format catalog_reader_cell_format_standard(uint64_t number)
{
	static const struct {
		unsigned char from, to;
		const char *code;
	} standard[] = {
		{1, 1, "0"},
		{2, 2, "0.00"},
		{3, 3, "#,##0"},
		{4, 4, "#,##0.00"},
		{9, 9, "0%"},
		{10, 10, "0.00%"},
		{14, 16, "d/m/yyyy"},
		{17, 17, "mmm-yy"},
		{18, 21, "h:mm:ss"},
		{22, 22, "d/m/yyyy h:mm"},
		/* In East Asia: dates, but for times at 32 to 35. */
		{27, 31, "yyyy/m/d"},
		{32, 35, "h:mm:ss"},
		{36, 36, "yyyy/m/d"},
		{37, 38, "#,##0"},
		{39, 40, "#,##0.00"},
		{45, 45, "mm:ss"},
		{47, 47, "mm:ss"},
		{50, 58, "yyyy/m/d"},
	};

	for (size_t i = 0; i < sizeof standard / sizeof *standard; i++)
		if (number >= standard[i].from && number <= standard[i].to)
			return catalog_reader_cell_format_read(standard[i].code);
	return (struct catalog_reader_cell_format){0};
}

/* --- numbers ----------------------------------------------------------------------------- */

static bool write_date(const struct catalog_reader_cell_format *format, double days,
		       bool is_from_1904, char ret_text[CATALOG_READER_CELL_BYTES])
{
	char date[CATALOG_DATE_BYTES_MAX + 1];
	int64_t seconds;
	size_t len;

	if (!(days >= 0))
		return false;
	if (is_from_1904)
		days += FROM_1904;
	else if (days < 60)
		days += 1; /* 1900-02-29 is counted, which never was */
	if (days >= DAYS_MAX)
		return false;
	seconds = llround(days * DAY_SECONDS) - (int64_t)TO_1970 * DAY_SECONDS;
	catalog_date_from_seconds(seconds, date);
	date[strlen("2026-11-24T09:12:00")] = '\0'; /* nobody says the zone */
	if (!format->has_year && !format->has_month && !format->has_day) {
		snprintf(ret_text, CATALOG_READER_CELL_BYTES, "%s", date + strlen("2026-11-24T"));
		return true;
	}
	if (format->has_clock && seconds % DAY_SECONDS != 0)
		len = strlen(date);
	else if (format->has_day || !format->has_year)
		len = strlen("2026-11-24");
	else
		len = format->has_month ? strlen("2026-11") : strlen("2026");
	date[len] = '\0';
	snprintf(ret_text, CATALOG_READER_CELL_BYTES, "%s", date);
	return true;
}

/* Write value without an exponent where that is not longer than its digits. */
static void write_number(const struct catalog_reader_cell_format *format, double value,
			 char ret_text[CATALOG_READER_CELL_BYTES])
{
	char digits[40];
	size_t whole, decimals, zeros = 0, more = 0;
	const char *sign = value < 0 ? "-" : "";

	value = fabs(format->is_percent ? value * 100 : value);
	snprintf(digits, sizeof digits, value == floor(value) && value < 1e18 ? "%.0f" : "%.15g",
		 value);
	whole = strcspn(digits, ".");
	decimals = digits[whole] == '.' ? strlen(digits) - whole - 1 : 0;
	if (strchr(digits, 'e') == NULL) {
		zeros = format->whole_digits > whole ? format->whole_digits - whole : 0;
		more = format->decimals > decimals ? format->decimals - decimals : 0;
	}
	snprintf(ret_text, CATALOG_READER_CELL_BYTES, "%s%.*s%s%s%.*s%s", sign, (int)zeros,
		 "00000000000000000000", digits, more > 0 && decimals == 0 ? "." : "", (int)more,
		 "00000000000000000000", format->is_percent ? "%" : "");
}

void catalog_reader_cell_write(const struct catalog_reader_cell_format *format, bool is_from_1904,
			       const char *number, char ret_text[CATALOG_READER_CELL_BYTES])
{
	char *end;
	double value = strtod(number, &end);
	bool is_date =
		format->has_year || format->has_month || format->has_day || format->has_clock;

	if (end == number || *end != '\0' || !isfinite(value))
		snprintf(ret_text, CATALOG_READER_CELL_BYTES, "%.*s", CATALOG_READER_CELL_BYTES - 1,
			 number);
	else if (!is_date || !write_date(format, value, is_from_1904, ret_text))
		write_number(format, value, ret_text);
}

/* The decimals to show of those at `point`.  Without a format, only an endless fraction is cut. */
static int places_of(const struct catalog_reader_cell_format *format, const char *number,
		     const char *point)
{
	int zeros = strtod(number, NULL) < 1 ? (int)strspn(point + 1, "0") : -1;

	if ((format->whole_digits > 0 || format->places > 0) && zeros < format->places)
		return format->places;
	return strlen(number) > GENERAL_LEN_MAX ? zeros + 3 : GENERAL_LEN_MAX;
}

const char *catalog_reader_cell_show(const struct catalog_reader_cell_format *format,
				     const char *number, char ret_text[CATALOG_READER_CELL_BYTES])
{
	const char *before = format->before + strspn(format->before, " "),
		   *point = strchr(number, '.');
	int after = (int)catalog_trim_end(format->after, strlen(format->after), " ");
	int places = point != NULL ? places_of(format, number, point) : 0;
	char rounded[40];

	ret_text[0] = '\0';
	if ((before[0] == '\0' && after == 0 && point == NULL) ||
	    number[strspn(number, "0123456789.")] != '\0')
		return ret_text;
	/* A formula gives 83.3333, but a price such as 0.004 must not become zero. */
	if (point != NULL && strlen(point + 1) > (size_t)places &&
	    (size_t)snprintf(rounded, sizeof rounded, "%.*f", places,
			     nextafter(strtod(number, NULL), INFINITY)) < sizeof rounded)
		number = rounded;
	if (snprintf(ret_text, CATALOG_READER_CELL_BYTES, "%s%s%.*s", before, number, after,
		     format->after) >= CATALOG_READER_CELL_BYTES)
		ret_text[0] = '\0';
	return ret_text;
}
