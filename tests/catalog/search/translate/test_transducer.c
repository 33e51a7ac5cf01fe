/* The word pairs of Apertium transducers. */
#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "catalog/search/translate/transducer.h"

#define SEED  43u
#define WORDS 200

static int collect(void *arg, const char *word, const char *translation, unsigned rank)
{
	(void)rank;
	return catalog_buffer_print(arg, "[%s=%s]", word, translation);
}

static void expect(const char *text, int code, const char *pairs)
{
	struct catalog_span span = {(const uint8_t *)text, strlen(text)};
	struct catalog_buffer got = {0};

	assert_int_equal(catalog_words_transducer_read(span, collect, &got), code);
	assert_int_equal(catalog_buffer_append(&got, "", 1), 0);
	assert_string_equal((const char *)got.bytes, pairs);
	catalog_buffer_close(&got);
}

static void drops_tags_patterns_and_cycles(void **state)
{
	(void)state;
	expect("0\t1\té\te\t0.0\t\n1\t2\t \tε\t0.0\t\n2\t3\tb\t@0@\n3\t4\t<n>\t<n>\n4\t0.0\n"
	       "--\n0\t1\t7\t7\n0\t1\tx\ty\n1\t1\tx\ty\n1",
	       0, "[é b=e][x=y]");
}

static void refuses_other_text(void **state)
{
	(void)state;
	expect("word\ttranslation\n", -EBADMSG, "");
	expect("0\t99999999999999999999\ta\tb\n", -EBADMSG, "");
	expect("0\t1\t\xff\tb\n1\n", -EBADMSG, "");
}

static void drops_character_classes(void **state)
{
	struct catalog_buffer text = {0};

	(void)state;
	for (int letter = 'A'; letter <= 'Z'; letter++)
		assert_int_equal(catalog_buffer_print(&text, "0\t1\t%c\tx\n", letter), 0);
	assert_int_equal(catalog_buffer_print(&text, "0\t2\tA\tB\n0\t2\tV\tV\n1\n2\n"), 0);
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	expect((const char *)text.bytes, 0, "[A=B]");
	catalog_buffer_close(&text);
}

static void ends_an_exponential_walk(void **state)
{
	struct catalog_buffer text = {0};

	(void)state;
	for (int i = 0; i < 2 * 60; i++)
		assert_int_equal(catalog_buffer_print(&text, "%d\t%d\ta\tb\n", i / 2, i / 2 + 1),
				 0);
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	expect((const char *)text.bytes, -E2BIG, "");
	catalog_buffer_close(&text);
}

static void returns_random_words(void **state)
{
	struct catalog_buffer text = {0}, pairs = {0};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int i = 0; i < WORDS; i++) {
		char word[CATALOG_WORDS_TABLE_TEXT_BYTES] = "", other[sizeof word] = "";
		int len = 1 + rand_r(&seed) % (int)(sizeof word - 1);

		for (int k = 0; k < len; k++) {
			word[k] = (char)('a' + rand_r(&seed) % 26);
			other[k] = (char)('A' + rand_r(&seed) % 26);
			assert_int_equal(catalog_buffer_print(&text, "%d\t%d\t%c\t%c\n", k, k + 1,
							      word[k], other[k]),
					 0);
		}
		assert_int_equal(catalog_buffer_print(&text, "%d\n--\n", len), 0);
		assert_int_equal(collect(&pairs, word, other, 1), 0);
	}
	assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
	assert_int_equal(catalog_buffer_append(&pairs, "", 1), 0);
	expect((const char *)text.bytes, 0, (const char *)pairs.bytes);
	catalog_buffer_close(&text);
	catalog_buffer_close(&pairs);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(drops_tags_patterns_and_cycles),
		cmocka_unit_test(refuses_other_text),
		cmocka_unit_test(drops_character_classes),
		cmocka_unit_test(ends_an_exponential_walk),
		cmocka_unit_test(returns_random_words),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
