/* What people type into a cell, whatever it is: coordinates lie on the Earth, periods have dates,
 * and a telephone number is a part of the text. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/format/text/contact.h"
#include "catalog/format/text/degrees.h"
#include "catalog/format/text/interval.h"
#include "catalog/format/text/quarter.h"
#include "tests/fuzz/target.h"

static void require_period(const char *text)
{
	char start[CATALOG_DATE_BYTES_MAX + 1] = "", end[CATALOG_DATE_BYTES_MAX + 1] = "";
	bool changed;

	if (catalog_reader_quarter_read(text, start, end) == 0)
		require(catalog_date_check(start) == 0 && catalog_date_check(end) == 0 &&
			strcmp(start, end) < 0);
	if (catalog_reader_interval_read(text, start, end, &changed) == 0) {
		require(start[0] != '\0' || end[0] != '\0');
		require(start[0] == '\0' || catalog_date_check(start) == 0);
		require(end[0] == '\0' || catalog_date_check(end) == 0);
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = malloc(size + 1), phone[CATALOG_READER_PHONE_BYTES];
	struct catalog_reader_contact contact;
	double longitude, latitude;
	size_t begin, len;

	require(text != NULL);
	if (size > 0)
		memcpy(text, data, size);
	text[size] = '\0';
	if (catalog_reader_degrees_point(text, &longitude, &latitude) == 0)
		require(fabs(longitude) <= 180 && fabs(latitude) <= 90);
	if (catalog_reader_phone_find(text, &begin, &len, phone) == 0)
		require(begin + len <= strlen(text) &&
			memmem(text + begin, len, phone, strlen(phone)) != NULL);
	if (catalog_reader_contact_read(text, &contact) == 0)
		require(contact.email[0] != '\0' || contact.phone[0] != '\0');
	require_period(text);
	free(text);
	return 0;
}
