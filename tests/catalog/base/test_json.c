#include "catalog/base/json.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "tests/test.h"

static struct catalog_value *read_text(const char *text)
{
	struct catalog_span span = {(const uint8_t *)text, strlen(text)};
	struct catalog_value *value = NULL;

	assert_int_equal(catalog_json_read(span, &value, NULL), 0);
	return value;
}

/* What text becomes when read and written again. */
static void assert_rewritten(const char *text, const char *expected)
{
	struct catalog_value *value = read_text(text);
	struct catalog_buffer buffer = {0};

	assert_int_equal(catalog_json_write(value, CATALOG_JSON_COMPACT, &buffer), 0);
	assert_int_equal(catalog_buffer_append(&buffer, "", 1), 0);
	assert_string_equal((const char *)buffer.bytes, expected);
	catalog_buffer_close(&buffer);
	catalog_value_free(value);
}

static void assert_refused(const char *text, size_t line, size_t column)
{
	struct catalog_span span = {(const uint8_t *)text, strlen(text)};
	struct catalog_json_error error = {0};
	struct catalog_value *value = NULL;

	assert_int_equal(catalog_json_read(span, &value, &error), -EBADMSG);
	assert_null(value);
	assert_int_equal(error.line, line);
	assert_int_equal(error.column, column);
	assert_true(strlen(error.text) > 0);
}

static void test_every_type_reads_and_writes(void **state)
{
	(void)state;
	assert_rewritten(" { \"b\" : [ 1 , -2.5 , true , false , null ] , \"a\" : \"x\" } ",
			 "{\"a\":\"x\",\"b\":[1,-2.5,true,false,null]}");
	assert_rewritten("[]", "[]");
	assert_rewritten("{}", "{}");
	assert_rewritten("\"\"", "\"\"");
}

static void test_invalid_utf8_is_replaced(void **state)
{
	struct catalog_value *value = catalog_value_new_string("\xbe\"é\xe2\x82");
	struct catalog_buffer buffer = {0};

	(void)state;
	assert_int_equal(catalog_json_write(value, CATALOG_JSON_COMPACT, &buffer), 0);
	assert_int_equal(catalog_buffer_append(&buffer, "", 1), 0);
	assert_string_equal((const char *)buffer.bytes, "\"\ufffd\\\"é\ufffd\ufffd\"");
	catalog_buffer_close(&buffer);
	catalog_value_free(value);
}

static void test_indented_text_is_for_people(void **state)
{
	struct catalog_value *value = read_text("{\"a\":[1,{}],\"b\":{\"c\":null}}");
	struct catalog_buffer buffer = {0};

	(void)state;
	assert_int_equal(catalog_json_write(value, CATALOG_JSON_INDENTED, &buffer), 0);
	assert_int_equal(catalog_buffer_append(&buffer, "", 1), 0);
	assert_string_equal((const char *)buffer.bytes, "{\n"
							"  \"a\": [\n"
							"    1,\n"
							"    {}\n"
							"  ],\n"
							"  \"b\": {\n"
							"    \"c\": null\n"
							"  }\n"
							"}");
	catalog_buffer_close(&buffer);
	catalog_value_free(value);
}

static void test_control_characters_are_escaped_and_others_are_not(void **state)
{
	(void)state;
	assert_rewritten("\"\\u0001\\n\\t\\\"\\\\\\/ \\u00e9 \\ud83c\\udf3e 稻\"",
			 "\"\\u0001\\n\\t\\\"\\\\/ é 🌾 稻\"");
}

static void test_each_character_is_read_again_wherever_it_stands(void **state)
{
	char text[21];

	(void)state;
	for (size_t len = 1; len < sizeof text; len++)
		for (size_t place = 0; place < len; place++)
			for (int c = 1; c < 128; c++) {
				struct catalog_buffer buffer = {0};
				struct catalog_value *value, *again = NULL;

				memset(text, 'x', len);
				text[place] = (char)c;
				value = catalog_value_new_string_n(text, len);
				assert_int_equal(
					catalog_json_write(value, CATALOG_JSON_COMPACT, &buffer),
					0);
				assert_int_equal(catalog_json_read(catalog_buffer_span(&buffer),
								   &again, NULL),
						 0);
				assert_true(catalog_value_equal(value, again));
				catalog_buffer_close(&buffer);
				catalog_value_free(value);
				catalog_value_free(again);
			}
}

static void test_an_integral_double_stays_a_double(void **state)
{
	(void)state;
	assert_rewritten("1.0", "1.0");
	assert_rewritten("1e3", "1000.0");
	assert_rewritten("0.1", "0.1");
	assert_rewritten("1e300", "1e+300");
	assert_rewritten("-0.0", "-0.0");
	assert_rewritten("0.30000000000000004", "0.30000000000000004");
}

