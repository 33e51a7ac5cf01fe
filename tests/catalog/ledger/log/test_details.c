/* A member's details: validation, limits, and the fields of later versions. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/language_tag.h"
#include "catalog/base/map.h"
#include "catalog/base/pack.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/logo.h"
#include "catalog/ledger/proof/checkpoint.h"

#define SPAN(text) ((struct catalog_span){(const uint8_t *)(text), sizeof(text) - 1})

/* Two pairs that a catalog_value cannot hold: "inbox" with a bin, and 5 with an ext. */
#define LATER "\245inbox\304\002\000\377\005\324\001\002"

/* Change one field of body; tag is the language of a description, or NULL. */
static int change(struct catalog_buffer *body, const char *key, const char *tag, const char *text)
{
	struct catalog_value *value = catalog_value_new_string(text);
	struct catalog_value *changes =
		catalog_map_of(key, tag != NULL ? catalog_map_of(tag, value) : value);
	struct catalog_details_problem problem;
	struct catalog_buffer changed = {0};
	int r = catalog_details_update(catalog_buffer_span(body), changes, &changed, &problem);

	if (r == -EINVAL)
		assert_string_equal(problem.key, key);
	catalog_value_free(changes);
	catalog_buffer_close(r == 0 ? body : &changed);
	if (r == 0)
		*body = changed;
	return r;
}

static void assert_field(struct catalog_span body, const char *key, const char *tag,
			 const char *expected)
{
	struct catalog_value *details = NULL;

	assert_int_equal(catalog_details_decode(body, &details), 0);
	assert_string_equal(tag != NULL
				    ? catalog_value_get_text(catalog_value_get(details, key), tag)
				    : catalog_value_get_text(details, key),
			    expected);
	catalog_value_free(details);
}

static void test_reading_and_writing_accept_the_same_values(void **state)
{
	static const struct {
		const char *key, *text;
		bool is_valid;
	} cases[] = {
		{"contact", "o'brien+data@stats.example.org", true},
		{"contact", "data", false},
		{"contact", "data@", false},
		{"contact", "@example.org", false},
		{"contact", "data@example", false},
		{"contact", "data@example..org", false},
		{"contact", "a@example.org,b@example.org", false},
		{"contact", "a@example.org?bcc=b", false},
		{"contact", "a@example.org\r\nBcc: b", false},
		{"homepage", "HTTP://example.org/@us?a=b#c", true},
		{"place", "KE", true},
		{"place", "ke", false},
		{"place", "KEN", false},
		{"city", "高雄市", true},
		{"city", "Kisumu\nNakuru", false},
		{"other_title", "湖泊研究所", true},
		{"other_title", "Lake\nInstitute", false},
		{"homepage", "javascript:alert(1)", false},
		{"homepage", "ftp://example.org/", false},
		{"homepage", "https://", false},
		{"homepage", "https://example.org@example.net/", false},
		{"homepage", "https://example.org/\"", false},
		{"url", "https://[2001:db8::1]:8443/catalogue", true},
		{"url", "https://example.org/?a", false},
		{"url", "https://example.org/#a", false},
		{"inbox", "https://example.org/inbox/", true},
		{"inbox", "https://example.org/?a", false},
		{"inbox", "javascript:alert(1)", false},
		{"host", "nbs-2", true},
		{"host", "0123456789012345678901234567890123456789", true},
		{"host", "01234567890123456789012345678901234567890", false},
		{"host", "-nbs", false},
		{"host", "NBS", false},
		{"host", "nbs/../x", false},
		{"interval", "90", false},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_buffer body = {0};

		assert_int_equal(catalog_pack_map(&body, 1), 0);
		assert_int_equal(catalog_pack_text(&body, cases[i].key), 0);
		assert_int_equal(catalog_pack_text(&body, cases[i].text), 0);
		assert_field(catalog_buffer_span(&body), cases[i].key, NULL,
			     cases[i].is_valid ? cases[i].text : "");
		assert_int_equal(change(&body, cases[i].key, NULL, cases[i].text),
				 cases[i].is_valid ? 0 : -EINVAL);
		catalog_buffer_close(&body);
	}
}

static int64_t interval_of(const struct catalog_buffer *body)
{
	struct catalog_value *details = NULL;
	int64_t days;

	assert_int_equal(catalog_details_decode(catalog_buffer_span(body), &details), 0);
	days = catalog_value_get_int(details, "interval", 0);
	catalog_value_free(details);
	return days;
}

