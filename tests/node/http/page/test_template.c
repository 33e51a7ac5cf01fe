/* Templates: their syntax, the errors of the compiler, and that no value becomes markup. */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/page/page.h"
#include "tools/generate/mustache.h"

#define HOSTILE "\"'><img src=x onerror=y>&{{a}}"
#define ESCAPED "&quot;&#39;&gt;&lt;img src=x onerror=y&gt;&amp;{{a}}"
#define ROUNDS  3000

static struct mustache_error error;
static char rendered[1 << 16];
static const char *lang;   /* the reader's choice; NULL: none */
static const char *v = ""; /* the value of the name "v" */

static void fill(struct node_view *view)
{
	struct node_view *list = node_view_list(view, "list");

	node_view_text(view, "v", v);
	node_view_text(view, "state", "open");
	node_view_flag(view, "yes", true);
	node_view_flag(view, "no", false);
	node_view_number(view, "count", 1234);
	node_view_count(view, "one", 1);
	node_view_time(view, "date", NODE_VIEW_DATE, "2026-03-09");
	node_view_list(view, "none");
	node_view_text(node_view_map(list, NULL), "state", "a");
	node_view_text(node_view_map(list, NULL), "other", "b");
}

/* Compile source, and a partial "part", and render it.  Returns NULL if it does not compile. */
static const char *render_with(const char *source, const char *part)
{
	struct mustache_template compiled[] = {{.name = "main"}, {.name = "part"}};
	struct catalog_buffer body = {0};
	struct node_page page = {.html = {.buffer = &body}, .lang = lang};
	char tag[NODE_WORDS_TAG_BYTES];
	int r = mustache_parse(&compiled[0], source, strlen(source), &error);

	if (r == 0)
		r = mustache_parse(&compiled[1], part, strlen(part), &error);
	if (r == 0)
		r = mustache_link(compiled, 2, &error);
	if (r == 0) {
		const struct node_template table[] = {{"main", compiled[0].ops, compiled[0].count},
						      {"part", compiled[1].ops, compiled[1].count},
						      {0}};

		page.words = node_words_choose(lang, NULL, tag);
		node_locale_init(&page.locale, tag);
		page.view = node_view_root(&page.arena);
		fill(page.view);
		node_template_render(&page, table, "main", page.view);
		assert_int_equal(node_page_close(&page), 0);
		assert_int_equal(catalog_buffer_append(&body, "", 1), 0);
		assert_in_range(body.len, 1, sizeof rendered);
		memcpy(rendered, body.bytes, body.len);
	}
	catalog_buffer_close(&body);
	mustache_close(&compiled[0]);
	mustache_close(&compiled[1]);
	return r == 0 ? rendered : NULL;
}

static const char *render(const char *source)
{
	return render_with(source, "({{state}})\n");
}

static void test_print_keeps_any_length(void **state)
{
	struct node_view_arena arena = {0};

	(void)state;
	for (int len = 1; len < 600; len++) {
		struct node_view *view = node_view_root(&arena);

		node_view_print(view, "v", "%*d", len, 7);
		assert_string_equal(node_view_get(view, "v", 1)->text + len - 1, "7");
	}
	node_view_close(&arena);
}

static void expect_all(const char *const (*cases)[2], size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (render(cases[i][0]) == NULL)
			fail_msg("%s: %s", cases[i][0], error.text);
		assert_string_equal(rendered, cases[i][1]);
	}
}

static void test_sections_and_names_follow_mustache(void **state)
{
	static const char *const cases[][2] = {
		{"{{ state }}|{{missing}}|{{one.count}}", "open||1"},
		{"{{#yes}}a{{/yes}}{{#no}}b{{/no}}{{^no}}c{{/no}}{{^none}}d{{/none}}", "acd"},
		{"{{#list}}{{^-first}}, {{/-first}}{{>part}}{{/list}}", "(a), (open)"},
		{"{{#state}}{{.}}{{/state}}{{#v}}empty{{/v}}", "open"},
		{"{{#state.open}}a{{/state.open}}{{#state.shut}}b{{/state.shut}}", "a"},
		{"{{#list.length}}a{{/list.length}}{{#none.length}}b{{/none.length}}", "a"},
		{"<p\n  id=\"a\">\n  {{#yes}}\n    b\n  {{/yes}}\n  c{{! d\n}}\n</p>\n",
		 "<p id=\"a\">\nb\nc</p>"},
		{"{{count}} {{date}}", "1,234 <time datetime=\"2026-03-09\">9 March 2026</time>"},
	};

	(void)state;
	lang = NULL;
	v = "";
	expect_all(cases, sizeof cases / sizeof cases[0]);
}

