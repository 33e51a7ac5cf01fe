/* A form as the editor reads it, URL-encoded and multipart.  Every text must be UTF-8, and the
 * result must not depend on the size of the pieces, which the first byte gives. */
#include <string.h>

#include "catalog/base/utf8.h"
#include "tests/editor/http/connection.h"
#include "tests/fuzz/target.h"
#include "tools/editor/http/multipart.h"

static int collect(void *arg, struct catalog_span bytes)
{
	return catalog_buffer_append(arg, bytes.bytes, bytes.len);
}

static void check_fields(struct editor_fields *fields)
{
	require(editor_fields_finish(fields) == 0);
	require(catalog_utf8_check((const char *)fields->text.bytes, fields->text.len) == 0);
	for (size_t i = 0; i < fields->count; i++)
		require(editor_fields_at(fields, fields->items[i].name, 0) != NULL);
	editor_fields_close(fields);
}

/* Append the file, its name and the fields to ret_all.  Returns whether the body is valid. */
static bool parse(struct catalog_span body, size_t step, struct catalog_buffer *ret_all)
{
	struct editor_fields fields = {0};
	struct editor_multipart parser = {
		.fields = &fields, .text_max = 2000, .write = collect, .arg = ret_all};
	int r = editor_multipart_init(&parser, multipart_connection());

	for (size_t at = 0; r == 0 && at < body.len; at += step)
		r = editor_multipart_feed(
			&parser,
			(struct catalog_span){body.bytes + at,
					      step < body.len - at ? step : body.len - at});
	if (r == 0)
		r = editor_multipart_finish(&parser);
	require(catalog_utf8_is_text(parser.file_name, strlen(parser.file_name), false));
	require(strpbrk(parser.file_name, "/\\") == NULL);
	require(catalog_buffer_append(ret_all, parser.file_name, strlen(parser.file_name) + 1) ==
		0);
	require(catalog_buffer_append(ret_all, fields.text.bytes, fields.text.len) == 0);
	check_fields(&fields);
	editor_multipart_close(&parser);
	return r == 0;
}

/* As the start of a Cookie header, no input hides the cookie that follows it. */
static void check_cookies(struct catalog_span input)
{
	struct catalog_buffer header = {0}, cookies = {0};
	const char *value;

	require(catalog_buffer_append(&header, input.bytes,
				      strnlen((const char *)input.bytes, input.len)) == 0);
	require(catalog_buffer_append(&header, "; id=1", sizeof "; id=1") == 0);
	require(editor_fields_add_cookies(&cookies, (const char *)header.bytes) == 0);
	value = editor_fields_cookie(&cookies, "id");
	require(value != NULL && strchr(value, ';') == NULL);
	require(strcmp(value, "1") == 0 || memmem(input.bytes, input.len, "id=", 3) != NULL);
	catalog_buffer_close(&header);
	catalog_buffer_close(&cookies);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct catalog_buffer whole = {0}, pieces = {0};
	struct editor_fields fields = {0};
	struct catalog_span body;
	bool is_valid;

	if (size == 0)
		return 0;
	check_cookies((struct catalog_span){data, size});
	body = (struct catalog_span){data + 1, size - 1};
	(void)editor_fields_parse(&fields, body); /* the fields before an error remain */
	check_fields(&fields);
	is_valid = parse(body, size, &whole);
	require(parse(body, 1U + data[0], &pieces) == is_valid);
	require(!is_valid ||
		(whole.len == pieces.len && memcmp(whole.bytes, pieces.bytes, whole.len) == 0));
	catalog_buffer_close(&whole);
	catalog_buffer_close(&pieces);
	return 0;
}
