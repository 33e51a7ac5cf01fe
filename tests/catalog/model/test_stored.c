/* Stored bytes become a listing only if they pass the check. */
#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/pack.h"
#include "catalog/model/columns.h"
#include "catalog/model/stored.h"
#include "tests/test.h"

#define TITLE       "\"title\":{\"en\":\"Rice\"}"
#define BYTES(text) ((struct catalog_span){(const uint8_t *)(text), sizeof(text) - 1})

static void encode(const char *json, struct catalog_buffer *ret_bytes)
{
	struct catalog_value *value = NULL;

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &value, NULL),
		0);
	assert_int_equal(catalog_value_encode(value, ret_bytes), 0);
	catalog_value_free(value);
}

/* Both decoders must give this result, and a listing only with 0. */
static void expect(struct catalog_span bytes, enum catalog_listing_keys keys, int result)
{
	struct catalog_buffer room = {0};
	const struct catalog_value *borrowed;
	struct catalog_value *owned;

	assert_int_equal(catalog_stored_decode(bytes, keys, &owned), result);
	assert_int_equal(catalog_stored_read(bytes, keys, NULL, &room, &borrowed), result);
	assert_int_equal(owned != NULL, result == 0);
	assert_true(catalog_value_equal(owned, borrowed));
	catalog_value_free(owned);
	catalog_buffer_close(&room);
}

static void test_only_unknown_keys_depend_on_the_caller(void **state)
{
	static const struct {
		const char *json;
		int known, any;
	} cases[] = {
		{"{" TITLE "}", 0, 0},
		{"{" TITLE ",\"extra\":{\"a\":[[1],null]}}", 0, 0},
		{"{" TITLE ",\"later\":[1]}", -EBADMSG, 0},
		{"{" TITLE ",\"distribution\":[{\"later\":1}]}", -EBADMSG, 0},
		{"{" TITLE ",\"temporalResolution\":{}}", -EBADMSG, 0},
		{"{" TITLE ",\"a-later-key\":1,\"keyword\":[\"rice\"]}", -EBADMSG, -EBADMSG},
		{"{" TITLE ",\"distribution\":[{\"a-later-key\":1,\"byteSize\":\"1\"}]}", -EBADMSG,
		 -EBADMSG},
		{"{" TITLE ",\"spatial\":[{\"bbox\":[1,2,3]}]}", -EBADMSG, -EBADMSG},
		{"{" TITLE ",\"extra\":[]}", -EBADMSG, -EBADMSG},
		{"{" TITLE ",\"later\":[[[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]]]}", -EBADMSG, 0},
		{"{" TITLE ",\"later\":[[[[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]]]]}", -EBADMSG,
		 -EBADMSG},
		{"{\"title\":\"Rice\"}", -EBADMSG, -EBADMSG},
		{"{\"later\":1}", -EBADMSG, -EBADMSG},
		{"[{" TITLE "}]", -EBADMSG, -EBADMSG},
		{"null", -EBADMSG, -EBADMSG},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_buffer bytes = {0};

		print_message("%s\n", cases[i].json);
		encode(cases[i].json, &bytes);
		expect(catalog_buffer_span(&bytes), CATALOG_LISTING_KNOWN_KEYS, cases[i].known);
		expect(catalog_buffer_span(&bytes), CATALOG_LISTING_ANY_KEYS, cases[i].any);
		catalog_buffer_close(&bytes);
	}
	expect((struct catalog_span){NULL, 0}, CATALOG_LISTING_ANY_KEYS, -EBADMSG);
}

/* A listing whose key has a list of count copies of an encoded item. */
static void expect_list(struct catalog_span key, struct catalog_span item, size_t count, int result)
{
	static const char head[] = "\x82\xa5title\x81\xa2"
				   "en\xa4Rice";
	struct catalog_buffer bytes = {0};

	assert_int_equal(catalog_buffer_append(&bytes, head, sizeof head - 1), 0);
	assert_int_equal(catalog_buffer_append(&bytes, key.bytes, key.len), 0);
	assert_int_equal(catalog_pack_array(&bytes, (uint32_t)count), 0);
	for (size_t i = 0; i < count; i++)
		assert_int_equal(catalog_buffer_append(&bytes, item.bytes, item.len), 0);
	expect(catalog_buffer_span(&bytes), CATALOG_LISTING_ANY_KEYS, result);
	catalog_buffer_close(&bytes);
}

static void test_the_limits_apply(void **state)
{
	const struct catalog_span files = BYTES("\xac"
						"distribution");
	const struct catalog_span single =
		BYTES("\xca\x3f\xc0\0\0"); /* takes 9 bytes when encoded */

	(void)state;
	expect_list(files, BYTES("\x80"), CATALOG_LISTING_DISTRIBUTIONS_MAX, 0);
	expect_list(files, BYTES("\x80"), CATALOG_LISTING_DISTRIBUTIONS_MAX + 1, -EBADMSG);
	expect_list(BYTES("\xa1x"), single, CATALOG_LISTING_BYTES_MAX / 9 - 10, 0);
	expect_list(BYTES("\xa1x"), single, CATALOG_LISTING_BYTES_MAX / 9 + 1, -EBADMSG);
}

