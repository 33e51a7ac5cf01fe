/* Submitting the rendered form of each real listing, on each page of its files, changes nothing.
 * Checks every 50th listing, or all if FEDCAT_TEST_ALL is set, which takes minutes. */
#include "tests/catalog/reading.h"

#include <glob.h>
#include <stdlib.h>

#include "node/http/page/template.h"
#include "tests/shared_data.h"
#include "tools/editor/form/rows.h"
#include "tools/editor/http/embedded.h"

struct run {
	struct node_page page;
	struct catalog_buffer html;
	size_t listings, fields, stride;
};

/* The text up to `end`, as a browser submits it.  The caller frees it. */
static char *decode(const char *html, char end, bool is_textarea)
{
	static const char *const entities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};
	char *text = calloc(2 * (size_t)(strchr(html, end) - html) + 1, 1), *out = text;

	assert_non_null(text);
	for (html += is_textarea && *html == '\n'; *html != end; html++) {
		char c = *html;

		for (size_t i = 0; *html == '&' && i < sizeof entities / sizeof *entities; i++)
			if (strncmp(html, entities[i], strlen(entities[i])) == 0) {
				c = "&<>\"'"[i];
				html += strlen(entities[i]) - 1;
			}
		if (c == '\n' && is_textarea)
			*out++ = '\r';
		if (c != '\n' || is_textarea)
			*out++ = c;
	}
	return text;
}

static const char *find(const char *from, const char *to, const char *text)
{
	return memmem(from, (size_t)(to - from), text, strlen(text));
}

static char *attribute(const char *tag, const char *start)
{
	const char *at = find(tag, strchr(tag, '>'), start);

	return at != NULL ? decode(at + strlen(start), '"', false) : strdup("on");
}

/* The submitted value of the element at tag, or NULL. */
static char *value_of(const char *tag, const char *end)
{
	const char *close = strchr(tag, '>'), *chosen;

	if (strncmp(tag, "<textarea", 9) == 0)
		return decode(close + 1, '<', true);
	if (strncmp(tag, "<select", 7) == 0) {
		chosen = find(tag, find(tag, end, "</select>"), "\" selected>");
		return attribute(chosen != NULL ? memrchr(tag, '<', (size_t)(chosen - tag))
						: close + 1,
				 " value=\"");
	}
	if (strncmp(tag, "<input", 6) != 0 || ((find(tag, close, "type=\"checkbox\"") != NULL ||
						find(tag, close, "type=\"radio\"") != NULL) &&
					       find(tag, close, "\" checked") == NULL))
		return NULL;
	return attribute(tag, " value=\"");
}

static struct catalog_value *submit(struct run *run, const struct catalog_value *work,
				    const char *at)
{
	struct catalog_value *fields = catalog_value_new_map();
	struct node_view_arena arena = {0};
	struct node_view *view = node_view_root(&arena);
	const char *html, *end;

	run->html.len = 0;
	editor_form_rows_add(&run->page, view, node_view_list(view, "errors"), work, "", at, true);
	node_template_render(&run->page, editor_template_table, "form-rows", view);
	assert_int_equal(run->page.html.failed | arena.failed, 0);
	assert_int_equal(catalog_buffer_append(&run->html, "", 1), 0);
	html = (const char *)run->html.bytes;
	end = html + run->html.len;
	for (; (html = strchr(html, '<')) != NULL; html++) {
		char *value = html[1] == 'o' || html[1] == '/' ? NULL : value_of(html, end);
		char *name = value != NULL ? attribute(html, " name=\"") : NULL;

		if (value != NULL)
			assert_int_equal(
				catalog_value_set(fields, name, catalog_value_new_string(value)),
				0);
		free(name);
		free(value);
	}
	node_view_close(&arena);
	return fields;
}

static int check_listing(void *arg, const struct catalog_reader_record *record)
{
	size_t files = catalog_value_count(catalog_value_get(record->listing, "distribution"));
	struct run *run = arg;

	if (record->listing == NULL || run->listings++ % run->stride != 0)
		return 0;
	for (size_t i = 0; i == 0 || i < files; i += EDITOR_FORM_PARTS_PER_PAGE) {
		struct catalog_value *work = editor_form_model_new(record->listing, "en"), *fields,
				     *saved;
		char at[EDITOR_FORM_PATH_BYTES];

		snprintf(at, sizeof at, "/distribution/%zu", i);
		fields = submit(run, work, at);
		assert_true(catalog_value_count(fields) > 30);
		assert_int_equal(editor_form_model_apply(work, fields), 0);
		saved = editor_form_model_finish(work);
		if (!catalog_value_equal(saved, record->listing) ||
		    editor_form_model_has_errors(CATALOG_PROPERTY_DATASET, work))
			fail_msg("%s changed", record->place);
		run->fields += catalog_value_count(fields);
		catalog_value_free(saved);
		catalog_value_free(fields);
		catalog_value_free(work);
	}
	return 0;
}

static void test_real_listings_stay_the_same(void **state)
{
	struct run run = {.page = {.words = &node_words_english, .html = {.buffer = &run.html}}};
	char dir[1900], pattern[2000];
	glob_t files;

	(void)state;
	if (!shared_data_find("data", dir, sizeof dir))
		skip();
	snprintf(pattern, sizeof pattern, "%s/*/*", dir);
	assert_int_equal(glob(pattern, 0, NULL, &files), 0);
	run.stride = getenv("FEDCAT_TEST_ALL") != NULL ? 1 : 50;
	node_locale_init(&run.page.locale, "en");
	for (size_t i = 0; i < files.gl_pathc; i++) {
		struct catalog_reader_error error = {0};

		/* Not every file is a catalogue; the total is checked below. */
		(void)catalog_reader_read(files.gl_pathv[i], &(struct catalog_reader_options){0},
					  check_listing, &run, &error);
	}
	print_message("%zu listings, %zu fields\n", run.listings, run.fields);
	assert_true(run.listings > 11000);
	node_locale_close(&run.page.locale);
	catalog_buffer_close(&run.html);
	globfree(&files);
}

SHARED_DATA_TEST_MAIN("tools/editor/form, real listings",
		      cmocka_unit_test(test_real_listings_stay_the_same))
