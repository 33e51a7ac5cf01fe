/* Each element, value and line of the samples in XML, RDF and YAML, emptied or removed in
 * turn.
 */
#include "tests/catalog/reader/emptied.h"

/* Read a sample without the bytes in it from one place to another. */
static size_t read_without(struct catalog_span sample, const char *from, const char *to)
{
	struct catalog_buffer text = {0};
	size_t before = (size_t)(from - (const char *)sample.bytes);
	size_t behind = sample.len - (size_t)(to - (const char *)sample.bytes);

	assert_int_equal(catalog_buffer_append(&text, sample.bytes, before), 0);
	assert_int_equal(catalog_buffer_append(&text, to, behind), 0);
	emptied_read(text.bytes, text.len);
	catalog_buffer_close(&text);
	return 1;
}

/* Where the content of the element ends that begins at start, "<name ...>"; NULL if it has none. */
static const char *find_end(const char *start, const char *content)
{
	int len = (int)strcspn(start, " \t\r\n>");
	char open[100], close[100];
	size_t depth = 1;

	(void)snprintf(open, sizeof open, "%.*s", len, start);
	(void)snprintf(close, sizeof close, "</%.*s>", len - 1, start + 1);
	for (; (content = strchr(content, '<')) != NULL; content++) {
		if (strncmp(content, close, strlen(close)) == 0 && --depth == 0)
			return content;
		if (strncmp(content, open, strlen(open)) == 0 &&
		    strchr(" \t\r\n>", content[strlen(open)]) != NULL &&
		    content[strcspn(content, ">") - 1] != '/')
			depth++;
	}
	return NULL;
}

/* Remove each element, and empty those that hold text: of others the one in them is removed. */
static size_t vary_elements(struct catalog_span sample)
{
	const char *start = (const char *)sample.bytes;
	size_t readings = 0;

	for (; (start = strchr(start, '<')) != NULL; start++) {
		const char *content = strchr(start, '>'), *end;

		if (content == NULL || strchr("/?!", start[1]) != NULL)
			continue;
		end = content[-1] == '/' ? NULL : find_end(start, ++content);
		if (end == NULL)
			continue;
		readings += read_without(sample, start, strchr(end, '>') + 1);
		if (content[strspn(content, " \t\r\n")] != '<')
			readings += read_without(sample, content, end);
	}
	return readings;
}

/* Empty each text in quotes, as attributes and literals are. */
static size_t vary_quoted(struct catalog_span sample)
{
	const char *start = (const char *)sample.bytes;
	size_t readings = 0;

	while ((start = strchr(start, '"')) != NULL) {
		const char *end = start + 1 + strcspn(start + 1, "\"\n");

		if (end > start + 1 && *end == '"')
			readings += read_without(sample, start + 1, end);
		start = end + (*end == '"');
	}
	return readings;
}

/* Empty each value of YAML, and remove each line. */
static size_t vary_lines(struct catalog_span sample)
{
	const char *line = (const char *)sample.bytes;
	size_t readings = 0;

	for (const char *end; (end = strchr(line, '\n')) != NULL; line = end + 1) {
		const char *value = strstr(line, ": ");

		if (value != NULL && value < end)
			readings += read_without(sample, value + 2, end);
		readings += read_without(sample, line, end + 1);
	}
	return readings;
}

static size_t vary_markup(struct catalog_span sample)
{
	return vary_elements(sample) + vary_quoted(sample);
}

static size_t vary_text(struct catalog_span sample)
{
	return vary_markup(sample) + vary_lines(sample);
}

static void test_whatever_is_left_out_the_rest_is_read_or_refused(void **state)
{
	(void)state;
	assert_true(emptied_each("reader_xml", vary_markup) > 500);
	assert_true(emptied_each("reader_rdf", vary_text) > 50);
}

static void test_yaml_with_parts_left_out(void **state)
{
	(void)state;
	assert_true(emptied_each("reader_yaml", vary_text) > 50);
}

TEST_MAIN("catalog/reader emptied",
	  cmocka_unit_test(test_whatever_is_left_out_the_rest_is_read_or_refused),
	  cmocka_unit_test(test_yaml_with_parts_left_out))
