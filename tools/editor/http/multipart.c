#include "tools/editor/http/multipart.h"

#include <errno.h>
#include <string.h>

#include <microhttpd.h>

#include "catalog/base/span.h"
#include "catalog/base/utf8.h"

static bool is_direction_control(uint32_t c)
{
	return (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
}

/* A long name loses its start, because the extension matters more. */
static void clean_file_name(struct catalog_span given, char ret_name[EDITOR_MULTIPART_NAME_BYTES])
{
	const char *text = (const char *)given.bytes;
	size_t at = given.len, len = 0;

	while (at > 0 && text[at - 1] != '/' && text[at - 1] != '\\' &&
	       given.len - at < EDITOR_MULTIPART_NAME_BYTES - 1)
		at--;
	while (at < given.len) {
		uint32_t c;
		int n = catalog_utf8_next(text + at, given.len - at, &c);

		if (given.len - at >= 3 &&
		    memcmp(text + at, "%22", 3) == 0) { /* as browsers escape it */
			c = '"';
			n = 3;
		}
		if (n > 0 && catalog_utf8_is_text(text + at, (size_t)n, false) &&
		    !is_direction_control(c))
			len += catalog_utf8_write(c, ret_name + len);
		else
			ret_name[len++] = '_';
		at += n > 0 ? (size_t)n : 1;
	}
	if (len == 0)
		ret_name[len++] = '_';
	ret_name[len] = '\0';
}

static int end_part(struct editor_multipart *parser)
{
	return parser->is_text ? editor_fields_add(parser->fields, catalog_span_of(parser->name),
						   catalog_buffer_span(&parser->value))
			       : 0;
}

/* libmicrohttpd reports a part as empty if its content has not arrived yet, and then reports it
 * again.  A part therefore replaces an empty one of the same name just before it. */
static int begin_part(struct editor_multipart *parser, const char *name, const char *file_name)
{
	int r = 0;

	if (name == NULL || name[0] == '\0' || strlen(name) >= sizeof parser->name)
		return -EBADMSG;
	if (parser->has_content || strcmp(name, parser->name) != 0)
		r = end_part(parser);
	else if (parser->is_file)
		parser->file_name[0] = '\0';
	memcpy(parser->name, name, strlen(name) + 1);
	parser->value.len = 0;
	parser->is_text = file_name == NULL;
	parser->is_file = file_name != NULL && file_name[0] != '\0';
	if (parser->is_file && parser->file_name[0] != '\0')
		return -EBADMSG;
	if (parser->is_file)
		clean_file_name(catalog_span_of(file_name), parser->file_name);
	return r;
}

static enum MHD_Result on_part(void *arg, enum MHD_ValueKind kind, const char *name,
			       const char *file_name, const char *type, const char *coding,
			       const char *data, uint64_t offset, size_t len)
{
	struct editor_multipart *parser = arg;
	int r = offset == 0 ? begin_part(parser, name, file_name) : 0;

	(void)kind, (void)type, (void)coding;
	parser->has_content = offset + len > 0;
	if (r == 0 && parser->is_text)
		r = parser->fields->text.len + parser->value.len + len > parser->text_max
			    ? -E2BIG
			    : catalog_buffer_append(&parser->value, data, len);
	else if (r == 0 && parser->is_file && len > 0)
		r = parser->write(parser->arg, (struct catalog_span){(const uint8_t *)data, len});
	parser->error = r;
	return r == 0 ? MHD_YES : MHD_NO;
}

int editor_multipart_init(struct editor_multipart *parser, struct MHD_Connection *connection)
{
	parser->reader = MHD_create_post_processor(connection, EDITOR_MULTIPART_BUFFER_BYTES,
						   on_part, parser);
	return parser->reader != NULL ? 0 : -EBADMSG;
}

void editor_multipart_close(struct editor_multipart *parser)
{
	(void)MHD_destroy_post_processor(parser->reader); /* it accepts NULL */
	catalog_buffer_close(&parser->value);
}

int editor_multipart_feed(struct editor_multipart *parser, struct catalog_span bytes)
{
	if (MHD_post_process(parser->reader, (const char *)bytes.bytes, bytes.len) == MHD_YES)
		return 0;
	return parser->error != 0 ? parser->error : -EBADMSG;
}

int editor_multipart_finish(struct editor_multipart *parser)
{
	bool is_complete = MHD_destroy_post_processor(parser->reader) == MHD_YES;

	parser->reader = NULL;
	/* libmicrohttpd also accepts a body without any boundary. */
	return is_complete && parser->name[0] != '\0' ? end_part(parser) : -EBADMSG;
}