static void test_interval(void **state)
{
	static const int64_t cases[] = {1, 731, 0, -1, 732, ((int64_t)1 << 32) + 1};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *changes =
			catalog_map_of("interval", catalog_value_new_int(cases[i]));
		struct catalog_buffer received = {0}, written = {0};
		struct catalog_details_problem problem;

		assert_int_equal(catalog_value_encode(changes, &received), 0);
		assert_int_equal(interval_of(&received), i < 2 ? cases[i] : 0);
		assert_int_equal(catalog_details_update(SPAN("\201\250interval\036"), changes,
							&written, &problem),
				 i < 3 ? 0 : -EINVAL);
		assert_int_equal(interval_of(&written), i < 2 ? cases[i] : 0);
		catalog_buffer_close(&received);
		catalog_buffer_close(&written);
		catalog_value_free(changes);
	}
}

static void test_malformed_parts_have_no_effect(void **state)
{
	(void)state;
	assert_field(SPAN("\202\243url\005\247contact\245a@b.c"), "contact", NULL, "a@b.c");
	assert_field(SPAN("\202\247contact\245a@b.c\247contact\245x@b.c"), "contact", NULL,
		     "a@b.c");
	assert_field(SPAN("\202\247contact\245a@b.c"), "contact", NULL, "");
	assert_field(SPAN("\222\247contact\245a@b.c"), "contact", NULL, "");
	assert_field(SPAN("\201\247contact\247a@b.c\000x"), "contact", NULL, "");
	assert_field(SPAN("\201\253description\201\242en\241x"), "description", "en", "x");
	assert_field(SPAN("\201\253description\201\242en\241\033"), "description", "en", "");
}

static void test_limits(void **state)
{
	static char text[CATALOG_DETAILS_BYTES_MAX];
	struct catalog_buffer body = {0};

	(void)state;
	memset(text, 'a', CATALOG_DETAILS_TEXT_BYTES_MAX + 1);
	assert_int_equal(change(&body, "description", "en", text), -EINVAL);
	assert_int_equal(change(&body, "description", "e n", "text"), -EINVAL);
	for (int i = 0; i <= CATALOG_DETAILS_LANGUAGES_MAX; i++) {
		char tag[] = {'a', (char)('a' + i), '\0'};

		assert_int_equal(change(&body, "description", tag, text + 1),
				 i < CATALOG_DETAILS_LANGUAGES_MAX ? 0 : -EINVAL);
	}
	assert_int_equal(change(&body, "description", CATALOG_DETAILS_ALL_LANGUAGES, ""), 0);
	assert_int_equal(body.len, 1);

	body.len = 0;
	assert_int_equal(catalog_pack_map(&body, 1), 0);
	assert_int_equal(catalog_pack_text(&body, "later"), 0);
	assert_int_equal(catalog_pack_bin(&body, text, sizeof text - 20), 0);
	assert_int_equal(change(&body, "contact", NULL, "data@example.org"), -E2BIG);
	catalog_buffer_close(&body);
}

static void test_language_tags_get_their_conventional_case(void **state)
{
	static const char *const cases[][2] = {{"EN", "en"},
					       {"ZH-hANT-tw", "zh-Hant-TW"},
					       {"es-419", "es-419"},
					       {"en-ca-X-CA", "en-CA-x-ca"}};
	char tag[CATALOG_LANGUAGE_TAG_BYTES];

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		catalog_language_tag_normalise(cases[i][0], tag);
		assert_string_equal(tag, cases[i][1]);
	}
}

/* After any sequence of changes, each field has its last value and unknown fields are intact.
 * Setting a field to its value changes no byte. */
static void test_random_changes(void **state)
{
	static const struct {
		const char *key, *tag, *texts[3];
	} slots[] = {
		{"contact", NULL, {"", "a@example.org", "b@example.org"}},
		{"homepage", NULL, {"", "https://example.org/", "http://example.net/?a"}},
		{"url", NULL, {"", "https://a.example.org", "https://b.example.org"}},
		{"colour", NULL, {"", "#17468f", "#FFFFFF"}},
		{"site", NULL, {"", "https://a.example.org", "https://b.example.org:8443"}},
		{"host", NULL, {"", "nbs", "uni"}},
		{"description", "en", {"", "Statistics", "Two\nlines"}},
		{"description", "pt-BR", {"", "Estat\303\255stica", "Dados"}},
	};
	size_t values[COUNT(slots)] = {0};
	struct catalog_buffer body = {0}, before = {0};
	unsigned seed = 7;

	(void)state;
	print_message("seed %u\n", seed);
	assert_int_equal(catalog_buffer_append(&body, "\202" LATER, sizeof LATER), 0);
	for (int round = 0; round < 2000; round++) {
		size_t i = (size_t)rand_r(&seed) % COUNT(slots), value = (size_t)rand_r(&seed) % 3;

		before.len = 0;
		assert_int_equal(catalog_buffer_append(&before, body.bytes, body.len), 0);
		assert_int_equal(change(&body, slots[i].key, slots[i].tag, slots[i].texts[value]),
				 0);
		assert_int_equal(body.len == before.len &&
					 memcmp(body.bytes, before.bytes, body.len) == 0,
				 value == values[i]);
		values[i] = value;
		assert_memory_equal(body.bytes + 1, LATER, sizeof LATER - 1);
		for (size_t k = 0; k < COUNT(slots); k++)
			assert_field(catalog_buffer_span(&body), slots[k].key, slots[k].tag,
				     slots[k].texts[values[k]]);
	}
	catalog_buffer_close(&body);
	catalog_buffer_close(&before);
}

