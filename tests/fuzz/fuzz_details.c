/* Any body can be read, has only http and https links, and keeps its other fields when one is
 * changed. */
#include <errno.h>
#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/logo.h"
#include "tests/fuzz/target.h"

#define CONTACT "data@example.org"

static void check_link(const char *url)
{
	require(url[0] == '\0' || strncasecmp(url, "http://", 7) == 0 ||
		strncasecmp(url, "https://", 8) == 0);
	require(strlen(url) <= CATALOG_DETAILS_URL_BYTES_MAX && strpbrk(url, " \r\n\"<>") == NULL);
}

/* Use the bytes as the changes of a request. */
static void try_changes(struct catalog_span bytes)
{
	struct catalog_details_problem problem;
	struct catalog_value *changes = NULL;
	struct catalog_buffer body = {0};
	int r;

	if (catalog_value_decode(bytes, &changes) != 0)
		return;
	r = catalog_details_update((struct catalog_span){NULL, 0}, changes, &body, &problem);
	require(r == 0 || (r == -EINVAL && body.len == 0 && problem.expected != NULL));
	catalog_buffer_close(&body);
	catalog_value_free(changes);
}

/* Use the bytes as the body of a logo, and as its image. */
static void try_logo(struct catalog_span bytes)
{
	struct catalog_span png = catalog_logo_decode(bytes);
	struct catalog_buffer body = {0};

	require(png.len == 0 ||
		(png.len <= CATALOG_LOGO_BYTES_MAX && memcmp(png.bytes, "\x89PNG", 4) == 0));
	if (catalog_logo_update((struct catalog_span){0}, bytes, &body) == 0)
		require(catalog_logo_decode(catalog_buffer_span(&body)).len == bytes.len);
	catalog_buffer_close(&body);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_value *changes =
		catalog_map_of("contact", catalog_value_new_string(CONTACT));
	struct catalog_value *before = NULL, *after = NULL;
	struct catalog_details_problem problem;
	struct catalog_span body = {data, size};
	struct catalog_buffer changed = {0};
	int r;

	try_changes(body);
	try_logo(body);
	require(catalog_details_decode(body, &before) == 0);
	check_link(catalog_value_get_text(before, "homepage"));
	check_link(catalog_value_get_text(before, "url"));
	check_link(catalog_value_get_text(before, "inbox"));
	check_link(catalog_value_get_text(before, "site"));
	require(strpbrk(catalog_value_get_text(before, "contact"), " \r\n,;<>") == NULL);
	require(strpbrk(catalog_value_get_text(before, "host"), " \r\n/.<>") == NULL);
	require(catalog_value_get_count(before, "interval") <= CATALOG_DETAILS_INTERVAL_DAYS_MAX);
	r = catalog_details_update(body, changes, &changed, &problem);
	require(r == 0 || r == -E2BIG);
	if (r == 0) {
		require(catalog_details_decode(catalog_buffer_span(&changed), &after) == 0);
		require(catalog_value_set(before, "contact", catalog_value_new_string(CONTACT)) ==
			0);
		require(catalog_value_equal(before, after));
	}
	catalog_buffer_close(&changed);
	catalog_value_free(changes);
	catalog_value_free(before);
	catalog_value_free(after);
	return 0;
}