/* The random templates below print anything, so no report may reach tests/timed.sh. */
static void test_a_value_of_the_wrong_type_is_reported(void **state)
{
	static const char *const cases[][2] = {
		{"{{state}}{{count}}{{no}}{{missing}}{{one.count}}", "open1,2341"},
		{"a{{one}}", "a"},
		{"{{#t}}b{{list}}{{/t}}", "b"},
		{"<p id=\"{{yes}}\"></p>", "<p id=\"\"></p>"},
		{"{{#autolink}}{{none}}{{/autolink}}", ""},
	};
	FILE *file = tmpfile();
	char path[32], name[8];

	(void)state;
	assert_non_null(file);
	snprintf(path, sizeof path, "/proc/self/fd/%d", fileno(file));
	assert_int_equal(setenv("_FEDCAT_TEMPLATE_FAULTS", path, 1), 0);
	expect_all(cases, sizeof cases / sizeof cases[0]);
	assert_int_equal(unsetenv("_FEDCAT_TEMPLATE_FAULTS"), 0);
	for (size_t i = 0; i < 4; i++) {
		assert_int_equal(fscanf(file, " main.html prints \"%7[a-z]%*[^\n]", name), 1);
		assert_string_equal(name, ((const char *[]){"one", "list", "yes", "none"})[i]);
	}
	assert_int_equal(fscanf(file, "%7s", name), EOF);
	fclose(file);
}

static void test_a_sentence_has_one_full_stop(void **state)
{
	static const char *const cases[][2] = {
		{"{{#t}}To {{v}}. Wait.{{/t}}", "To <bdi>B.V.</bdi> Wait."},
		{"{{#t}}To <b>{{v}}</b>.{{/t}}", "To <b><bdi>B.V.</bdi></b>"},
		{"{{#t}}{{v}} is <b>late</b>.{{/t}}", "<bdi>B.V.</bdi> is <b>late</b>."},
		{"{{#t}}{{v}}.csv is {{state}}.{{/t}}", "<bdi>B.V.</bdi>.csv is <bdi>open</bdi>."},
	};

	(void)state;
	lang = NULL;
	v = "B.V.";
	expect_all(cases, sizeof cases / sizeof cases[0]);
}

static void test_a_value_is_escaped_for_its_position(void **state)
{
	static const char *const cases[][2] = {
		{"<p title=\"{{v}}\">{{v}}", "<p title=\"" ESCAPED "\">" ESCAPED},
		{"<a href=\"{{v}}\">", "<a href=\"about:invalid\">"},
		{"<a href=\"/?q={{v}}\">",
		 "<a href=\"/?q=%22%27%3E%3Cimg%20src%3Dx%20onerror%3Dy%3E%26%7B%7Ba%7D%7D\">"},
		{"<img src=\"data:image/png;base64,{{v}}\">",
		 "<img src=\"data:image/png;base64," ESCAPED "\">"},
		{"{{#t}}by {{v}}{{/t}}", "by <bdi>" ESCAPED "</bdi>"},
		{"<p title=\"{{#t}}by {{v}}{{/t}}\">",
		 "<p title=\"by \342\201\250" ESCAPED "\342\201\251\">"},
		{"{{#highlight}}{{v}}{{/highlight}}", ESCAPED},
	};

	(void)state;
	lang = NULL;
	v = HOSTILE;
	expect_all(cases, sizeof cases / sizeof cases[0]);
	v = "[\"</script>\\\"&\\\\\",\"\\n\"]";
	assert_string_equal(render("{{#jsonld}}{{v}}{{/jsonld}}"),
			    "<script type=\"application/ld+json\">"
			    "[\"\\u003c/script\\u003e\\u0022\\u0026\\\\\",\"\\n\"]</script>");
}

static void test_only_safe_urls_are_written(void **state)
{
	static const char *const safe[] = {"/", "/?q=a", "HTTPS://example.org/", "mailto:a@b"};
	static const char *const unsafe[] = {
		"javascript:a",   " javascript:a",  "data:text/html,a", "//example.org", "",
		"/\\example.org", "/\t/example.org"};

	(void)state;
	for (size_t i = 0; i < sizeof safe / sizeof safe[0]; i++) {
		v = safe[i];
		assert_non_null(strstr(render("<form action=\"{{v}}\">"), v));
	}
	for (size_t i = 0; i < sizeof unsafe / sizeof unsafe[0]; i++) {
		v = unsafe[i];
		assert_string_equal(render("<img SRC=\"{{v}}\">"), "<img SRC=\"about:invalid\">");
	}
}

