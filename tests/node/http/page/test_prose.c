/* What people write is shown as they mean it, and none of it is markup of theirs. */
#include "tests/test.h"

#include "node/http/page/highlight.h"
#include "node/http/page/prose.h"

static struct catalog_buffer written;

static const char *finish(struct node_html *html)
{
	assert_int_equal(html->failed, 0);
	assert_int_equal(catalog_buffer_append(&written, "", 1), 0);
	return (const char *)written.bytes;
}

static void test_markdown_is_shown(void **state)
{
#define LINK "<a rel=\"nofollow noopener noreferrer\" href=\""
	static const char *const cases[][2] = {
		{"One.\n\nTwo.", "<p>One.</p>\n<p>Two.</p>\n"},
		{"# Title\nText", "<p><b>Title</b></p>\n<p>Text</p>\n"},
		{"- a\n- b", "<ul>\n<li>a </li>\n<li>b </li>\n</ul>\n"},
		{"*a* and **b**", "<p><em>a</em> and <strong>b</strong></p>\n"},
		{"snake_case_name", "<p>snake_case_name</p>\n"},
		/* A short line was meant to end; a full one was not. */
		{"Street 1\nTown", "<p>Street 1<br>Town</p>\n"},
		{"This line has as many words in it as there is room for in it,\nand goes on.",
		 "<p>This line has as many words in it as there is room for in it,\nand goes "
		 "on.</p>\n"},
		{"[here](https://example.org/)",
		 "<p>" LINK "https://example.org/\">here</a></p>\n"},
		{"See https://example.org/a_b.",
		 "<p>See " LINK "https://example.org/a_b\">https://example.org/a_b</a>.</p>\n"},
		{"[here](javascript:alert(1))", "<p>here</p>\n"},
		{"![map](https://example.org/map.png)", "<p>map</p>\n"},
		{"a <b onclick=x>b</b> & c", "<p>a &lt;b onclick=x&gt;b&lt;/b&gt; &amp; c</p>\n"},
		{"<script>x</script>", "<p class=\"lines\">&lt;script&gt;x&lt;/script&gt;\n</p>\n"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct node_html html = {.buffer = &written};

		written.len = 0;
		node_prose_write(&html, cases[i][0]);
		assert_string_equal(finish(&html), cases[i][1]);
	}
	catalog_buffer_close(&written);
}

static void test_words_of_the_search_are_marked(void **state)
{
	static const char *const cases[][3] = {
		{"rice", "Rice & rices, price",
		 "<mark>Rice</mark> &amp; <mark>rices</mark>, price"},
		{"hospitals", "Hospital beds", "<mark>Hospital</mark> beds"},
		{"water", "Watch the waters, Watchdog", "Watch the <mark>waters</mark>, Watchdog"},
		{"beds", "A bed of bedrock", "A <mark>bed</mark> of bedrock"},
		{"study", "Studies of students", "<mark>Studies</mark> of students"},
		{"lodz", "W \305\201\303\263d\305\272", "W \305\201\303\263d\305\272"},
		{"sao", "S\303\243o Paulo", "<mark>S\303\243o</mark> Paulo"},
		{"\346\260\264", "\346\260\264\350\264\250",
		 "<mark>\346\260\264</mark>\350\264\250"},
		{"title:map OR plan", "OR a title, a plan", "OR a title, a <mark>plan</mark>"},
		{"\"<b>\"", "<b>bold", "&lt;<mark>b</mark>&gt;bold"},
		{"empleo por provincia", "Por tipo y provincia",
		 "Por tipo y <mark>provincia</mark>"},
		{"por la", "por tipo", "<mark>por</mark> tipo"},
		{"", "nothing", "nothing"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct node_html html = {.buffer = &written};
		struct node_highlight highlight;

		written.len = 0;
		node_highlight_read(&highlight, cases[i][0]);
		node_highlight_skip(&highlight, cases[i][0], "es-AR");
		node_highlight_write(&html, &highlight, cases[i][1]);
		assert_string_equal(finish(&html), cases[i][2]);
	}
	catalog_buffer_close(&written);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_markdown_is_shown),
		cmocka_unit_test(test_words_of_the_search_are_marked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
