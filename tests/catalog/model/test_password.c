/* The passwords of URLs are removed, and nothing else. */
#include "tests/test.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/model/password.h"

#define SEED 1U

static struct catalog_value *clean(const char *text)
{
	struct catalog_value *given = catalog_value_new_string(text);
	struct catalog_value *value = catalog_password_remove(given);

	catalog_value_free(given);
	assert_non_null(value);
	return value;
}

static void test_examples(void **state)
{
	static const char *const cases[][2] = {
		{"ftp://u:p@h.example/a", "ftp://h.example/a"},
		{"See sftp://u@x.example:p@ss@h.example/a@b now", "See sftp://h.example/a@b now"},
		{"https://u:p/a?s#s@h.example/", "https://h.example/"},
		{"https://u:1234@h.example", "https://h.example"},
		{"https://h.example/?PWD=1&a=b&password=2", "https://h.example/?a=b"},
		{"jdbc:sqlserver://h;password=1;user=u", "jdbc:sqlserver://h;user=u"},
		{"https://u@h.example/a", NULL},
		{"https://h.example:8080/@user", NULL},
		{"https://h.example:8080,mail@h.example", NULL},
		{"https://[2001:db8::1]/@user", NULL},
		{"https://h.example/a:b@c?pass=ascending&token=1&password=", NULL},
		{"mailto:u@h.example", NULL},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *value = clean(cases[i][0]);

		assert_string_equal(catalog_value_text(value), cases[i][cases[i][1] != NULL]);
		catalog_value_free(value);
	}
}

static void test_no_password_remains(void **state)
{
	static const char *const parts[] = {"ftp:", "//", "/", "u", ":", "@",    "?",
					    "&",    ";",  "#", " ", "1", "pwd=", "é"};
	unsigned random = SEED;

	(void)state;
	print_message("seed %u\n", random);
	for (int round = 0; round < 50000; round++) {
		struct catalog_buffer text = {0};
		struct catalog_value *value;

		for (int i = 0; i < 12; i++) {
			random = random * 1664525U + 1013904223U;
			assert_int_equal(catalog_buffer_print(&text, "%s",
							      parts[(random >> 16) % COUNT(parts)]),
					 0);
		}
		assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
		value = clean((const char *)text.bytes);
		if (catalog_password_is_in(value))
			fail_msg("%s", (const char *)text.bytes);
		if (!catalog_password_is_in_text((const char *)text.bytes))
			assert_string_equal(catalog_value_text(value), (const char *)text.bytes);
		catalog_value_free(value);
		catalog_buffer_close(&text);
	}
}

TEST_MAIN("password", cmocka_unit_test(test_examples), cmocka_unit_test(test_no_password_remains))