static void test_integers_use_all_64_bits(void **state)
{
	(void)state;
	assert_rewritten("9223372036854775807", "9223372036854775807");
	assert_rewritten("-9223372036854775808", "-9223372036854775808");
}

static void expect_written(struct catalog_value *value, const char *text)
{
	struct catalog_buffer written = {0};

	assert_int_equal(catalog_json_write(value, CATALOG_JSON_COMPACT, &written), 0);
	assert_int_equal(catalog_buffer_append(&written, "", 1), 0);
	assert_string_equal((const char *)written.bytes, text);
	catalog_buffer_close(&written);
	catalog_value_free(value);
}

static void test_numbers_are_written_as_the_c_library_does(void **state)
{
	(void)state;
	expect_written(catalog_value_new_int(INT64_MIN), "-9223372036854775808");
	expect_written(catalog_value_new_int(INT64_MAX), "9223372036854775807");
	expect_written(catalog_value_new_int(0), "0");
	for (int64_t parts = 1; parts < INT64_C(1) << 48; parts += parts / 100 + 1) {
		double d = (double)parts / 8192;
		char text[40];
		int digits = 15, len;

		do
			len = snprintf(text, sizeof text, "%.*g", digits++, d);
		while (strtod(text, NULL) != d);
		if (strpbrk(text, ".e") == NULL)
			memcpy(text + len, ".0", 3);
		expect_written(catalog_value_new_double(d), text);
	}
}

static void test_an_integer_beyond_64_bits_becomes_a_double(void **state)
{
	(void)state;
	assert_rewritten("[9223372036854775808,1]", "[9.223372036854776e+18,1]");
	assert_rewritten("{\"a\":-9223372036854775809}", "{\"a\":-9.223372036854776e+18}");
	assert_rewritten("[123456789012345678901234567890]", "[1.2345678901234568e+29]");
}

static void test_digits_in_text_are_left_alone(void **state)
{
	(void)state;
	assert_rewritten("\"\\\"99999999999999999999\"", "\"\\\"99999999999999999999\"");
}

static void test_the_last_of_equal_keys_wins(void **state)
{
	(void)state;
	assert_rewritten("{\"a\":1,\"b\":2,\"a\":3}", "{\"a\":3,\"b\":2}");
}

/* In any order, and enough of them that each is not looked for among all. */
static void test_members_are_put_in_order(void **state)
{
	struct catalog_buffer text = {0};
	struct catalog_value *value;

	(void)state;
	for (int i = 0; i < 2000; i++)
		assert_int_equal(catalog_buffer_print(&text, "%s\"%d\":%d", i == 0 ? "{" : ",",
						      i * 7 % 1000, i),
				 0);
	assert_int_equal(catalog_buffer_append(&text, "}", 1), 0);
	assert_int_equal(catalog_json_read(catalog_buffer_span(&text), &value, NULL), 0);
	assert_int_equal(catalog_value_count(value), 1000);
	assert_int_equal(catalog_value_int(catalog_value_get(value, "7")), 1001);
	assert_int_equal(catalog_value_int(catalog_value_get(value, "993")), 1999);
	assert_int_equal(catalog_value_set(value, "8", catalog_value_new_null()), 0);
	assert_int_equal(catalog_value_count(value), 1000);
	catalog_value_free(value);
	catalog_buffer_close(&text);
}

static struct catalog_value *make_value(unsigned *seed, int levels)
{
	static const char *const texts[] = {"",         "a",    "\"\\/\b",
					    "\n\t\x1f", "é稻🌾", "a longer text"};
	unsigned kind = (unsigned)rand_r(seed) % (levels > 0 ? 7 : 5);
	struct catalog_value *value;
	int64_t number = (int64_t)((uint64_t)rand_r(seed) << 33 | (uint64_t)rand_r(seed));

	if (kind < 5)
		return kind == 0   ? catalog_value_new_null()
		       : kind == 1 ? catalog_value_new_bool(number % 2 == 0)
		       : kind == 2 ? catalog_value_new_int(number >> rand_r(seed) % 60)
		       : kind == 3 ? catalog_value_new_double((double)number / rand_r(seed))
				   : catalog_value_new_string(texts[(uint64_t)number % 6]);
	value = kind == 5 ? catalog_value_new_list() : catalog_value_new_map();
	for (int left = rand_r(seed) % 6; left > 0; left--) {
		struct catalog_value *child = make_value(seed, levels - 1);
		const char *name = texts[(unsigned)rand_r(seed) % 6];

		assert_int_equal(kind == 5 ? catalog_value_append(value, child)
					   : catalog_value_set(value, name, child),
				 0);
	}
	return value;
}