static void test_sentences_and_links_use_the_readers_language(void **state)
{
	static const char *const cases[][2] = {
		{"{{#t}}\n  Search\n{{/t}}", "Rechercher"},
		{"{{#one}}{{#n}}{{count}} member|{{count}} members{{/n}}{{/one}}", "1 membre"},
		{"{{#n}}{{count}} member|{{count}} members{{/n}}", "1\342\200\257234 membres"},
		{"{{#t}}a & <x href=\"/members/{{state}}\">b</x> <code>c</code>{{/t}}",
		 "a &amp; <a href=\"/members/open?lang=fr\">b</a> <code>c</code>"},
		{"<a href=\"/a#b\"><a href=\"/?q=a#{{state}}\">",
		 "<a href=\"/a?lang=fr#b\"><a href=\"/?q=a&amp;lang=fr#open\">"},
		{"<a href=\"/?q=a\"><a href=\"/api/v1\"><a href=\"#b\">",
		 "<a href=\"/?q=a&amp;lang=fr\"><a href=\"/api/v1\"><a href=\"#b\">"},
	};

	(void)state;
	lang = "fr";
	expect_all(cases, sizeof cases / sizeof cases[0]);
}

static void test_an_error_names_its_line(void **state)
{
	static const char *const cases[][2] = {
		{"{{{v}}}", "unescaped"},
		{"{{&v}}", "unescaped"},
		{"{{=| |=}}", "not a valid name"},
		{"{{v", "has no"},
		{"{{#a}}\n\n", "not closed"},
		{"{{#a}}{{/b}}", "does not close"},
		{"{{/a}}", "closes no section"},
		{"{{>other}}", "template other.html not found"},
		{"<p {{v}}>", "quoted attribute"},
		{"<p a={{v}}>", "quoted attribute"},
		{"<p a='b'>", "double quotes"},
		{"<p onClick=\"{{v}}\">", "cannot be escaped"},
		{"<p style=\"{{v}}\">", "cannot be escaped"},
		{"<meta name=\"referrer\" content=\"{{v}}\">", "cannot be escaped"},
		{"<meta http-equiv=\"refresh\" name=\"description\" content=\"{{v}}\">",
		 "cannot be escaped"},
		{"<meta property=\"og:url\" content=\"{{v}}\" http-equiv=\"refresh\">",
		 "no further attribute"},
		{"<meta name=\"description\" style=\"{{v}}\">", "no further attribute"},
		{"<p o{{#a}}{{/a}}nclick=\"{{v}}\">", "space is missing"},
		{"<a href=\"java{{v}}\">", "whole URL"},
		{"<a href=\"/{{v}}/a\">", "whole URL"},
		{"<a href=\"{{v}}:a\">", "whole URL"},
		{"<a href=\"{{#a}}/b{{/a}}{{v}}\">", "must follow a path"},
		{"<a id=\"{{#a}}\" href=\"/b{{/a}}\">", "must end in"},
		{"{{#a}}<p{{/a}}>", "must end in"},
		{"<script>{{v}}", "run code"},
		{"<!-- {{v}} -->", "for a comment"},
		{"<p {{>part}}>", "inside a tag"},
		{"<p", "ends inside a tag"},
		{"<p id=\"{{#markdown}}{{v}}{{/markdown}}\">", "inside a tag"},
		{"{{#markdown}}a{{/markdown}}", "expected"},
		{"{{#t}}a {b}{{/t}}", "single brace"},
		{"{{#t}}{{#a}}{{/a}}{{/t}}", "only values"},
		{"{{#t}}<x>a</x>{{/t}}", "needs an href"},
		{"{{#t}}<code>a{{/t}}", "not closed"},
		{"{{#n}}a{{/n}}", "two forms"},
	};
	char source[200];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		(void)snprintf(source, sizeof source, "{{! a\n}}\n{{#t}}b\nc{{/t}}\n%s",
			       cases[i][0]);
		if (render(source) != NULL || strstr(error.text, cases[i][1]) == NULL)
			fail_msg("%s: not \"%s\": %s", cases[i][0], cases[i][1], error.text);
		assert_int_equal(error.line, 5);
	}
	assert_null(render_with("{{>part}}", "{{>main}}"));
	assert_non_null(strstr(error.text, "includes itself"));
}

/* --- properties --------------------------------------------------------------------------- */

static unsigned choose_seed(void)
{
	const char *text = getenv("TEST_SEED");
	unsigned seed = text != NULL ? (unsigned)strtoul(text, NULL, 10) : 20260309;

	print_message("TEST_SEED=%u\n", seed);
	return seed;
}

