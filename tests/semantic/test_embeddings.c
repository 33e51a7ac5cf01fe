/* The requests and responses of /v1/embeddings. */
#include "tests/test.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "node/semantic/embeddings.h"

#define SEED           384U
#define TEXTS_MAX      8
#define DIMENSIONS_MAX 70

static struct catalog_vector vectors[TEXTS_MAX];
static struct node_error error;

static size_t below(unsigned *seed, size_t bound)
{
	return (size_t)rand_r(seed) % bound;
}

static int read_text(unsigned status, const char *text, size_t count, bool is_quoted)
{
	return node_embeddings_read(status,
				    (struct catalog_span){(const uint8_t *)text, strlen(text)},
				    count, is_quoted, vectors, &error);
}

static void requests_have_the_prefix_and_an_optional_model(void **state)
{
	const struct catalog_passage passages[] = {{4, "a\"\nb"}, {2, "\xc3\xa9"}};
	struct catalog_buffer json = {0};

	(void)state;
	assert_int_equal(node_embeddings_write("", "", passages, 1, &json), 0);
	assert_int_equal(node_embeddings_write("e5", "query: ", passages, 2, &json), 0);
	assert_int_equal(catalog_buffer_append(&json, "", 1), 0);
	assert_string_equal(
		(char *)json.bytes,
		"{\"input\":[\"a\\\"\\nb\"]}"
		"{\"input\":[\"query: a\\\"\\nb\",\"query: \xc3\xa9\"],\"model\":\"e5\"}");
	catalog_buffer_close(&json);
}

static void generated_responses_give_each_text_its_vector(void **state)
{
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 500; round++) {
		size_t count = 1 + below(&seed, TEXTS_MAX), first = below(&seed, count);
		size_t dimensions = 1 + below(&seed, DIMENSIONS_MAX);
		struct catalog_vector expected[TEXTS_MAX];
		struct catalog_buffer json = {0};
		int r = catalog_buffer_print(&json, "{\"object\": \"list\", \"data\": [");

		for (size_t i = 0; i < count; i++) {
			size_t index = (first + i) % count;
			double values[DIMENSIONS_MAX];

			r |= catalog_buffer_print(&json, "%s{\"index\": %zu, \"embedding\": [",
						  i > 0 ? "," : "", index);
			for (size_t d = 0; d < dimensions; d++) {
				values[d] = (double)(1 + below(&seed, 999)) /
					    (below(&seed, 2) ? 1 : -1e7);
				r |= catalog_buffer_print(&json, "%s%.17g", d > 0 ? "," : "",
							  values[d]);
			}
			r |= catalog_buffer_print(&json, "]}");
			r |= catalog_vector_init(values, dimensions, &expected[index]);
		}
		assert_int_equal(r | catalog_buffer_print(&json, "]}%c", '\0'), 0);
		assert_int_equal(read_text(200, (char *)json.bytes, count, true), 0);
		assert_memory_equal(vectors, expected, count * sizeof *vectors);
		assert_int_equal(read_text(200, (char *)json.bytes, count % TEXTS_MAX + 1, true),
				 -EIO);
		json.bytes[below(&seed, json.len - 1)] = '\0';
		assert_int_equal(read_text(200, (char *)json.bytes, count, true), -EIO);
		catalog_buffer_close(&json);
	}
}

#define TWO(a, b) "{\"data\": [{\"index\": 0, \"embedding\": " a "}, {" b "}]}"

