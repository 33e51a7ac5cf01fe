#include "catalog/format/text/epoch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define SECONDS_DIGITS_MAX 10 /* until 2286 */

int catalog_reader_epoch_read(const char *text, char ret_date[CATALOG_DATE_BYTES_MAX + 1])
{
	bool is_wrapped = strncmp(text, "/Date(", 6) == 0; /* .NET */
	const char *number = is_wrapped ? text + 6 : text;
	bool is_before = number[0] == '-';
	size_t digits = strspn(number += is_before, "0123456789");

	if (is_wrapped && digits > 0 && digits < 15 && strchr("+-)", number[digits]) != NULL) {
		catalog_date_from_seconds(strtoll(number - is_before, NULL, 10) / 1000, ret_date);
		return 0;
	}
	/* Seconds of 2001 to 2030: databases and PHP count them. */
	if (!is_before && digits == SECONDS_DIGITS_MAX && number[digits] == '\0' &&
	    number[0] == '1' && number[1] != '9')
		return catalog_reader_epoch_read_seconds(number, ret_date);
	if (number[digits] != '\0' || (digits != 13 && digits != 12))
		return -EBADMSG;
	if (!is_before && digits == 13 && number[0] != '1')
		return -EBADMSG; /* from 2033 on: more likely a number of another kind */
	if (!is_before && digits == 12 &&
	    (strncmp(number, "19", 2) == 0 || strncmp(number, "20", 2) == 0))
		return -EBADMSG; /* "201907241230" */
	catalog_date_from_seconds(strtoll(text, NULL, 10) / 1000, ret_date);
	return 0;
}

int catalog_reader_epoch_read_seconds(const char *text, char ret_date[CATALOG_DATE_BYTES_MAX + 1])
{
	size_t digits = strspn(text, "0123456789");

	if (text[digits] != '\0' || digits == 0 || digits > SECONDS_DIGITS_MAX)
		return -EBADMSG;
	catalog_date_from_seconds(strtoll(text, NULL, 10), ret_date);
	return 0;
}
