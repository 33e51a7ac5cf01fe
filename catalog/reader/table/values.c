#include "catalog/reader/table/values.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/one_of.h"
#include "catalog/base/iri.h"
#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/reader/table/cell/box.h"
#include "catalog/reader/table/cell/links.h"
#include "catalog/reader/header/unit.h"
#include "catalog/reader/table/listopad.h"
#include "catalog/reader/table/order.h"
#include "catalog/format/text/phone.h"
#include "catalog/format/text/relative.h"
#include "catalog/format/text/separator.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/reader/header/names.h"
#include "catalog/vocabulary/placeholder.h"
#include "catalog/vocabulary/reader_country.h"

extern const struct catalog_wordlist catalog_list_signs_countries;

#define SPACE  " \t\r\n"
#define DIGITS "0123456789"
#define NOTION " (https://www.notion.so/"

/* The length of a keyword separator at i, or 0: a symbol between spaces ("wells / pumps"), or the
 * space between hashtags ("#wells #pumps"). */
static size_t ends_keyword_at(const char *text, size_t i)
{
	static const char *const between[] = {" / ", " • ", " · ", " ‣ "};

	if (text[0] == '#' && strncmp(text + i, " #", 2) == 0)
		return 1;
	for (size_t k = 0; k < sizeof between / sizeof *between; k++)
		if (strncmp(text + i, between[k], strlen(between[k])) == 0)
			return strlen(between[k]);
	return 0;
}

/* The length of "NAME=" if text starts with a component of a DCMI Period, Box or Point, or 0. */
static size_t component_at(const char *text)
{
	static const char *const names[] = {
		"name=",      "start=",     "end=",     "scheme=",    "northlimit=", "southlimit=",
		"eastlimit=", "westlimit=", "uplimit=", "downlimit=", "units=",      "projection=",
		"zunits=",    "north=",     "east=",    "elevation="};

	for (size_t k = 0; k < sizeof names / sizeof *names; k++)
		if (strncasecmp(text, names[k], strlen(names[k])) == 0)
			return strlen(names[k]);
	return 0;
}

/* Whether the separator at i is inside a value such as "start=2010; end=2015".  A repeated
 * component begins the next value. */
static bool joins_components(const char *text, size_t i)
{
	const char *next = text + i + 1;
	size_t len;

	if (component_at(text) == 0 ||
	    (text[i] != ';' && text[catalog_trim_end(text, i, " \r") - 1] != ';'))
		return false;
	next += strspn(next, SPACE);
	len = component_at(next);
	for (const char *at = text; len > 0 && at < text + i; at += strspn(at, ";" SPACE)) {
		if (strncasecmp(at, next, len) == 0)
			return false;
		at += strcspn(at, ";");
	}
	return len > 0;
}

size_t catalog_reader_values_end(const char *text, size_t i,
				 const struct catalog_reader_property *property, const char *signs)
{
	enum catalog_reader_property_split split = property->split;
	size_t len = 0;

	if (split == CATALOG_READER_PROPERTY_ONE || isalnum((unsigned char)text[i]))
		return 0;
	if (strncmp(text + i, "###", 3) == 0)
		return 3; /* GeoNetwork */
	if (split == CATALOG_READER_PROPERTY_LIST &&
	    (strncmp(text + i, ";#", 2) == 0 || strncmp(text + i, "##", 2) == 0))
		return 2; /* SharePoint, Moodle */
	if (strcmp(property->name, "keyword") == 0) {
		if (catalog_reader_separator_is_in_number(text, i))
			return 0;
		len = ends_keyword_at(text, i);
	}
	if (strcmp(property->name, "distribution.format") == 0 && text[i] == ',')
		return 1; /* "CSV, XLSX" */
	if (len > 0)
		return len;
	if ((text[i] == ';' || text[i] == '\n') &&
	    catalog_one_of_words(property->name, "temporal spatial") && joins_components(text, i))
		return 0;
	if (split == CATALOG_READER_PROPERTY_BARS)
		return text[i] == '|';
	if (split == CATALOG_READER_PROPERTY_LIST)
		return catalog_reader_separator_at(text + i, signs);
	/* URLs may contain separators, so split only where another URL follows. */
	if (text[i] == ';' || text[i] == ',')
		return catalog_reader_links_is(text + i + 1 + strspn(text + i + 1, SPACE));
	return text[i] == '|' || text[i] == '\n' ||
	       (text[i] == ' ' && catalog_reader_links_is(text + i + 1));
}

size_t catalog_reader_values_begin(const char *text, const struct catalog_reader_property *property)
{
	return text[0] == '#' && strcmp(property->name, "keyword") == 0;
}

size_t catalog_reader_values_len(const struct catalog_reader_column *column, const char *text,
				 size_t len)
{
	size_t end = len;

	if (strncasecmp(column->name, "dc.", 3) != 0)
		return len;
	end = catalog_trim_end(text, end, "-0123456789");
	if (end == len || end < 2 || strncmp(text + end - 2, "::", 2) != 0)
		return len;
	for (end -= 2; end >= 2; end--)
		if (strncmp(text + end - 2, "::", 2) == 0)
			return end - 2;
	return len;
}