static void only_some_failures_may_be_caused_by_a_text(void **state)
{
	static const struct {
		unsigned status;
		int result;
		const char *body, *words;
	} cases[] = {
		{200, -EIO, "<html>", "not JSON"},
		{200, -EIO, "{\"data\": {\"a\": 1, \"b\": 2}}", "not JSON"},
		{200, -EIO, TWO("[1]", "\"index\": 0, \"embedding\": [1]"), "index"},
		{200, -EIO, TWO("[1]", "\"index\": -1, \"embedding\": [1]"), "index"},
		{200, -EIO, TWO("[1]", "\"index\": 2, \"embedding\": [1]"), "index"},
		{200, -EIO, TWO("[1, 2]", "\"embedding\": [1]"), "length"},
		{200, -EIO, TWO("[]", "\"embedding\": []"), "list of numbers"},
		{200, -EIO, TWO("{\"a\": 1}", "\"embedding\": [1]"), "list of numbers"},
		{200, -EIO, TWO("[NaN]", "\"embedding\": [1]"), "not JSON"},
		{200, -EINVAL, TWO("[1, null]", "\"embedding\": [1, 1]"), "not a number"},
		{200, -EINVAL, TWO("[0, 0.0]", "\"embedding\": [1, 1]"), "zero"},
		/* The next two are from llama.cpp. */
		{500, -EINVAL,
		 "{\"error\":{\"code\":500,\"message\":\"input (602 tokens) is too large to "
		 "process.\",\"type\":\"server_error\"}}",
		 "HTTP status 500: input (602 tokens) is too large"},
		{404, -EIO, "{\"error\":{\"message\":\"File Not Found\",\"code\":404}}", "/v1"},
		{400, -EINVAL, "{\"error\": \"two\\nlines\"}", "400: two lines"},
		{422, -EINVAL, "{\"detail\": \"too long\"}", "422: too long"},
		{401, -EIO, "", "401; check embedder-key-file"},
		{429, -EIO, "{\"message\": \"slow down\"}", "429: slow down"},
		{503, -EIO, "<html>", "503"},
		{307, -EIO, "", "redirects"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		if (read_text(cases[i].status, cases[i].body, 2, true) != cases[i].result ||
		    strstr(error.text, cases[i].words) == NULL)
			fail_msg("%s: %s", cases[i].body, error.text);
}

static void a_message_is_cut_between_characters_or_left_out(void **state)
{
	struct catalog_buffer json = {0};
	int r = catalog_buffer_print(&json, "{\"error\": \"");

	(void)state;
	for (int i = 0; i < 1000; i++)
		r |= catalog_buffer_print(&json, "\xc3\xa9");
	assert_int_equal(r | catalog_buffer_print(&json, "\"}%c", '\0'), 0);
	assert_int_equal(read_text(403, (char *)json.bytes, 1, true), -EIO);
	assert_true(catalog_utf8_is_text(error.text, strlen(error.text), false));
	assert_non_null(strstr(error.text, "\xc3\xa9; check"));
	assert_int_equal(read_text(500, (char *)json.bytes, 1, false), -EINVAL);
	assert_string_equal(error.text, "HTTP status 500");
	catalog_buffer_close(&json);
}

static unsigned wait_s(const char *field)
{
	const struct catalog_span span = {(const uint8_t *)field, strlen(field)};

	return node_embeddings_wait_s(span, 1000000000); /* 2001-09-09T01:46:40Z */
}

static void retry_after_is_a_number_or_a_date(void **state)
{
	(void)state;
	assert_int_equal(wait_s("20"), 20);
	assert_int_equal(wait_s("0"), 1);
	assert_int_equal(wait_s("99999999999999999999999"), NODE_EMBEDDINGS_WAIT_MAX_S);
	assert_int_equal(wait_s("Sun, 09 Sep 2001 01:47:00 GMT"), 20);
	assert_int_equal(wait_s("Sat, 08 Sep 2001 01:47:00 GMT"), 1);
	assert_int_equal(wait_s(""), 0);
	assert_int_equal(wait_s("20 minutes"), 0);
}

TEST_MAIN("embeddings", cmocka_unit_test(retry_after_is_a_number_or_a_date),
	  cmocka_unit_test(requests_have_the_prefix_and_an_optional_model),
	  cmocka_unit_test(generated_responses_give_each_text_its_vector),
	  cmocka_unit_test(only_some_failures_may_be_caused_by_a_text),
	  cmocka_unit_test(a_message_is_cut_between_characters_or_left_out))
