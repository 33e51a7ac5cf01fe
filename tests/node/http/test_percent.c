/* Links as pages display them. */
#include "tests/test.h"

#include "catalog/base/buffer.h"
#include "catalog/base/count.h"
#include "node/http/percent.h"

static void test_only_visible_letters_in_paths_are_decoded(void **state)
{
	static const char *const cases[][2] = {
		{"See https://a.example/%E6%B0%B4%20caf%c3%a9%2F %C3%A9",
		 "See https://a.example/水%20café%2F %C3%A9"},
		{"https://%D0%B0.example/", NULL},
		{"https://a.example/%E2%80%AE%C2%A0%E3%85%A4%EF%BC%8F", NULL},
		{"https://a.example/%E6%B0%FF%E6%", NULL},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_buffer shown = {0};

		assert_int_equal(node_http_percent_display(cases[i][0], &shown), 0);
		assert_int_equal(catalog_buffer_append(&shown, "", 1), 0);
		assert_string_equal((const char *)shown.bytes, cases[i][cases[i][1] != NULL]);
		catalog_buffer_close(&shown);
	}
}

TEST_MAIN("percent", cmocka_unit_test(test_only_visible_letters_in_paths_are_decoded))