/* Whether a text has a Notion row reference to remove.  The link is content, and stays, in prose
 * and after a licence name that is not recognised without it. */
static bool is_of_notion(const struct catalog_reader_property *property, const char *text)
{
	static const char prose[] =
		"description distribution.description provenance versionNotes rights";
	const char *link = strstr(text, NOTION);
	struct catalog_licence licence;

	if (link == NULL || catalog_one_of_words(property->name, prose))
		return false;
	return strcmp(property->name, "license") != 0 ||
	       catalog_licence_read(text, (size_t)(link - text), &licence) == 0;
}

bool catalog_reader_values_are_looked_up(const struct catalog_reader_property *property,
					 const char *text)
{
	size_t digits = strspn(text, DIGITS);
	const char *last = strrchr(text, '#');

	return is_of_notion(property, text) ||
	       (digits > 0 && strncmp(text + digits, ";#", 2) == 0) ||
	       (last != NULL && last - text > 1 && last[-1] == ';' && last[1] != '\0' &&
		last[1 + strspn(last + 1, DIGITS)] == '\0');
}

int catalog_reader_values_looked_up(const char *text, struct catalog_buffer *buffer)
{
	size_t digits = strspn(text, DIGITS);
	bool is_number = digits > 0 && strncmp(text + digits, ";#", 2) == 0, is_first = true;
	const char *link;
	int r = 0;

	while (r == 0 && (link = strstr(text, NOTION)) != NULL) {
		r = catalog_buffer_append(buffer, text, (size_t)(link - text));
		text = link + strcspn(link, ")");
		text += *text != '\0';
		is_number = false;
	}
	while (r == 0 && *text != '\0') {
		const char *end = strstr(text, ";#");
		size_t len = end == NULL ? strlen(text) : (size_t)(end - text);

		if (!is_number) {
			r = is_first ? 0 : catalog_buffer_append(buffer, ";#", 2);
			if (r == 0)
				r = catalog_buffer_append(buffer, text, len);
			is_first = false;
		}
		is_number = !is_number;
		text += len;
		text += *text == '\0' ? 0 : 2;
	}
	return r != 0 ? r : catalog_buffer_append(buffer, "", 1);
}

bool catalog_reader_values_are_close(const char *text)
{
	const char *comma = strchr(text, ',');

	while (comma != NULL && comma[1] != '\0' && strchr(SPACE DIGITS, comma[1]) == NULL) {
		/* "Population (age,sex)", "https://example.org/a,b" */
		if (comma[strcspn(comma, "()")] == ')' ||
		    (catalog_reader_links_is(text) && !catalog_reader_links_is(comma + 1)))
			return false;
		comma = strchr(comma + 1, ',');
		if (comma == NULL)
			return true;
	}
	return false;
}

bool catalog_reader_values_are_one_contact(const char *text)
{
	const char *at = strchr(text, '@');
	char phone[CATALOG_READER_PHONE_BYTES];
	size_t begin, len;

	if (at != NULL && strchr(at + 1, '@') != NULL)
		return false;
	return at != NULL || catalog_reader_phone_find(text, &begin, &len, phone) == 0;
}

/* --- comparing values -------------------------------------------------------------------- */

/* The length of the leading white space, including no-break spaces. */
static size_t space_at(const char *text)
{
	size_t len = 0, plain;

	do {
		plain = strspn(text + len, SPACE);
		len += plain;
		if (strncmp(text + len, "\u00a0", 2) == 0)
			len += plain = 2;
	} while (plain > 0);
	return len;
}

bool catalog_reader_values_are_same(const char *a, const char *b)
{
	a += space_at(a);
	b += space_at(b);
	while (*a != '\0' && *a == *b) {
		size_t space = space_at(++a), other = space_at(++b);

		if ((space > 0) != (other > 0) && a[space] != '\0' && b[other] != '\0')
			return false;
		a += space;
		b += other;
	}
	return *a == *b;
}

/* Returns the date in ISO 8601 (text itself, or room), or NULL if it is not a date. */
static const char *day_of(const char *text, enum catalog_date_order order,
			  char room[CATALOG_DATE_BYTES_MAX + 1])
{
	if (catalog_date_check(text) == 0)
		return text;
	return catalog_date_repair_ordered(text, order, room) == 0 ? room : NULL;
}

int catalog_reader_values_compare_days(const struct catalog_reader_column *column, const char *a,
				       const char *b)
{
	char rooms[2][CATALOG_DATE_BYTES_MAX + 1];
	const char *first = day_of(a, catalog_reader_order_of(column, a), rooms[0]);
	const char *second = day_of(b, catalog_reader_order_of(column, b), rooms[1]);

	return first == NULL || second == NULL ? 0 : strcmp(first, second);
}

