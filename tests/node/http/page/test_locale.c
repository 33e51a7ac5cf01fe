/* Numbers, dates and names as readers of each language write them. */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/page/locale.h"
#include "node/http/page/pool.h"
#include "node/http/page/words.h"

#define NOW INT64_C(1798000000) /* 2026-12-23 */

static struct catalog_buffer written;

static const char *finish(int r)
{
	assert_int_equal(r, 0);
	assert_int_equal(catalog_buffer_append(&written, "", 1), 0);
	return (const char *)written.bytes;
}

static void test_a_date_says_what_there_is_of_it(void **state)
{
	static const char *const cases[][3] = {
		{"en", "2026", "2026"},
		{"en", "2026-03", "March 2026"},
		{"en", "2026-03-09T23:59:00Z", "9 March 2026"},
		{"en-US", "2026-03-09", "March 9, 2026"},
		{"fr", "2026-03-09", "9 mars 2026"},
		{"zh", "2026-03-09", "2026\345\271\2643\346\234\2109\346\227\245"},
		{"en", "1066-10-14", "14 October 1066"},
		{"ar-SA-u-nu-latn", "2026-03-09", "9 \331\205\330\247\330\261\330\263 2026"},
		{"en", "some day", "some day"},
		{"en", "", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct node_locale locale;

		written.len = 0;
		node_locale_init(&locale, cases[i][0]);
		assert_string_equal(finish(node_locale_date(&locale, cases[i][1], false, &written)),
				    cases[i][2]);
		node_locale_close(&locale);
	}
	catalog_buffer_close(&written);
}

static void test_how_long_ago(void **state)
{
	static const char *const cases[][2] = {
		{"2026-12-22", "yesterday"},     {"2026-12-13", "10 days ago"},
		{"2025-10-20", "14 months ago"}, {"1999", "27 years ago"},
		{"2026-12-30", "in 7 days"},     {"2026", "this year"},
		{"2025", "last year"},           {"2026-12", "this month"},
		{"2026-11", "last month"},       {"2020-03", "6 years ago"},
	};
	struct node_locale locale;

	(void)state;
	node_locale_init(&locale, "en");
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		written.len = 0;
		assert_string_equal(finish(node_locale_ago(&locale, cases[i][0], NOW, &written)),
				    cases[i][1]);
	}
	node_locale_close(&locale);
	catalog_buffer_close(&written);
}

static void test_a_recent_age_has_hours_and_minutes(void **state)
{
	static const struct {
		int64_t age_s;
		const char *text;
	} cases[] = {{-30, "1 second ago"}, {59, "59 seconds ago"},   {60, "1 minute ago"},
		     {3600, "1 hour ago"},  {172799, "47 hours ago"}, {172800, "2 days ago"}};
	struct node_locale locale;

	(void)state;
	node_locale_init(&locale, "en");
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		written.len = 0;
		assert_string_equal(finish(node_locale_age(&locale, cases[i].age_s, &written)),
				    cases[i].text);
	}
	node_locale_close(&locale);
	catalog_buffer_close(&written);
}

static void test_numbers_sizes_and_names(void **state)
{
	char name[NODE_LOCALE_NAME_BYTES];
	struct node_locale locale;

	(void)state;
	node_locale_init(&locale, "es");
	assert_string_equal(finish(node_locale_number(&locale, 1234567, &written)), "1.234.567");
	written.len = 0;
	assert_string_equal(finish(node_locale_bytes(&locale, 91220443, &written)), "91,2 MB");
	assert_true(node_locale_country(&locale, "de", name));
	assert_string_equal(name, "Alemania");
	assert_false(node_locale_country(&locale, "<b", name));
	assert_true(node_locale_language(&locale, "sw", name));
	assert_string_equal(name, "suajili");
	assert_true(node_locale_region(&locale, "eastern africa", name));
	assert_string_equal(name, "\303\201frica oriental");
	assert_false(node_locale_is_rtl(&locale));
	node_locale_close(&locale);
	node_locale_init(&locale, "ar-EG");
	assert_true(node_locale_is_rtl(&locale));
	node_locale_close(&locale);
	catalog_buffer_close(&written);
}