/* Append a random valid template to source, and what it must render to expected. */
static void generate(unsigned *seed, int depth, char *source, char *expected)
{
	static const char *const leaves[][2] = {
		{"text ", "text "},
		{"{{v}}", ESCAPED},
		{"<p id=\"{{v}}\"{{#no}} hidden{{/no}}>", "<p id=\"" ESCAPED "\">"},
		{"{{! note }}", ""},
		{"{{#t}}a  {{v}}{{/t}}", "a <bdi>" ESCAPED "</bdi>"}};
	static const struct {
		const char *begin, *end;
		int times;
	} sections[] = {{"{{#yes}}", "{{/yes}}", 1},   {"{{#no}}", "{{/no}}", 0},
			{"{{^yes}}", "{{/yes}}", 0},   {"{{^none}}", "{{/none}}", 1},
			{"{{#list}}", "{{/list}}", 2}, {"{{#one}}\n ", "{{/one}}\n", 1}};

	for (int count = rand_r(seed) % 4; count > 0; count--) {
		size_t leaf = (size_t)rand_r(seed) % 5, section = (size_t)rand_r(seed) % 6, len;

		source += strlen(source);
		expected += strlen(expected);
		if (depth == 0 || rand_r(seed) % 2 == 0) {
			stpcpy(source, leaves[leaf][0]);
			stpcpy(expected, leaves[leaf][1]);
			continue;
		}
		generate(seed, depth - 1, stpcpy(source, sections[section].begin), expected);
		stpcpy(source + strlen(source), sections[section].end);
		len = strlen(expected);
		memcpy(expected + len, expected, len);
		expected[len * (size_t)sections[section].times] = '\0';
	}
}

static void test_random_templates_render_as_their_model(void **state)
{
	static char source[sizeof rendered], expected[2 * sizeof rendered];
	unsigned seed = choose_seed();

	(void)state;
	lang = NULL;
	v = HOSTILE;
	for (int round = 0; round < ROUNDS; round++) {
		source[0] = expected[0] = '\0';
		generate(&seed, 3, source, expected);
		if (render(source) == NULL || strcmp(rendered, expected) != 0)
			fail_msg("%s\nrenders\n%s\nnot\n%s", source, rendered, expected);
	}
}

/* The characters that give a page its structure. */
static void keep_structure(const char *html, char *ret_structure)
{
	for (; *html != '\0'; html++)
		if (strchr("<>\"'", *html) != NULL)
			*ret_structure++ = *html;
	*ret_structure = '\0';
}

static void test_no_accepted_template_lets_a_value_change_its_structure(void **state)
{
	static const char *const pieces[] = {
		"<a",         " href=\"", " id=\"",   "\"",        "\">",     ">",
		"</a>",       "{{v}}",    "{{v}}",    "{{#no}}",   "{{/no}}", "{{#t}}",
		"{{/t}}",     "/b?",      " ",        "\n",        "script",  "=",
		"<a href=\"", "<p id=\"", "{{v}}\">", "{{>part}}", "java"};
	static char harmless[sizeof rendered], hostile[sizeof rendered];
	unsigned seed = choose_seed(), accepted = 0;

	(void)state;
	lang = NULL;
	for (int round = 0; round < 10 * ROUNDS; round++) {
		char source[200] = "", *end = source;

		for (int count = 1 + rand_r(&seed) % 7; count > 0; count--)
			end = stpcpy(
				end,
				pieces[(size_t)rand_r(&seed) % (sizeof pieces / sizeof *pieces)]);
		v = "a";
		if (render(source) == NULL)
			continue;
		accepted++;
		keep_structure(rendered, harmless);
		v = "javascript:" HOSTILE;
		keep_structure(render(source), hostile);
		if (strcmp(harmless, hostile) != 0 ||
		    strstr(rendered, "<a href=\"javascript:") != NULL)
			fail_msg("%s renders %s", source, rendered);
	}
	assert_true(accepted > ROUNDS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_print_keeps_any_length),
		cmocka_unit_test(test_sections_and_names_follow_mustache),
		cmocka_unit_test(test_a_value_of_the_wrong_type_is_reported),
		cmocka_unit_test(test_a_sentence_has_one_full_stop),
		cmocka_unit_test(test_a_value_is_escaped_for_its_position),
		cmocka_unit_test(test_only_safe_urls_are_written),
		cmocka_unit_test(test_sentences_and_links_use_the_readers_language),
		cmocka_unit_test(test_an_error_names_its_line),
		cmocka_unit_test(test_random_templates_render_as_their_model),
		cmocka_unit_test(test_no_accepted_template_lets_a_value_change_its_structure),
	};

	return cmocka_run_group_tests_name("http/template", tests, NULL, NULL) == 0 ? 0 : 1;
}
