#include "catalog/format/text/quarter.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_quarters;

#define DIGITS     "0123456789"
#define TEXT_BYTES 60

/* What the letters around the number of the part say: how many parts the year has; 0: nothing. */
static int parts_of(const char *letters)
{
	const char *parts = catalog_wordlist_concept(&catalog_list_quarters, letters);

	return parts == NULL ? 0 : (int)strtol(parts, NULL, 10);
}

int catalog_reader_quarter_read(const char *text, char ret_start[CATALOG_DATE_BYTES_MAX + 1],
				char ret_end[CATALOG_DATE_BYTES_MAX + 1])
{
	char lower[TEXT_BYTES], letters[TEXT_BYTES];
	size_t used = 0;
	int year = 0, part = 0, parts, months;

	if (catalog_casefold_write(text, lower, sizeof lower) == 0)
		return -EBADMSG;
	for (const char *at = lower; *at != '\0';) {
		size_t digits = strspn(at, DIGITS);
		int number = digits > 0 && digits <= 4 ? (int)strtol(at, NULL, 10) : 0;

		if (digits == 4 && year == 0)
			year = number;
		else if (digits == 1 && part == 0 && number > 0)
			part = number;
		else if (digits > 0)
			return -EBADMSG;
		else if (strchr(" .-/_", *at) == NULL)
			letters[used++] = *at;
		at += digits > 0 ? digits : 1;
	}
	letters[used] = '\0';
	parts = parts_of(letters);
	if (parts == 0 || year == 0 || part == 0 || part > parts)
		return -EBADMSG;
	months = 12 / parts;
	snprintf(ret_start, CATALOG_DATE_BYTES_MAX + 1, "%04d-%02d", year, (part - 1) * months + 1);
	snprintf(ret_end, CATALOG_DATE_BYTES_MAX + 1, "%04d-%02d", year, part * months);
	return 0;
}