static void test_a_partial_read_checks_what_it_returns(void **state)
{
	static const struct catalog_value_unread without_keywords[] = {
		{"keyword", NULL}, {"title", NULL}, {NULL, NULL}};
	static const struct catalog_value_unread without_title[] = {{"title", NULL}, {NULL, NULL}};
	struct catalog_buffer bytes = {0}, room = {0};
	const struct catalog_value *listing;

	(void)state;
	encode("{" TITLE ",\"keyword\":[\"rice\"],\"version\":\"2\"}", &bytes);
	assert_int_equal(catalog_stored_read(catalog_buffer_span(&bytes), CATALOG_LISTING_ANY_KEYS,
					     without_keywords, &room, &listing),
			 0);
	assert_int_equal(catalog_value_count(listing), 1);
	assert_int_equal(catalog_stored_read(catalog_buffer_span(&bytes), CATALOG_LISTING_ANY_KEYS,
					     without_title, &room, &listing),
			 -EBADMSG);
	catalog_buffer_close(&bytes);
	catalog_buffer_close(&room);
}

static void test_a_withdrawal_is_a_map_or_nothing(void **state)
{
	struct catalog_value *fields;

	(void)state;
	assert_int_equal(catalog_stored_withdrawal(BYTES("\x81\xa6reason\xa3old"), &fields), 0);
	assert_string_equal(catalog_value_text(catalog_value_get(fields, "reason")), "old");
	catalog_value_free(fields);
	assert_int_equal(catalog_stored_withdrawal(BYTES("\x91\xa3old"), &fields), 0);
	assert_null(fields);
	assert_int_equal(catalog_stored_withdrawal(BYTES("\xc4\x01x"), &fields), 0);
	assert_null(fields);
}

static void test_texts_are_found_in_a_body_that_no_decoder_accepts(void **state)
{
	/* A repeated key, a byte string, a number as a key, a NUL, and text that is not UTF-8. */
	static const char body[] = "\x84\xa1k\xc4\x03one\xa1k\xa5tw\0ok\xce\x29\xb9\x27\0\xff"
				   "\xa1n\x91\xa4\xff\xc3\xa9x";
	static const char *const expected[] = {"k",         "one", "k", "tw ok",
					       "700000000", "-1",  "n", " \xc3\xa9x"};
	struct catalog_value *texts = NULL;

	(void)state;
	assert_int_equal(catalog_stored_texts(BYTES(body), &texts), 0);
	assert_int_equal(catalog_value_count(texts), COUNT(expected));
	for (size_t i = 0; i < COUNT(expected); i++)
		assert_string_equal(catalog_value_text(catalog_value_at(texts, i, NULL)),
				    expected[i]);
	catalog_value_free(texts);
}

#define SCANNED(added, hints)                                                                      \
	"{\"extra\":{\"schema\":{\"fields\":[{\"name\":\"mass\",\"type\":\"string\"}]},"           \
	"\"fedcat:scan\":{\"date\":\"2026-12-27\",\"added\":[\"" added "\"],"                      \
	"\"table\":{\"format\":\"csv\",\"hints\":" hints "}}}}"

static void test_a_scanned_column_of_numbers_and_markers_is_numeric(void **state)
{
	static const char *const cases[][2] = {
		{SCANNED("schema", "[\"integer\"]"), "integer"},
		{SCANNED("schema", "[\"number\"]"), "number"},
		{SCANNED("schema", "[\"fragile\"]"), "string"},
		{SCANNED("schema", "[7]"), "string"},
		{SCANNED("schema", "[]"), "string"},
		{SCANNED("schema", "{\"a\":1}"), "string"},
		{SCANNED("checksum", "[\"integer\"]"), "string"}, /* the publisher's own type */
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_span json = {(const uint8_t *)cases[i][0], strlen(cases[i][0])};
		struct catalog_columns_table table;
		struct catalog_value *file = NULL;

		assert_int_equal(catalog_json_read(json, &file, NULL), 0);
		assert_true(catalog_columns_of_file(file, &table));
		assert_string_equal(catalog_columns_at(&table, 0).type, cases[i][1]);
		catalog_value_free(file);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_only_unknown_keys_depend_on_the_caller),
		cmocka_unit_test(test_the_limits_apply),
		cmocka_unit_test(test_a_partial_read_checks_what_it_returns),
		cmocka_unit_test(test_a_withdrawal_is_a_map_or_nothing),
		cmocka_unit_test(test_texts_are_found_in_a_body_that_no_decoder_accepts),
		cmocka_unit_test(test_a_scanned_column_of_numbers_and_markers_is_numeric),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