static void test_whatever_is_written_is_read_again(void **state)
{
	unsigned seed = (unsigned)time(NULL);

	(void)state;
	print_message("seed %u\n", seed);
	for (int run = 0; run < 2000; run++) {
		struct catalog_value *value = make_value(&seed, 5), *again = NULL;
		struct catalog_buffer text = {0};

		assert_int_equal(catalog_json_write(value,
						    run % 2 == 0 ? CATALOG_JSON_COMPACT
								 : CATALOG_JSON_INDENTED,
						    &text),
				 0);
		assert_int_equal(catalog_json_read(catalog_buffer_span(&text), &again, NULL), 0);
		assert_true(catalog_value_equal(value, again));
		catalog_buffer_close(&text);
		catalog_value_free(again);
		catalog_value_free(value);
	}
}

static void test_an_error_names_its_place(void **state)
{
	(void)state;
	assert_refused("[\"é稻 \xff\"]", 1, 6);
	assert_refused("[1,\n2", 2, 1);
	assert_refused("{\"a\": 1,\n \"b\" 2}", 2, 6);
	assert_refused("", 1, 1);
	assert_refused("{\"a\":", 1, 5);
}

static void test_what_is_no_json_is_refused(void **state)
{
	static const char *const texts[] = {"1 2",
					    "[1,]",
					    "{a:1}",
					    "'a'",
					    "\"\xff\"",
					    "01",
					    "1e999",
					    "tru",
					    "\"a",
					    "]",
					    "\"\n\"",
					    "- 1",
					    "[1}",
					    "1.",
					    "1e",
					    "{\"a\"}",
					    "[1 2]",
					    "nul",
					    "\"\\x\"",
					    "\"\\u12g4\"",
					    "\"\\ud83c\"",
					    "\"\\udf3e\\ud83c\"",
					    "\"\\ud83c\\n\"",
					    "-",
					    "{\"a\":1,}"};
	size_t i;

	(void)state;
	for (i = 0; i < sizeof texts / sizeof *texts; i++) {
		struct catalog_span span = {(const uint8_t *)texts[i], strlen(texts[i])};
		struct catalog_value *value = NULL;

		assert_int_equal(catalog_json_read(span, &value, NULL), -EBADMSG);
	}
}

static void test_a_nul_in_text_is_refused_with_a_reason(void **state)
{
	static const char text[] = "\"a\\u0000b\"";
	struct catalog_span span = {(const uint8_t *)text, strlen(text)};
	struct catalog_json_error error = {0};
	struct catalog_value *value = NULL;

	(void)state;
	assert_int_equal(catalog_json_read(span, &value, &error), -EBADMSG);
	assert_non_null(strstr(error.text, "\\u0000"));
}

static void test_nesting_has_a_limit(void **state)
{
	char text[2 * CATALOG_VALUE_DEPTH_MAX + 3] = "";
	struct catalog_value *value = NULL;
	struct catalog_span span = {(const uint8_t *)text, 2 * CATALOG_VALUE_DEPTH_MAX};

	(void)state;
	memset(text, '[', CATALOG_VALUE_DEPTH_MAX + 1);
	memset(text + CATALOG_VALUE_DEPTH_MAX, ']', CATALOG_VALUE_DEPTH_MAX);
	assert_int_equal(catalog_json_read(span, &value, NULL), 0);
	catalog_value_free(value);

	memset(text, '[', CATALOG_VALUE_DEPTH_MAX + 1);
	memset(text + CATALOG_VALUE_DEPTH_MAX + 1, ']', CATALOG_VALUE_DEPTH_MAX + 1);
	span.len += 2;
	assert_int_equal(catalog_json_read(span, &value, NULL), -E2BIG);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_every_type_reads_and_writes),
		cmocka_unit_test(test_invalid_utf8_is_replaced),
		cmocka_unit_test(test_indented_text_is_for_people),
		cmocka_unit_test(test_control_characters_are_escaped_and_others_are_not),
		cmocka_unit_test(test_each_character_is_read_again_wherever_it_stands),
		cmocka_unit_test(test_an_integral_double_stays_a_double),
		cmocka_unit_test(test_integers_use_all_64_bits),
		cmocka_unit_test(test_numbers_are_written_as_the_c_library_does),
		cmocka_unit_test(test_an_integer_beyond_64_bits_becomes_a_double),
		cmocka_unit_test(test_digits_in_text_are_left_alone),
		cmocka_unit_test(test_the_last_of_equal_keys_wins),
		cmocka_unit_test(test_members_are_put_in_order),
		cmocka_unit_test(test_whatever_is_written_is_read_again),
		cmocka_unit_test(test_an_error_names_its_place),
		cmocka_unit_test(test_what_is_no_json_is_refused),
		cmocka_unit_test(test_a_nul_in_text_is_refused_with_a_reason),
		cmocka_unit_test(test_nesting_has_a_limit),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
