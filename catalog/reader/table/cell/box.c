#include "catalog/reader/table/cell/box.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/wordlist.h"
#include "catalog/format/build/build.h"
#include "catalog/reader/header/names.h"
#include "catalog/format/text/degrees.h"

extern const struct catalog_wordlist catalog_list_headings_o_is_east,
	catalog_list_headings_o_is_west;

#define PLACE_BYTES 160 /* of up to four numbers */
#define WKT_BYTES   (PLACE_BYTES + sizeof "POINT()")

struct catalog_value *catalog_reader_box_make(const char *text, size_t len)
{
	char box[120], sides[4][24];
	size_t used = 0, numbers = 0, at = 0;

	/* As GeoNetwork writes it: west, east, south, north. */
	if (sscanf(text, "%23[-+0-9.]###%23[-+0-9.]###%23[-+0-9.]###%23[-+0-9.]", sides[0],
		   sides[2], sides[1], sides[3]) == 4) {
		snprintf(box, sizeof box, "%s,%s,%s,%s", sides[0], sides[1], sides[2], sides[3]);
		return catalog_value_new_string(box);
	}
	while (at < len && numbers < 5) {
		size_t end = at + strcspn(text + at, "; |\t\n"), next = end + 1, digits;

		end = end < len ? end : len;
		while (end > at && text[end - 1] == ',')
			end--; /* "8.5, 47.25" */
		digits = strspn(text + at, "+-0123456789");
		if (end > at) {
			if (used + (end - at) + 2 > sizeof box || digits == 0)
				return catalog_value_new_string_n(text, len);
			if (numbers++ > 0)
				box[used++] = ',';
			memcpy(box + used, text + at, end - at);
			if (at + digits < end && text[at + digits] == ',')
				box[used + digits] = '.';
			used += end - at;
		}
		at = next;
	}
	return numbers == 4 ? catalog_value_new_string_n(box, used)
			    : catalog_value_new_string_n(text, len);
}

bool catalog_reader_box_is(const char *text)
{
	size_t numbers = 0;

	if (strpbrk(text, "({[") != NULL)
		return true;
	for (size_t len; *text != '\0'; text += len > 0 ? len : 1) {
		len = strspn(text, "0123456789.");
		numbers += len > 0;
	}
	return numbers >= 4;
}

/* Read "-2.27, 40.9" in the order that a header says. */
static bool read_pair(const char *header, const char *text, double *ret_longitude,
		      double *ret_latitude)
{
	const char *latitude = strcasestr(header, "lat"), *longitude = strcasestr(header, "lon");
	char *end, *begin;
	double first = strtod(text, &end), second;

	if (end == text)
		return false;
	begin = end + strspn(end, " ,;/");
	second = strtod(begin, &end);
	if (latitude == NULL || longitude == NULL || end == begin || *end != '\0')
		return false;
	*ret_latitude = latitude < longitude ? first : second;
	*ret_longitude = latitude < longitude ? second : first;
	return fabs(*ret_latitude) <= 90 && fabs(*ret_longitude) <= 180;
}

static bool is_letter(char c)
{
	return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
}

/* Write E or W for an O behind degrees, if the header tells which it is. */
static void turn_o(const char *header, char *text)
{
	bool is_east = catalog_reader_names_is_among(header, strlen(header),
						     &catalog_list_headings_o_is_east);

	if (!is_east && !catalog_reader_names_is_among(header, strlen(header),
						       &catalog_list_headings_o_is_west))
		return;
	for (size_t i = strcspn(text, "0123456789"); text[i] != '\0'; i++)
		if (text[i] == 'O' && !is_letter(text[i - 1]) && !is_letter(text[i + 1]))
			text[i] = is_east ? 'E' : 'W';
}

struct catalog_value *catalog_reader_box_longitude(const char *header, const char *text, size_t len)
{
	char longitude[PLACE_BYTES];

	if (len >= sizeof longitude)
		return catalog_value_new_string_n(text, len);
	memcpy(longitude, text, len);
	longitude[len] = '\0';
	turn_o(header, longitude);
	return catalog_value_new_string(longitude);
}

