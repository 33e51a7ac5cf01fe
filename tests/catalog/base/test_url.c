#include "tests/test.h"

#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/url.h"

static void test_urls_of_rfc_3986_are_good(void **state)
{
	static const char *const good[] = {
		"https://example.org",
		"http://user@example.org:8080/a/b;c?d=e&f#g",
		"urn:isbn:0451450523",
		"mailto:a@example.org",
		"http://[2001:db8::7]/c",
		"ftp://example.org/%E5%8C%97",
		"doi:10.1/x",
	};

	(void)state;
	for (size_t i = 0; i < sizeof good / sizeof *good; i++)
		if (catalog_url_check(good[i]) != 0)
			fail_msg("%s", good[i]);
}

static void test_what_is_no_url_is_refused(void **state)
{
	static const char *const bad[] = {
		"",
		"example.org",
		"http:",
		"http://",
		"https:///path",
		"http:example.org",
		"http://a b",
		"http://example.org/\xe5\x8c\x97",
		"http://example.org/%2",
		"1http://a",
		"http://a#b#c",
		"http://[::1",
		"http://a/\"b\"",
		"www.example.org",
		"http://:80/",
	};

	(void)state;
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
		if (catalog_url_check(bad[i]) != -EBADMSG)
			fail_msg("%s", bad[i]);
}

static void test_a_url_holds_the_characters_of_rfc_3986(void **state)
{
	static const char others[] = "-._~:/?#[]@!$&'()*+,;=%";

	(void)state;
	for (int c = 1; c < 256; c++) {
		const char url[] = {'x', ':', (char)c, '4', '1', '\0'};
		bool is_good = c < 0x80 && (isalnum(c) != 0 || strchr(others, c) != NULL);

		if ((catalog_url_check(url) == 0) != is_good)
			fail_msg("character %d", c);
	}
}

static void test_what_plainly_means_a_url_becomes_it(void **state)
{
	static const struct {
		const char *text, *url;
	} cases[] = {
		{" https://example.org/a b.csv ", "https://example.org/a%20b.csv"},
		{"http://example.org/\xe5\x8c\x97", "http://example.org/%E5%8C%97"},
		{"www.example.org/data", "http://www.example.org/data"},
		{"http://example.org/100%", "http://example.org/100%25"},
		{"http://example.org/%E5", "http://example.org/%E5"},
		{"<https://example.org/a>", "https://example.org/a"},
		{"data.gov.uk/dataset/rain", "http://data.gov.uk/dataset/rain"},
		{"stat.go.ke", "http://stat.go.ke"},
		{"opendata.arcgis.com", "http://opendata.arcgis.com"},
		{"//example.org/a", "https://example.org/a"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_buffer url = {0};

		assert_int_equal(catalog_url_repair(cases[i].text, &url), 0);
		assert_string_equal((char *)url.bytes, cases[i].url);
		catalog_buffer_close(&url);
	}
}

static void test_what_means_no_url_stays_as_it_was(void **state)
{
	struct catalog_buffer url = {0};

	(void)state;
	assert_int_equal(catalog_url_repair("see the web site", &url), -EBADMSG);
	assert_int_equal(catalog_url_repair("n/a", &url), -EBADMSG);
	assert_int_equal(catalog_url_repair("notes.md", &url), -EBADMSG);
	assert_int_equal(catalog_url_repair("v1.2/a.csv", &url), -EBADMSG);
	assert_int_equal(catalog_url_repair("ann@stat.go.ke", &url), -EBADMSG);
	assert_int_equal(url.len, 0);
	catalog_buffer_close(&url);
}

static void test_only_kept_characters_and_escapes_stay(void **state)
{
	char text[64];

	(void)state;
	assert_int_equal(catalog_url_encode("a-._~/ %41\0\xff", 12, "", text), 22);
	assert_string_equal(text, "a-._~%2F%20%2541%00%FF");
	/* The last escape is cut by the length. */
	assert_int_equal(catalog_url_encode("/50% %e9%41", 10, "%/", text), 16);
	assert_string_equal(text, "/50%25%20%e9%254");
	assert_int_equal(catalog_url_decode("%7e%4%zz+%00%41", 14, text), 10);
	assert_memory_equal(text, "~%4%zz+\0%4", 10);
}

static void test_decoding_reverses_encoding(void **state)
{
	unsigned seed = 3986;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 2000; round++) {
		char text[16], encoded[3 * sizeof text + 1], decoded[sizeof encoded];
		size_t len = (size_t)rand_r(&seed) % sizeof text, encoded_len;

		for (size_t i = 0; i < len; i++)
			text[i] =
				rand_r(&seed) % 2 ? "%4a"[rand_r(&seed) % 3] : (char)rand_r(&seed);
		encoded_len = catalog_url_encode(text, len, "/:", encoded);
		assert_int_equal(strlen(encoded), encoded_len);
		assert_int_equal(catalog_url_decode(encoded, encoded_len, decoded), len);
		assert_memory_equal(decoded, text, len);
	}
}

static void test_any_text_is_split(void **state)
{
	static const char *const cases[][5] = {
		{"https://a:b@c@d:1/e@f?g/h", "a:b@c@d:1/e@f?g/h", "d:1/e@f?g/h", "/e@f?g/h",
		 "?g/h"},
		{"http://a#b/c@d", "a#b/c@d", "a#b/c@d", "#b/c@d", "#b/c@d"},
		{"a.org/水 [1]", "a.org/水 [1]", "a.org/水 [1]", "/水 [1]", ""},
		{"", "", "", "", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_url_parts parts = catalog_url_split(cases[i][0]);

		assert_string_equal(parts.authority, cases[i][1]);
		assert_string_equal(parts.host, cases[i][2]);
		assert_string_equal(parts.path, cases[i][3]);
		assert_string_equal(parts.query, cases[i][4]);
	}
}

TEST_MAIN("catalog/base/url", cmocka_unit_test(test_only_kept_characters_and_escapes_stay),
	  cmocka_unit_test(test_decoding_reverses_encoding),
	  cmocka_unit_test(test_any_text_is_split),
	  cmocka_unit_test(test_urls_of_rfc_3986_are_good),
	  cmocka_unit_test(test_what_is_no_url_is_refused),
	  cmocka_unit_test(test_a_url_holds_the_characters_of_rfc_3986),
	  cmocka_unit_test(test_what_plainly_means_a_url_becomes_it),
	  cmocka_unit_test(test_what_means_no_url_stays_as_it_was))
