/* Markdown in titles.  UNMARK_SEED selects the seed. */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/format/text/unmark.h"

static void test_examples(void **state)
{
	static const char *const examples[][3] = {
		{"[Wells](https://a.example/)", "Wells", "https://a.example/"},
		{"New: **[Wells](http://a.example/(1))** ", "New: Wells", "http://a.example/(1)"},
		{"![badge](https://a.example/b.png) [Wells [m]](https://b.example/)", "Wells [m]",
		 "https://b.example/"},
		{"**Wells**", "Wells", ""},
		{"`wells`", "wells", ""},
		{"**Wells** and **dams**", "**Wells** and **dams**", ""},
		{"[Wells](see http)", "[Wells](see http)", ""},
		{"Wells](https://a.example/)", "Wells](https://a.example/)", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
		struct catalog_span link = catalog_reader_unmark_link(examples[i][0]);
		char text[100];

		(void)snprintf(text, sizeof text, "%.*s", (int)link.len,
			       link.len > 0 ? (const char *)link.bytes : "");
		assert_string_equal(text, examples[i][2]);
		(void)snprintf(text, sizeof text, "%s", examples[i][0]);
		assert_int_equal(catalog_reader_unmark(text),
				 strcmp(examples[i][0], examples[i][1]) != 0);
		assert_string_equal(text, examples[i][1]);
	}
}

static void test_a_text_changes_only_if_it_has_syntax(void **state)
{
	static const char *const parts[] = {"[", "]", "](http", ")", "(", "!", "**", "`", " ", "a"};
	const char *given = getenv("UNMARK_SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 1;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 20000; round++) {
		char before[100], after[100], *end = before;

		*end = '\0';
		for (int n = rand_r(&seed) % 14; n > 0; n--)
			end = stpcpy(end,
				     parts[(size_t)rand_r(&seed) % (sizeof parts / sizeof *parts)]);
		memcpy(after, before, (size_t)(end - before) + 1);
		if (catalog_reader_unmark(after))
			assert_true(strlen(after) < strlen(before));
		else
			assert_string_equal(after, before);
		assert_int_equal(catalog_reader_unmark_link(after).len, 0);
	}
}

TEST_MAIN("catalog/unmark", cmocka_unit_test(test_examples),
	  cmocka_unit_test(test_a_text_changes_only_if_it_has_syntax))
