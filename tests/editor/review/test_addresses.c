/* Contact details, identity numbers and IBANs, and the numbers that only resemble them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "tests/test.h"
#include "tools/editor/review/addresses.h"
#include "tools/editor/review/identities.h"

#define SEED 39u

static int append(void *context, const struct editor_address *address)
{
	assert_int_equal(catalog_utf8_check(address->text, strlen(address->text)), 0);
	return catalog_buffer_print(context, "%s|", address->text);
}

static void test_texts(void **state)
{
	static const char *const cases[][2] = {
		{"Write to Jane.Doe@Example.org.", "jane.doe@example.org|"},
		{"[us](mailto:a@example.org?cc=b%40example.org)", "a@example.org|b@example.org|"},
		{"'josé@example.org', ann [at] example.org", "josé@example.org|ann@example.org|"},
		{"請洽data@example.org或電話：03-9251000分機12", "data@example.org|03-9251000|"},
		{"logo@2x.png, https://example.org/@ann, lib@1.2.3, a@b", ""},
		{"+254 20 123456 or (202) 555-0123 x12", "+254 20 123456|(202) 555-0123|"},
		{"1-800-555-0100, 01 23 45 67 89.", "1-800-555-0100|01 23 45 67 89|"},
		{"<a href=\"tel:5550123\">, Fax: 55 50 124", "5550123|55 50 124|"},
		{"0231 987654 / 0231 987655", "0231 987654|0231 987655|"},
		{"هاتف: ٠١٢٣٤٥٦٧٨", "012345678|"},
		{"01.02.2020 - 03.04.2021, 2020-01-02T03:04:05+01:00, 01/2020-12/2021, 08/2017) "
		 "665",
		 ""},
		{"POINT(+12.3456789 -0.12345678), 0.123456789, 010.020.030.040", ""},
		{"ISBN 0-306-40615-2, 0000-0002-1825-0097, doi:10.1000/0123-456789", ""},
		{"https://example.org/\u00a0+254 20 1234567", "+254 20 1234567|"},
		{"https://example.org/0231-987654 01234567-0123-4123-8123-0123456789ab", ""},
		{"1 234 567 890 people, hotel 123456, pH (30-100 cm), call 2020-2021", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_buffer out = {0};

		assert_int_equal(editor_addresses_find_text(cases[i][0], append, &out), 0);
		assert_int_equal(catalog_buffer_append(&out, "", 1), 0);
		assert_string_equal((char *)out.bytes, cases[i][1]);
		catalog_buffer_close(&out);
	}
}

static int append_key(void *context, const struct editor_address *address)
{
	return catalog_buffer_print(context, "%s:%s|", address->field, address->key);
}

static void test_fields(void **state)
{
	static const char json[] =
		"{\"contact\":[{\"phone\":\"55 501\"}],\"extra\":{\"a@example.org\":1,"
		"\"hasTelephone\":{\"@id\":\"55502\"},\"id\":\"55503\",\"mobile\":55504,"
		"\"more\":[{\"key\":\"Fax number\",\"value\":\"55505\"}]},"
		"\"original\":{\"/contact/0/phone\":\"55506\",\"/x\":\"b@example.org\"}}";
	struct catalog_value *listing = NULL;
	struct catalog_buffer out = {0};

	(void)state;
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &listing, NULL),
		0);
	assert_int_equal(editor_addresses_find(listing, append_key, &out), 0);
	assert_int_equal(catalog_buffer_append(&out, "", 1), 0);
	assert_string_equal((char *)out.bytes,
			    "contact:55501|extra:a@example.org|extra:55502|extra:55504|extra:55505|"
			    "original:55506|original:b@example.org|");
	catalog_buffer_close(&out);
	catalog_value_free(listing);
}

static void test_found_in_any_surroundings(void **state)
{
	static const char *const pieces[] = {"0", "12", "345", "+",   "(",    ")", "-",  ".",  " ",
					     "@", "ab", "é",   "://", "tel:", "%", "水", "\n", "/"};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", SEED);
	for (unsigned i = 0; i < 3000; i++) {
		struct catalog_buffer text = {0}, out = {0};
		int r = 0;

		for (int n = 0; n < 60; n++)
			r |= catalog_buffer_print(&text, "%s",
						  n == 30 ? ", ann@example.org, +44 20 7946 0000, "
							  : pieces[rand_r(&seed) % 18]);
		r |= catalog_buffer_append(&text, "", 1);
		r |= editor_addresses_find_text((char *)text.bytes, append, &out);
		assert_int_equal(r | catalog_buffer_append(&out, "", 1), 0);
		assert_non_null(strstr((char *)out.bytes, "ann@example.org|"));
		assert_non_null(strstr((char *)out.bytes, "+44 20 7946 0000|"));
		catalog_buffer_close(&text);
		catalog_buffer_close(&out);
	}
}

static uint32_t count_identities(const char *text, enum editor_identities_kind kind)
{
	struct editor_identities column = {0};

	editor_identities_search(&column, text);
	return editor_identities_count(&column, kind);
}

static void test_identities(void **state)
{
	static const struct {
		const char *text;
		uint32_t chinese, ibans;
	} cases[] = {
		{"11010519491231002X", 1, 0},
		{"身份证：11010519491231002x。", 1, 0},
		{"110105194912310021", 0, 0},
		{"A11010519491231002X 110105********002X", 0, 0},
		{"DE89370400440532013000", 0, 1},
		{"IBAN: GB82 WEST 1234 5698 7654 32, no9386011117947", 0, 2},
		{"BE68 5390 0754 7034 paid in May", 0, 1},
		{"BE68\u00a05390\u00a00754\u00a07034", 0, 1},
		{"DE89370400440532013001 DE89 DE89 3704 ", 0, 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (count_identities(cases[i].text, EDITOR_IDENTITIES_CHINESE) !=
			    cases[i].chinese ||
		    count_identities(cases[i].text, EDITOR_IDENTITIES_IBAN) != cases[i].ibans)
			fail_msg("%s", cases[i].text);
}

static void test_codes_that_pass_by_chance_are_not_reported(void **state)
{
	struct editor_identities column = {0};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int i = 0; i < 1000; i++) {
		int serial = rand_r(&seed) % 10000;
		char text[64];

		snprintf(text, sizeof text, "11010520240305%04d SO20240305000%04d", serial, serial);
		editor_identities_search(&column, text);
	}
	for (enum editor_identities_kind kind = 0; kind < EDITOR_IDENTITIES_KINDS; kind++) {
		assert_true(column.valid[kind] > 0);
		assert_int_equal(editor_identities_count(&column, kind), 0);
	}
}

TEST_MAIN("editor addresses", cmocka_unit_test(test_texts), cmocka_unit_test(test_fields),
	  cmocka_unit_test(test_identities),
	  cmocka_unit_test(test_codes_that_pass_by_chance_are_not_reported),
	  cmocka_unit_test(test_found_in_any_surroundings))
