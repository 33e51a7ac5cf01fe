#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/publish/question_record.h"

/* The sentence for a conflict or hold in JSON, with ' for "; "" if nothing is asked. */
static const char *ask(const char *json, bool is_row)
{
	static char text[2000];
	struct catalog_value *list = catalog_value_new_list(), *value;
	struct catalog_json_error error;

	(void)snprintf(text, sizeof text, "%s", json);
	for (char *quote = text; (quote = strchr(quote, '\'')) != NULL;)
		*quote = '"';
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)text, strlen(text)},
				  &value, &error),
		0);
	assert_int_equal(is_row ? node_question_record_row(list, "a", NULL, value, NULL)
				: node_question_record_change(list, "a", NULL, value),
			 0);
	(void)snprintf(text, sizeof text, "%s",
		       catalog_value_get_text(catalog_value_first(list), "text"));
	catalog_value_free(value);
	catalog_value_free(list);
	return text;
}

static void test_a_change_has_both_values_in_plain_words(void **state)
{
	static const char *const cases[][2] = {
		{"{'path': '/extra/accessFee', 'reason': 'absent', 'listing': 'GBP 5'}",
		 "The fee was \"GBP 5\", and the input no longer states it."},
		{"{'path': '/title/fr', 'listing': 'Puits', 'source': 'Forages'}",
		 "The title was edited to \"Puits\", and the input now has \"Forages\"."},
		{"{'path': '/keyword/en', 'source': ['a', 'b']}",
		 "The value of \"keyword\" was removed by an edit, and the input now has \"a, "
		 "b\"."},
		{"{'path': '/extra/Size', 'reason': 'loosened', 'listing': true, 'source': 2.5}",
		 "The value of \"Size\" was \"yes\", and the input now has \"2.5\"."},
		{"{'path': '/distribution/0a1b/license', 'reason': 'absent', 'listing': "
		 "'CC-BY-NC-4.0'}",
		 "The licence of a file was \"CC-BY-NC-4.0\", and the input no longer states it."},
		{"{'path': '/distribution/0a1b'}",
		 "The entry of a file was edited, and has since changed in the input."},
		{"{'path': '/policy', 'reason': 'absent', 'listing': "
		 "['https://example.org/rules']}",
		 NULL},
		{"{'reason': 'absent'}", "The input no longer states a restriction."},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (cases[i][1] != NULL)
			assert_string_equal(ask(cases[i][0], false), cases[i][1]);
		else
			assert_non_null(strstr(ask(cases[i][0], false), "and countries was \""));
}

static void test_a_long_value_is_cut_between_characters(void **state)
{
	char json[1000] = "{'path': '/title', 'listing': 'x";
	size_t len = strlen(json);
	const char *text;

	(void)state;
	for (int i = 0; i < 200; i++)
		len += (size_t)snprintf(json + len, sizeof json - len, "%s", i < 199 ? "水" : "'}");
	text = ask(json, false);
	assert_non_null(strstr(text, "水...\""));
	assert_int_equal(catalog_utf8_check(text, strlen(text)), 0);
}

static void test_a_chosen_hold_is_no_question(void **state)
{
	(void)state;
	assert_string_equal(ask("{'reason': 'unticked'}", true), "");
	assert_string_equal(ask("{'reason': 'withdrawn'}", true), "");
	assert_string_equal(ask("{'reason': 'like_erased', 'like': 'b'}", true),
			    "This row looks like the erased listing b.");
	assert_non_null(strstr(ask("{'reason': 'like_erased'}", true), "personal data"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_change_has_both_values_in_plain_words),
		cmocka_unit_test(test_a_long_value_is_cut_between_characters),
		cmocka_unit_test(test_a_chosen_hold_is_no_question),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