/* --- building values -------------------------------------------------------------------- */

/* {"@value": text, key: what}, which the fields of catalog/format/build/field.h read. */
static struct catalog_value *make_told(const char *text, size_t len, const char *key,
				       const char *what)
{
	struct catalog_value *map = catalog_map_of("@value", catalog_value_new_string_n(text, len));

	catalog_map_named(&map, key, catalog_value_new_string(what));
	return map;
}

/* Make a link, resolved against base_url if relative.  SharePoint writes "URL, label". */
static struct catalog_value *make_link(const char *base_url, const char *text, size_t len)
{
	const char *words = catalog_reader_links_is(text) ? memmem(text, len, ", ", 2) : NULL;
	struct catalog_value *link = catalog_value_new_string_n(
				     text, words != NULL ? (size_t)(words - text) : len),
			     *whole = NULL;
	struct catalog_buffer url = {0};

	if (link == NULL || base_url == NULL ||
	    !catalog_reader_relative_is(catalog_value_text(link)))
		return link;
	if (catalog_iri_resolve(base_url, catalog_value_text(link), &url) == 0)
		whole = catalog_value_new_string((const char *)url.bytes);
	catalog_buffer_close(&url);
	catalog_value_free(link);
	return whole;
}

/* A spreadsheet treats the version 1.5 as a number, and may save it with a decimal comma. */
static struct catalog_value *make_version(const char *text, size_t len)
{
	size_t whole = strspn(text, "0123456789");
	char number[24];

	if (len >= sizeof number || whole == 0 || whole + 1 >= len || text[whole] != ',' ||
	    whole + 1 + strspn(text + whole + 1, "0123456789") != len)
		return catalog_value_new_string_n(text, len);
	memcpy(number, text, len);
	number[whole] = '.';
	return catalog_value_new_string_n(number, len);
}

/* In a column of countries, "in" is India.  Elsewhere, only capitals make a code. */
static struct catalog_value *make_place(const struct catalog_reader_column *column,
					const char *text, size_t len)
{
	char code[4] = "", country[3];

	for (size_t i = 0; len < sizeof code && i < len; i++)
		code[i] = (char)toupper((unsigned char)text[i]);
	if (code[0] != '\0' && catalog_reader_country_find(code, country) == 0 &&
	    !catalog_placeholder_is(text, len) &&
	    catalog_reader_names_is_among(column->name, strlen(column->name),
					  &catalog_list_signs_countries))
		return catalog_value_new_string(code);
	return catalog_reader_box_place(column->name, text, len);
}

struct catalog_value *catalog_reader_values_make(const struct catalog_reader_columns *columns,
						 const struct catalog_reader_column *column,
						 const char *text, size_t len)
{
	static const char *const firsts[] = {[CATALOG_DATE_ORDER_DAY] = "day",
					     [CATALOG_DATE_ORDER_MONTH] = "month",
					     [CATALOG_DATE_ORDER_YEAR] = "year"};
	const char *month;
	enum catalog_date_order order;
	char sized[64];

	if (columns->has_other_calendar &&
	    catalog_reader_order_year(column, text, len) == CATALOG_READER_ORDER_TWO_DIGITS) {
		struct catalog_value *map = catalog_map_new();

		catalog_map_value(
			&map, catalog_reader_columns_is(column, "temporal") ? "text" : "@written",
			catalog_value_new_string_n(text, len));
		return map;
	}
	switch (column->header.property->kind) {
	case CATALOG_READER_PROPERTY_TEXT:
		if (column->header.language[0] != '\0')
			return make_told(text, len, "@language", column->header.language);
		break;
	case CATALOG_READER_PROPERTY_DATE:
		month = catalog_reader_listopad_is_in(text) ? catalog_reader_listopad_month(columns)
							    : NULL;
		if (month != NULL)
			return make_told(text, len, "@listopad", month);
		order = catalog_reader_order_of(column, text);
		if (order != CATALOG_DATE_ORDER_UNCLEAR)
			return make_told(text, len, "@first", firsts[order]);
		break;
	case CATALOG_READER_PROPERTY_LINK: return make_link(columns->base_url, text, len);
	case CATALOG_READER_PROPERTY_SIZE:
		if (column->unit != NULL && len < 40 && catalog_reader_unit_is_missing(text, len)) {
			snprintf(sized, sizeof sized, "%.*s %s", (int)len, text, column->unit);
			return catalog_value_new_string(sized);
		}
		break;
	case CATALOG_READER_PROPERTY_BOX: return catalog_reader_box_make(text, len);
	case CATALOG_READER_PROPERTY_PLAIN:
		if (strcmp(column->header.property->name, "spatial") == 0)
			return make_place(column, text, len);
		if (strcmp(column->header.property->name, "spatial.longitude") == 0)
			return catalog_reader_box_longitude(column->name, text, len);
		if (strcmp(column->header.property->name, "version") == 0)
			return make_version(text, len);
		break;
	}
	return catalog_value_new_string_n(text, len);
}