struct catalog_value *catalog_reader_box_place(const char *header, const char *text, size_t len)
{
	char point[PLACE_BYTES], wkt[WKT_BYTES];
	double longitude, latitude;

	if (len >= sizeof point)
		return catalog_value_new_string_n(text, len);
	memcpy(point, text, len);
	point[len] = '\0';
	turn_o(header, point);
	if (!read_pair(header, point, &longitude, &latitude) &&
	    catalog_reader_degrees_point(point, &longitude, &latitude) != 0)
		return catalog_value_new_string_n(text, len);
	snprintf(wkt, sizeof wkt, "POINT(%.10g %.10g)", longitude, latitude);
	return catalog_value_new_string(wkt);
}

/* Read a number in a cell format of spreadsheets: "3.35E+01", "(4.25)" or "4.25-". */
static bool read_formatted(const char *text, double *ret_number)
{
	char number[40], *end, *comma;
	const char *start = number;

	if (catalog_casefold_write(text, number, sizeof number) == 0)
		return false;
	if ((comma = strchr(number, ',')) != NULL)
		*comma = '.';
	start += number[0] == '(';
	if (start[strspn(start, "+-0123456789.e)")] != '\0')
		return false;
	*ret_number = strtod(start, &end);
	if (end > start && *ret_number >= 0 && strcmp(end, start > number ? ")" : "-") == 0) {
		*ret_number = -*ret_number;
		return true;
	}
	return end > start && start == number && *end == '\0';
}

/* Write the number that a cell holds, as it is but for a decimal comma, or as degrees and minutes
 * say.  Returns its length, 0 if it is none. */
static size_t write_number(const char *text, bool is_latitude, char *ret_text, size_t room)
{
	size_t len = text == NULL ? 0 : strlen(text);
	enum catalog_reader_degrees_axis axis;
	double degrees;

	if (len == 0)
		return 0;
	if (text[strspn(text, "+-0123456789.,")] != '\0' || text[len - 1] == '-') {
		if (!read_formatted(text, &degrees) &&
		    (catalog_reader_degrees_read(&text, &degrees, &axis) != 0 || *text != '\0' ||
		     axis == (is_latitude ? CATALOG_READER_DEGREES_LONGITUDE
					  : CATALOG_READER_DEGREES_LATITUDE)))
			return 0;
		len = (size_t)snprintf(ret_text, room, "%.10g", degrees);
		return len < room ? len : 0;
	}
	if (len >= room)
		return 0;
	for (size_t i = 0; i < len; i++)
		ret_text[i] = (char)(text[i] == ',' ? '.' : text[i]);
	return len;
}

/* Take the numbers out of place, with separator between them.  False, and all stay, if one is
 * missing or none. */
static bool take_numbers(struct catalog_value *place, const char *const *keys, size_t count,
			 char separator, char ret_text[PLACE_BYTES])
{
	size_t used = 0;

	for (size_t i = 0; i < count; i++) {
		const char *text = catalog_value_text(catalog_value_get(place, keys[i]));
		bool is_latitude = strstr(" latitude south north ", keys[i]) != NULL;
		size_t len =
			write_number(text, is_latitude, ret_text + used, PLACE_BYTES - used - 1);

		if (len == 0)
			return false;
		used += len;
		ret_text[used++] = separator;
	}
	ret_text[used - 1] = '\0';
	for (size_t i = 0; i < count; i++)
		catalog_value_free(catalog_value_take(place, keys[i]));
	return true;
}

int catalog_reader_box_join(struct catalog_value *place)
{
	static const char *const sides[] = {"west", "south", "east", "north"};
	static const char *const point[] = {"longitude", "latitude"};
	char numbers[PLACE_BYTES], wkt[WKT_BYTES];
	int r = 0;

	if (place == NULL)
		return 0;
	if (take_numbers(place, sides, 4, ',', numbers))
		r = catalog_reader_build_add(place, "bbox", catalog_value_new_string(numbers));
	if (r == 0 && take_numbers(place, point, 2, ' ', numbers)) {
		snprintf(wkt, sizeof wkt, "POINT(%s)", numbers);
		r = catalog_reader_build_add(place, "geometry", catalog_value_new_string(wkt));
	}
	return r;
}
