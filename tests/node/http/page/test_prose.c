/* What people write is shown as they mean it, and none of it is markup of theirs. */
#include "tests/test.h"

#include <string.h>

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
#define LINK "<a rel=\"nofollow noopener\" href=\""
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
		{"The [mission](https://example.org/missions/sentinel-2/overview) is\nnew.",
		 "<p>The " LINK "https://example.org/missions/sentinel-2/overview\">mission</a> "
		 "is\nnew.</p>\n"},
		{"[here](https://example.org/)",
		 "<p>" LINK "https://example.org/\">here</a></p>\n"},
		{"See https://example.org/a_b.",
		 "<p>See " LINK "https://example.org/a_b\">https://example.org/a_b</a>.</p>\n"},
		{"[here](javascript:alert(1))", "<p>here</p>\n"},
		{"![map](https://example.org/map.png)", "<p>map</p>\n"},
		{"a <b onclick=x>b</b> & c", "<p>a &lt;b onclick=x&gt;b&lt;/b&gt; &amp; c</p>\n"},
		{"| a | |\n|--:|---|\n| <i> | x\\|y<br>z |",
		 "<div class=\"scroll\" tabindex=\"0\"><table><thead><tr><th class=\"end\">a</th>"
		 "<td></td></tr></thead>\n<tr><td "
		 "class=\"end\">&lt;i&gt;</td><td>x|y<br>z</td></tr>\n"
		 "</table></div>\n"},
		{"```\" x=y\n# a\n  <b> *c*\n```",
		 "<pre dir=\"ltr\" tabindex=\"0\"><code># a\n  &lt;b&gt; *c*\n</code></pre>\n"},
		{"    An indented sentence.", "<p class=\"lines\">An indented sentence.\n</p>\n"},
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

/* Each text is three pieces, each repeated. */
static void test_plain_text_has_only_web_links(void **state)
{
#define SELF(url) LINK url "\">" url "</a>"
	static const char *const cases[][2] = {
		{"*Get* <b>it</b>\n(http://example.org/a?b=1&c).",
		 "*Get* &lt;b&gt;it&lt;/b&gt;\n(" SELF("http://example.org/a?b=1&amp;c") ")."},
		{"[here](https://example.org/)", "[here](" SELF("https://example.org/") ")"},
		{"javascript:a() ftp://example.org/ mailto:a@example.org https://",
		 "javascript:a() ftp://example.org/ mailto:a@example.org https://"},
		{"https://example.org/\"x", SELF("https://example.org/") "&quot;x"},
		{"见https://example.org/数据。谢谢",
		 "见" SELF("https://example.org/数据") "。谢谢"},
		{"https://example.org/a، ثم", SELF("https://example.org/a") "، ثم"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct node_html html = {.buffer = &written};

		written.len = 0;
		node_prose_write_plain(&html, cases[i][0]);
		assert_string_equal(finish(&html), cases[i][1]);
	}
	catalog_buffer_close(&written);
}

static void test_only_costly_texts_are_left_as_plain_text(void **state)
{
	static const struct {
		const char *pieces[3];
		size_t counts[3];
		bool is_plain;
	} cases[] = {
		{{"- ", "x", "\n"}, {3000, 1, 9000}, true},
		{{">", "x", "\nx"}, {3000, 1, 9000}, true},
		{{"a\n-|-\n", "", ""}, {4000}, true},
		{{"a <?", "", ""}, {6000}, true},
		{{"![[]()", "", ""}, {6000}, true},
		{{"[x]: http://", "a", "\n\n[x]"}, {1, 9000, 3000}, true},
		{{"|a|a|a|a|a|a|a|a\n|-|-|-|-|-|-|-|-", "\na", ""}, {1, 9000}, true},
		{{"|a|b|c|\n|-|-|-|\n", "|1|2|3|\n", ""}, {1, 8000}, false},
		{{"- [a report](https://example.org/r)\n  - part\n", "", ""}, {200}, false},
		{{"Some *words* and [a link](https://example.org/).\n\n", "", ""}, {1300}, false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct node_html html = {.buffer = &written};
		struct catalog_buffer text = {0};

		for (size_t k = 0; k < 3; k++)
			for (size_t n = 0; n < cases[i].counts[k]; n++)
				assert_int_equal(
					catalog_buffer_print(&text, "%s", cases[i].pieces[k]), 0);
		assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
		written.len = 0;
		node_prose_write(&html, (const char *)text.bytes);
		if ((strncmp(finish(&html), "<p class=\"lines\">", 17) == 0) != cases[i].is_plain)
			fail_msg("case %zu", i);
		catalog_buffer_close(&text);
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
		cmocka_unit_test(test_plain_text_has_only_web_links),
		cmocka_unit_test(test_only_costly_texts_are_left_as_plain_text),
		cmocka_unit_test(test_words_of_the_search_are_marked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
