/* The parsers of forms, and the matching of routes. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "tests/editor/http/connection.h"
#include "tests/test.h"
#include "tools/editor/http/multipart.h"
#include "tools/editor/http/routes.h"

#define SEED      20240917U
#define PART      "--B\r\nContent-Disposition: form-data; "
#define TEXT_MAX  1000
#define LAST_PART "\r\n--B--\r\n"

struct result {
	struct editor_fields fields;
	struct catalog_buffer file;
	char file_name[EDITOR_MULTIPART_NAME_BYTES];
};

static struct catalog_span span_of(const char *text)
{
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

static int collect(void *arg, struct catalog_span bytes)
{
	return catalog_buffer_append(arg, bytes.bytes, bytes.len);
}

static int parse(struct catalog_span body, size_t step, struct result *result)
{
	struct editor_multipart parser = {.fields = &result->fields,
					  .text_max = TEXT_MAX,
					  .write = collect,
					  .arg = &result->file};
	int r = editor_multipart_init(&parser, multipart_connection());

	for (size_t at = 0; r == 0 && at < body.len; at += step)
		r = editor_multipart_feed(
			&parser,
			(struct catalog_span){body.bytes + at,
					      step < body.len - at ? step : body.len - at});
	if (r == 0)
		r = editor_multipart_finish(&parser);
	assert_int_equal(editor_fields_finish(&result->fields), 0);
	memcpy(result->file_name, parser.file_name, sizeof result->file_name);
	editor_multipart_close(&parser);
	return r;
}

static void close_result(struct result *result)
{
	editor_fields_close(&result->fields);
	catalog_buffer_close(&result->file);
}

static void repeated_fields_keep_their_order(void **state)
{
	struct editor_fields fields = {0};

	(void)state;
	assert_int_equal(editor_fields_parse(&fields, span_of("k=z+1&b&&k=%C3%a9%26&a=5%&k=a=%41")),
			 0);
	assert_int_equal(editor_fields_finish(&fields), 0);
	assert_int_equal(fields.count, 5);
	assert_string_equal(editor_fields_text(&fields, "k"), "z 1");
	assert_string_equal(editor_fields_at(&fields, "k", 1), "\xc3\xa9&");
	assert_string_equal(editor_fields_at(&fields, "k", 2), "a=A");
	assert_null(editor_fields_at(&fields, "k", 3));
	assert_string_equal(editor_fields_at(&fields, "b", 0), "");
	assert_string_equal(editor_fields_text(&fields, "a"), "5%");
	assert_null(editor_fields_at(&fields, "c", 0));
	editor_fields_close(&fields);
}

static void invalid_fields_are_refused(void **state)
{
	struct editor_fields fields = {0};

	(void)state;
	assert_int_equal(editor_fields_parse(&fields, span_of("a=%00")), -EBADMSG);
	assert_int_equal(editor_fields_parse(&fields, span_of("%ff=a")), -EBADMSG);
	for (size_t i = 0; i < EDITOR_FIELDS_MAX; i++)
		assert_int_equal(editor_fields_parse(&fields, span_of("a")), 0);
	assert_int_equal(editor_fields_parse(&fields, span_of("a")), -E2BIG);
	editor_fields_close(&fields);
}

/* Random content that resembles the delimiter arrives unchanged, in pieces of any size. */
static void content_survives_any_split(void **state)
{
	static const char *const pieces[] = {"\r", "\n", "\r\n", "-", "\r\n--", "xB", "\r\n\r\n"};
	unsigned seed = SEED;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < 2000; round++) {
		struct catalog_buffer text = {0}, body = {0};
		struct result result = {0};
		const char *content;

		for (int n = rand_r(&seed) % 40; n > 0; n--)
			assert_int_equal(collect(&text, span_of(pieces[rand_r(&seed) % 7])), 0);
		assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
		content = (const char *)text.bytes;
		assert_int_equal(
			catalog_buffer_print(&body,
					     PART "filename=\"a;b\"; name=\"f\"\r\n\r\n%s\r\n" PART
						  "name=\"t\"\r\n\r\n%s" LAST_PART,
					     content, content),
			0);
		assert_int_equal(
			parse(catalog_buffer_span(&body), 1 + (size_t)rand_r(&seed) % 90, &result),
			0);
		assert_string_equal(editor_fields_at(&result.fields, "t", 0), content);
		assert_int_equal(result.fields.count, 1);
		assert_string_equal(result.file_name, "a;b");
		assert_int_equal(catalog_buffer_append(&result.file, "", 1), 0);
		assert_string_equal((const char *)result.file.bytes, content);
		close_result(&result);
		catalog_buffer_close(&text);
		catalog_buffer_close(&body);
	}
}

