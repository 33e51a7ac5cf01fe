/* The language with which a page marks a text. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "node/http/page/language.h"

static void test_a_tag_comes_before_detection_and_context(void **state)
{
	static const char *const cases[][4] = {
		{"Die Einnahmen und die Ausgaben", "lb", "fr", "lb"},
		{"Die Einnahmen und die Ausgaben", "und", "fr", "de"},
		{"Haushaltsplan", NULL, "de", "de"},
		{"Haushaltsplan", "", NULL, ""},
		{"", NULL, "de", ""},
		{"人口统计", "und", "en", "zh"},
		{"人口統計", "und", "en", "zh-Hant"},
		{"台中市各里人口數", NULL, "zh", "zh-Hant"},
		{"乾隆年间著名景点", NULL, NULL, "zh"},
		{"著名人物", NULL, NULL, "zh"},
		{"人口", NULL, "zh-Hant", "zh-Hant"},
		{"人口統計", "zh", NULL, "zh"},
		{"人口統計", "und", "ja", "ja"},
		{"人口統計", "und", "zh-TW", "zh-TW"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		assert_string_equal(node_language_of_text(cases[i][0], cases[i][1], cases[i][2]),
				    cases[i][3]);
}

static void test_a_short_title_follows_its_member_unless_that_is_ambiguous(void **state)
{
	/* The member, the detected language and the result. */
	static const char *const cases[][3] = {{"a", "", "de"},   {"a", "de", "de"}, {"b", "", ""},
					       {"b", "fr", "fr"}, {"b", "es", "es"}, {"c", "", ""}};
	struct catalog_value *hits = catalog_value_new_list();

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *hit = catalog_map_new();

		catalog_map_text(&hit, "title", "Budget");
		catalog_map_text(&hit, "member", cases[i][0]);
		catalog_map_text(&hit, "detected_lang", cases[i][1]);
		assert_int_equal(catalog_value_append(hits, hit), 0);
	}
	for (size_t i = 0; i < COUNT(cases); i++)
		assert_string_equal(node_language_of_hit(catalog_value_at(hits, i, NULL), hits),
				    cases[i][2]);
	catalog_value_free(hits);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_tag_comes_before_detection_and_context),
		cmocka_unit_test(test_a_short_title_follows_its_member_unless_that_is_ambiguous),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
