/* The URLs that may enter a content security policy, and the base64 of signing pages. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tests/test.h"
#include "tools/editor/signing/json.h"
#include "tools/editor/signing/state.h"

#define SEED 42u

static void test_sources(void **state)
{
	static const char *const good[] = {"https://data.example.org", "http://127.0.0.1:7480",
					   "https://example.org/a_b/~c%20d"};
	static const char *const bad[] = {"",
					  "https://",
					  "https:///a",
					  "ftp://example.org",
					  "https://*.example.org",
					  "https://example.org:*",
					  "https://[2001:db8::1]",
					  "https://a@example.org",
					  "https://example.org/a;sandbox",
					  "https://example.org/a,b",
					  "https://example.org/a *",
					  "https://example.org/?",
					  "https://example.org/#",
					  "https://example.org/\n"};

	(void)state;
	for (size_t i = 0; i < sizeof good / sizeof *good; i++)
		assert_true(editor_signing_is_source(good[i]));
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
		assert_false(editor_signing_is_source(bad[i]));
}

static void expect_bytes(const char *text, const uint8_t *bytes, size_t len)
{
	struct catalog_buffer buffer = {0};

	assert_int_equal(editor_signing_decode(text, &buffer), 0);
	assert_int_equal(buffer.len, len);
	assert_memory_equal(buffer.bytes, bytes, len);
	catalog_buffer_close(&buffer);
}

static void test_base64(void **state)
{
	struct catalog_buffer buffer = {0};
	unsigned seed = SEED;
	uint8_t bytes[100];

	(void)state;
	print_message("seed %u\n", seed);
	for (size_t len = 1; len <= sizeof bytes; len++) {
		struct catalog_value *map = catalog_map_new();
		char text[2 * sizeof bytes];

		for (size_t i = 0; i < len; i++)
			bytes[i] = (uint8_t)rand_r(&seed);
		editor_signing_map_bytes(&map, "body", (struct catalog_span){bytes, len});
		(void)snprintf(text, sizeof text, "%s", catalog_value_get_text(map, "body"));
		expect_bytes(text, bytes, len);
		text[strcspn(text, "=")] = '\0';
		for (char *c = text; (c = strpbrk(c, "+/")) != NULL;)
			*c = *c == '+' ? '-' : '_';
		expect_bytes(text, bytes, len);
		catalog_value_free(map);
	}
	assert_int_equal(editor_signing_decode("AA+-", &buffer), -EBADMSG);
	catalog_buffer_close(&buffer);
}

TEST_MAIN("editor signing", cmocka_unit_test(test_sources), cmocka_unit_test(test_base64))