static void test_each_language_has_its_forms_for_numbers(void **state)
{
	char tag[NODE_WORDS_TAG_BYTES];
	const struct node_words *russian = node_words_choose("ru", NULL, tag),
				*arabic = node_words_choose(NULL, "de, ar-EG;q=0.3", tag);

	(void)state;
	assert_string_equal(arabic->tag, "ar");
	assert_string_equal(tag, "ar-EG");
	assert_string_not_equal(node_words_plural(russian, "{count} dataset", "", 1),
				node_words_plural(russian, "{count} dataset", "", 5));
	assert_string_equal(node_words_plural(russian, "{count} dataset", "", 2),
			    node_words_plural(russian, "{count} dataset", "", 33));
	assert_string_not_equal(node_words_plural(arabic, "{count} dataset", "", 2),
				node_words_plural(arabic, "{count} dataset", "", 3));
	assert_string_equal(node_words_plural(&node_words_english, "one", "many", 0), "many");
	assert_string_equal(node_words_text(arabic, "nobody says this"), "nobody says this");
	assert_string_not_equal(node_words_text(russian, "Page not found"), "Page not found");
}

static void test_chinese_has_two_scripts(void **state)
{
	static const struct {
		const char *asked, *tag;
	} cases[] = {{"zh", "zh"},
		     {"zh-CN", "zh"},
		     {"zh-TW", "zh-Hant"},
		     {"zh-hk", "zh-Hant"},
		     {"zh-Hans-HK", "zh"},
		     {"zh-Hant", "zh-Hant"},
		     {"zh-MO,en", "zh-Hant"},
		     {"pt-TW", "pt"},
		     {"zh-TWN", "zh"}};
	char tag[NODE_WORDS_TAG_BYTES];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_string_equal(node_words_choose(NULL, cases[i].asked, tag)->tag,
				    cases[i].tag);
	assert_string_equal(node_words_choose("zh-Hant", "fr", tag)->tag, "zh-Hant");
}

static unsigned lookups;

static bool find_echo(const struct node_locale *locale, const char *key,
		      char ret_name[NODE_LOCALE_NAME_BYTES])
{
	lookups++;
	(void)snprintf(ret_name, NODE_LOCALE_NAME_BYTES, "%s %s", locale->tag, key);
	return key[0] != '1';
}

/* Look up a key as a request in the language tag does. */
static void expect_echo(struct node_pool *pool, const char *tag, const char *key)
{
	char name[NODE_LOCALE_NAME_BYTES], expected[NODE_LOCALE_NAME_BYTES];
	struct node_locale locale;

	(void)snprintf(expected, sizeof expected, "%s %s", tag, key);
	node_pool_take(pool, tag, &locale);
	assert_int_equal(node_locale_name(&locale, find_echo, key, name), key[0] != '1');
	if (key[0] != '1')
		assert_string_equal(name, expected);
	node_pool_return(pool, &locale);
}

static void test_a_pool_reuses_only_the_same_locale(void **state)
{
	struct node_pool *pool = NULL;
	char text[16];

	(void)state;
	assert_int_equal(node_pool_new(&pool), 0);
	for (int i = 0; i < 3; i++) {
		expect_echo(pool, "fr", "a");
		expect_echo(pool, "fr-CH", "a");
	}
	assert_int_equal(lookups, 2);
	for (int i = 0; i < 4000; i++) { /* more keys than the cache has slots */
		(void)snprintf(text, sizeof text, "%d", i % 2000);
		expect_echo(pool, "fr", text);
	}
	for (int i = 0; i < NODE_POOL_IDLE_MAX; i++) {
		(void)snprintf(text, sizeof text, "es-%03d", i);
		expect_echo(pool, text, "a");
	}
	lookups = 0;
	expect_echo(pool, "es-000", "a");
	assert_int_equal(lookups, 0);
	expect_echo(pool, "fr-CH", "a"); /* it was closed */
	assert_int_equal(lookups, 1);
	node_pool_free(pool);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_recent_age_has_hours_and_minutes),
		cmocka_unit_test(test_a_date_says_what_there_is_of_it),
		cmocka_unit_test(test_how_long_ago),
		cmocka_unit_test(test_numbers_sizes_and_names),
		cmocka_unit_test(test_each_language_has_its_forms_for_numbers),
		cmocka_unit_test(test_chinese_has_two_scripts),
		cmocka_unit_test(test_a_pool_reuses_only_the_same_locale),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