static void parts_are_checked(void **state)
{
	static const struct {
		const char *before, *after, *file_name;
		int padding, code;
	} cases[] = {
		{"name=\"f\"; filename=\"C:\\d/e\\a\t\xff.csv\"\r\n\r\n", LAST_PART, "a__.csv", 1,
		 0},
		{"name=\"f\"; filename=\"\"\r\n\r\n", LAST_PART, "", 1, 0},
		{"name=\"f\"; filename=\"a\"\r\n\r\n",
		 "\r\n" PART "name=\"f\"; filename=\"b\"\r\n\r\n" LAST_PART, "a", 1, -EBADMSG},
		{"filename=\"a\"\r\n\r\n", LAST_PART, "", 1, -EBADMSG},
		{"name=\"t\"\r\n\r\n", "\r\n--B", "", 1, -EBADMSG},
		{"name=\"t\"\r\n\r\n", LAST_PART, "", TEXT_MAX + 1, -E2BIG},
		{"name=\"t\"", "\r\n\r\n" LAST_PART, "", EDITOR_MULTIPART_BUFFER_BYTES, -EBADMSG},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_buffer body = {0};
		struct result result = {0};

		assert_int_equal(catalog_buffer_print(&body, PART "%s%*s%s", cases[i].before,
						      cases[i].padding, "", cases[i].after),
				 0);
		assert_int_equal(parse(catalog_buffer_span(&body), 50, &result), cases[i].code);
		assert_string_equal(result.file_name, cases[i].file_name);
		close_result(&result);
		catalog_buffer_close(&body);
	}
}

static void only_a_whole_body_is_accepted(void **state)
{
	static const char body[] = PART "name=\"e\"\r\n\r\n\r\n" PART "name=\"k\"\r\n\r\n1\r\n" PART
					"name=\"k\"\r\n\r\n2\r\n" PART
					"name=\"f\"; filename=\"水 %22.csv\"\r\n\r\n" LAST_PART;

	(void)state;
	for (size_t len = 0; len < sizeof body; len++)
		for (size_t step = 1; step <= 256; step *= 2) {
			struct result result = {0};
			bool is_whole = len >= strlen(body) - strlen("\r\n");

			assert_int_equal(parse((struct catalog_span){(const uint8_t *)body, len},
					       step, &result),
					 is_whole ? 0 : -EBADMSG);
			if (is_whole) {
				assert_int_equal(result.fields.count, 3);
				assert_string_equal(editor_fields_at(&result.fields, "e", 0), "");
				assert_string_equal(editor_fields_at(&result.fields, "k", 1), "2");
				assert_string_equal(result.file_name, "水 \".csv");
			}
			close_result(&result);
		}
}

static void add_other_cookies(struct catalog_buffer *header, unsigned *seed)
{
	static const char *const pieces[] = {";",     " ",     "\t",   "\"",       "=",
					     ",",     "\\",    "\xff", "%s",       "id;",
					     "xid=1", "idx=2", "ID=3", "a=b, id=4"};

	for (int n = rand_r(seed) % 20; n > 0; n--)
		assert_int_equal(
			collect(header, span_of(pieces[(size_t)rand_r(seed) % COUNT(pieces)])), 0);
}

static void other_cookies_neither_hide_nor_replace_ours(void **state)
{
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 2000; round++) {
		struct catalog_buffer cookies = {0};

		for (int line = 0; line < 3; line++) {
			struct catalog_buffer header = {0};

			add_other_cookies(&header, &seed);
			if (line > 0)
				assert_int_equal(catalog_buffer_print(&header, "; id=v%d=;", line),
						 0);
			add_other_cookies(&header, &seed);
			assert_int_equal(catalog_buffer_append(&header, "", 1), 0);
			assert_int_equal(
				editor_fields_add_cookies(&cookies, (const char *)header.bytes), 0);
			if (line == 0)
				assert_null(editor_fields_cookie(&cookies, "id"));
			else
				assert_string_equal(editor_fields_cookie(&cookies, "id"), "v1=");
			catalog_buffer_close(&header);
		}
		catalog_buffer_close(&cookies);
	}
}

static void routes_match_one_safe_segment(void **state)
{
	static const struct editor_route routes[] = {
		{.method = "GET", .path = "/drafts/{draft}"},
		{.method = "GET", .path = "/drafts/new"},
		{.method = "POST", .path = "/drafts/{draft}/form"},
		{0},
	};
	static const struct editor_module module = {.routes = routes};
	const struct editor_module *const modules[] = {&module, NULL};
	static const char *const unknown[] = {"/drafts/", "/drafts/..", "/drafts/a%2f",
					      "/drafts/a/b"};
	char segment[EDITOR_SEGMENT_BYTES], path[200];
	const struct editor_route *route;

	(void)state;
	assert_int_equal(editor_routes_find(modules, "POST", "/drafts/a-1/form", &route, segment),
			 0);
	assert_string_equal(segment, "a-1");
	assert_int_equal(editor_routes_find(modules, "GET", "/drafts/new", &route, segment), 0);
	assert_ptr_equal(route, &routes[1]);
	assert_int_equal(editor_routes_find(modules, "POST", "/drafts/a", &route, segment),
			 -ENOTSUP);
	for (size_t i = 0; i < sizeof unknown / sizeof *unknown; i++)
		assert_int_equal(editor_routes_find(modules, "GET", unknown[i], &route, segment),
				 -ENOENT);
	(void)snprintf(path, sizeof path, "/drafts/%0*d", EDITOR_SEGMENT_BYTES, 1); /* it fits */
	assert_int_equal(editor_routes_find(modules, "GET", path, &route, segment), -ENOENT);
}

TEST_MAIN("editor forms", cmocka_unit_test(repeated_fields_keep_their_order),
	  cmocka_unit_test(invalid_fields_are_refused),
	  cmocka_unit_test(content_survives_any_split), cmocka_unit_test(parts_are_checked),
	  cmocka_unit_test(only_a_whole_body_is_accepted),
	  cmocka_unit_test(other_cookies_neither_hide_nor_replace_ours),
	  cmocka_unit_test(routes_match_one_safe_segment))