static bool has_custody(const struct catalog_buffer *body, const struct catalog_key *key)
{
	struct catalog_value *details = NULL;
	bool has;

	assert_int_equal(catalog_details_decode(catalog_buffer_span(body), &details), 0);
	has = catalog_details_has_custody(details, key);
	catalog_value_free(details);
	return has;
}

static void test_custody_counts_only_with_its_host_and_key(void **state)
{
	static const char field[] =
		"\201\247custody\202\253fingerprint\260ab00000000000000\244host\243nbs";
	const struct catalog_key key = {{0xab}}, other = {{0xab, 1}};
	struct catalog_buffer body = {0};

	(void)state;
	assert_false(has_custody(&body, &key));
	assert_int_equal(catalog_buffer_append(&body, field, sizeof field - 1), 0);
	assert_false(has_custody(&body, &key));
	assert_int_equal(change(&body, "host", NULL, "moh"), 0);
	assert_false(has_custody(&body, &key));
	assert_int_equal(change(&body, "host", NULL, "nbs"), 0);
	assert_true(has_custody(&body, &key));
	assert_false(has_custody(&body, &other));
	assert_int_equal(change(&body, "custody", "host", "nbs"), -EINVAL);
	assert_int_equal(change(&body, "custody", NULL, ""), 0);
	assert_false(has_custody(&body, &key));
	catalog_buffer_close(&body);
}

/* A peer's logo is shown only within the limits, and a truncated one is never signed. */
static void test_random_logos(void **state)
{
	static uint8_t png[CATALOG_LOGO_BYTES_MAX + 1] = "\x89PNG\r\n\x1a\n\0\0\0\rIHDR";
	static const size_t lengths[] = {8, 32, 33, CATALOG_LOGO_BYTES_MAX, sizeof png};
	static const unsigned sides[] = {0, 1, 96, 97, 384, 385};
	unsigned seed = 3;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 1000; round++) {
		size_t len = lengths[(size_t)rand_r(&seed) % COUNT(lengths)];
		unsigned width = sides[(size_t)rand_r(&seed) % COUNT(sides)],
			 height = sides[rand_r(&seed) % 4];
		bool is_valid = round % 9 != 0 && len >= 33 && len <= 32768 && width >= 1 &&
				width <= 384 && height >= 1 && height <= 96;
		struct catalog_buffer body = {0};

		png[0] = round % 9 != 0 ? 0x89 : '<';
		png[18] = (uint8_t)(width >> 8);
		png[19] = (uint8_t)width;
		png[23] = (uint8_t)height;
		assert_int_equal(
			catalog_logo_update(SPAN(""), (struct catalog_span){png, len}, &body),
			-EINVAL);
		assert_int_equal(
			catalog_buffer_append(&body, "\203" LATER "\243png", sizeof LATER + 4), 0);
		assert_int_equal(catalog_pack_bin(&body, png, len), 0);
		assert_int_equal(catalog_logo_decode(catalog_buffer_span(&body)).len,
				 is_valid ? len : 0);
		body.len--;
		assert_int_equal(catalog_logo_decode(catalog_buffer_span(&body)).len, 0);
		catalog_buffer_close(&body);
	}
}

TEST_MAIN("details", cmocka_unit_test(test_random_logos),
	  cmocka_unit_test(test_reading_and_writing_accept_the_same_values),
	  cmocka_unit_test(test_malformed_parts_have_no_effect), cmocka_unit_test(test_limits),
	  cmocka_unit_test(test_language_tags_get_their_conventional_case),
	  cmocka_unit_test(test_custody_counts_only_with_its_host_and_key),
	  cmocka_unit_test(test_interval), cmocka_unit_test(test_random_changes))
