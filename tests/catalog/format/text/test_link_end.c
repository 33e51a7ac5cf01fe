/* Where a link ends that other text follows. */
#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/format/text/link_end.h"

static void test_a_link_ends_before_remarks_and_other_links(void **state)
{
	static const char *const cases[][2] = {
		{"https://a.example/notes/", "; also on the mirror"},
		{"https://a.example/notes", " ask the author first"},
		{"https://a.example/notes", " (original); also elsewhere"},
		{"https://a.example/notes", " - registration required"},
		{"https://a.example/a.csv", " updated"},
		{"https://a.example", " or b.example/c"},
		{"https://a.example/1", " https://b.example/2"},
		{"https://a.example/1", " /https://b.example/2"},
		{"https://a.example/1", " and"},
		{"https://a.example/1", " or"},
		{"doi:10.1234/abc", " see the paper"},
		{"https://a.example/1", ",https://b.example/2"},
		{"https://a.example/1", "https://b.example/2"},
		{"https://a.example/1", " and www.b.example"},
		{"https://a.example/1", "\nsee above"},
		{"https://a.example/my file.csv", "; https://b.example/2"},
		{"https://a.example/?id=1", " (free)"},
		{"https://a.example/my file (1).csv", ""},
		{"https://a.example/Budget - 2019, final.xlsx?raw=1", ""},
		{"https://a.example/campaign/SAFARI 2000/", ""},
		{"https://a.example/land use", ""},
		{"https://a.example/Air quality index", ""},
		{"https://a.example/wfs?name=air quality index", ""},
		{"https://a.example/web/2020/https://b.example/", ""},
		{"https://a.example/?from=a,https://b.example/", ""},
		{"mailto:a@a.example (weekdays)", ""},
		{"", ""},
	};
	char text[200];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		snprintf(text, sizeof text, "%s%s", cases[i][0], cases[i][1]);
		if (catalog_reader_link_end(text) != strlen(cases[i][0]))
			fail_msg("%s: %zu", text, catalog_reader_link_end(text));
	}
}

/* Every sequence of five parts after each start. */
static void test_a_link_never_contains_a_space_before_another(void **state)
{
	static const char *const parts[] = {" ", "/", "a", ".csv", ";", "?", "(", "http://"};
	static const char *const starts[] = {"http://", "www."};
	char text[80];

	(void)state;
	for (unsigned n = 0; n < 1U << 16; n++) {
		size_t len;

		snprintf(text, sizeof text, "%s%s%s%s%s%s", starts[n >> 15], parts[n & 7],
			 parts[n >> 3 & 7], parts[n >> 6 & 7], parts[n >> 9 & 7],
			 parts[n >> 12 & 7]);
		len = catalog_reader_link_end(text);
		assert_in_range(len, 1, strlen(text));
		text[len] = '\0';
		assert_null(strstr(text, " http://"));
	}
}

TEST_MAIN("catalog/link_end", cmocka_unit_test(test_a_link_ends_before_remarks_and_other_links),
	  cmocka_unit_test(test_a_link_never_contains_a_space_before_another))
