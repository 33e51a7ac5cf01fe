#include "catalog/format/text/degrees.h"

#include <errno.h>
#include <math.h>
#include <stddef.h>
#include <string.h>

#define DIGITS      "0123456789"
#define PARTS       3  /* degrees, minutes, seconds */
#define DIGITS_MAX  18 /* of a part */
#define COORDINATES 2

/* A letter of the compass, which is stepped over; '\0' if there is none.  O is none: it is the west
 * in Spanish, and the east in German. */
static char take_letter(const char **text)
{
	const char *at = *text + strspn(*text, " ");
	char letter = (char)(*at & ~0x20);

	/* "E", but not "Estuary" */
	if (*at == '\0' || strchr("NSEW", letter) == NULL ||
	    ((at[1] | 0x20) >= 'a' && (at[1] | 0x20) <= 'z'))
		return '\0';
	*text = at + 1;
	return letter;
}

/* Step over the sign of degrees, minutes or seconds; returns whether there was one of that part. */
static bool take_sign(const char **text, int part)
{
	static const char *const signs[PARTS][7] = {{"°", "º", "˚", "deg", "d", "*"},
						    {"′", "'", "’", "´", "min", "m"},
						    {"″", "\"", "”", "''", "′′", "sec", "s"}};
	const char *at = *text + strspn(*text, " ");

	for (size_t i = 0; i < sizeof signs[0] / sizeof *signs[0]; i++)
		if (signs[part][i] != NULL &&
		    strncmp(at, signs[part][i], strlen(signs[part][i])) == 0) {
			*text = at + strlen(signs[part][i]);
			return true;
		}
	return false;
}

/* A number without a sign, with a point or a comma: "9.5". */
static bool take_number(const char **text, double *ret_number)
{
	const char *at = *text + strspn(*text, " ");
	size_t whole = strspn(at, DIGITS), decimals = 0;
	double number = 0, unit = 1;

	if (whole == 0 || whole > 3)
		return false;
	for (size_t i = 0; i < whole; i++)
		number = number * 10 + (at[i] - '0');
	if (at[whole] == '.' || at[whole] == ',')
		decimals = strspn(at + whole + 1, DIGITS);
	if (decimals > DIGITS_MAX)
		return false;
	for (size_t i = 0; i < decimals; i++) {
		unit /= 10;
		number += (at[whole + 1 + i] - '0') * unit;
	}
	*text = at + whole + (decimals > 0 ? decimals + 1 : 0);
	*ret_number = number;
	return true;
}

int catalog_reader_degrees_read(const char **text, double *ret_degrees,
				enum catalog_reader_degrees_axis *ret_axis)
{
	static const double units[PARTS] = {1, 60, 3600};
	const char *at = *text + strspn(*text, " ");
	char letter = take_letter(&at);
	double degrees = 0, part;
	bool is_negative;

	at += strspn(at, " ");
	is_negative = *at == '-' || strncmp(at, "−", strlen("−")) == 0;
	at += is_negative ? (*at == '-' ? 1 : strlen("−")) : *at == '+';
	for (int i = 0; i < PARTS; i++) {
		const char *before = at;

		if (!take_number(&at, &part)) {
			if (i == 0)
				return -EBADMSG;
			break;
		}
		if (i > 0 && part >= 60)
			return -EBADMSG;
		/* Without their signs, minutes follow a space: "5 04 S". */
		if (i > 0 && before[0] != ' ' && strchr(DIGITS, before[0]) == NULL)
			return -EBADMSG;
		degrees += part / units[i];
		(void)take_sign(&at, i); /* it may be missing */
	}
	if (letter == '\0')
		letter = take_letter(&at);
	if (degrees > (letter == 'N' || letter == 'S' ? 90 : 180) ||
	    (is_negative && letter != '\0'))
		return -EBADMSG;
	is_negative = is_negative || (letter != '\0' && strchr("SW", letter) != NULL);
	*ret_degrees = round((is_negative ? -degrees : degrees) * 1e7) / 1e7;
	*ret_axis = letter == '\0'                   ? CATALOG_READER_DEGREES_UNTOLD
		    : letter == 'N' || letter == 'S' ? CATALOG_READER_DEGREES_LATITUDE
						     : CATALOG_READER_DEGREES_LONGITUDE;
	*text = at;
	return 0;
}

int catalog_reader_degrees_point(const char *text, double *ret_longitude, double *ret_latitude)
{
	enum catalog_reader_degrees_axis axes[COORDINATES];
	double degrees[COORDINATES];
	size_t longitude;

	for (size_t i = 0; i < COORDINATES; i++) {
		if (catalog_reader_degrees_read(&text, &degrees[i], &axes[i]) != 0)
			return -EBADMSG;
		text += strspn(text, " ,;/|\t\r\n");
	}
	if (*text != '\0' || axes[0] == axes[1] || axes[0] == CATALOG_READER_DEGREES_UNTOLD ||
	    axes[1] == CATALOG_READER_DEGREES_UNTOLD)
		return -EBADMSG;
	longitude = axes[0] == CATALOG_READER_DEGREES_LONGITUDE ? 0 : 1;
	*ret_longitude = degrees[longitude];
	*ret_latitude = degrees[1 - longitude];
	return 0;
}
