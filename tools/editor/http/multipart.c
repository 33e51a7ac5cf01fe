#include "tools/editor/http/multipart.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/utf8.h"

#define DISPOSITION "\r\nContent-Disposition:"

/* Find a parameter in a header line, which ends at CR or NUL.  Browsers write a quote in a value as
 * %22, and a backslash as it is. */
static bool find_parameter(const char *line, const char *name, struct catalog_span *ret_value)
{
	for (line += strcspn(line, ";\r"); *line == ';'; line += strcspn(line, ";\r")) {
		const char *key = line + 1 + strspn(line + 1, " \t");
		size_t key_len = strcspn(key, "=;\r"), len;
		bool is_quoted;

		line = key + key_len;
		if (*line != '=')
			continue;
		is_quoted = line[1] == '"';
		line += is_quoted ? 2 : 1;
		len = strcspn(line, is_quoted ? "\"\r" : "; \t\r");
		if (key_len == strlen(name) && strncasecmp(key, name, key_len) == 0) {
			*ret_value = (struct catalog_span){(const uint8_t *)line, len};
			return true;
		}
		line += len;
	}
	return false;
}

int editor_multipart_init(struct editor_multipart *parser, const char *content_type)
{
	struct catalog_span boundary;

	if (!find_parameter(content_type, "boundary", &boundary) || boundary.len == 0 ||
	    boundary.len > EDITOR_MULTIPART_BOUNDARY_MAX)
		return -EBADMSG;
	(void)snprintf(parser->delimiter, sizeof parser->delimiter, "\r\n--%.*s", (int)boundary.len,
		       (const char *)boundary.bytes); /* it fits */
	/* The first delimiter has no line break before it. */
	return catalog_buffer_append(&parser->pending, "\r\n", 2);
}

void editor_multipart_close(struct editor_multipart *parser)
{
	catalog_buffer_close(&parser->pending);
	catalog_buffer_close(&parser->value);
}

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

static int begin_part(struct editor_multipart *parser, const char *headers)
{
	const char *line = strcasestr(headers, DISPOSITION);
	struct catalog_span name, file;

	if (line == NULL || !find_parameter(line + 2, "name", &name) ||
	    name.len >= sizeof parser->name)
		return -EBADMSG;
	memcpy(parser->name, name.bytes, name.len);
	parser->name[name.len] = '\0';
	if (!find_parameter(line + 2, "filename", &file)) {
		parser->state = EDITOR_MULTIPART_TEXT;
	} else if (file.len == 0) {
		parser->state = EDITOR_MULTIPART_SKIPPED;
	} else if (parser->file_name[0] == '\0') {
		parser->state = EDITOR_MULTIPART_FILE;
		clean_file_name(file, parser->file_name);
	} else {
		return -EBADMSG;
	}
	return 0;
}

/* Each of the next two functions consumes the start of *rest.  -EAGAIN: more input is needed. */

static int read_headers(struct editor_multipart *parser, struct catalog_span *rest)
{
	char headers[EDITOR_MULTIPART_HEADERS_MAX];
	size_t len = rest->len < sizeof headers ? rest->len : sizeof headers;
	const uint8_t *end = memmem(rest->bytes, len, "\r\n\r\n", 4);

	if (len >= 2 && memcmp(rest->bytes, "--", 2) == 0) {
		parser->state = EDITOR_MULTIPART_END;
		return 0;
	}
	if (end == NULL)
		return len < sizeof headers ? -EAGAIN : -EBADMSG;
	len = (size_t)(end - rest->bytes);
	memcpy(headers, rest->bytes, len);
	headers[len] = '\0';
	*rest = (struct catalog_span){end + 4, rest->len - len - 4};
	return begin_part(parser, headers);
}

static int read_content(struct editor_multipart *parser, struct catalog_span *rest)
{
	size_t delimiter_len = strlen(parser->delimiter);
	const uint8_t *end = memmem(rest->bytes, rest->len, parser->delimiter, delimiter_len);
	struct catalog_span content = {rest->bytes, 0};
	bool is_text = parser->state == EDITOR_MULTIPART_TEXT;
	int r = 0;

	if (end != NULL)
		content.len = (size_t)(end - rest->bytes);
	else if (rest->len > delimiter_len) /* the remainder may start a delimiter */
		content.len = rest->len - delimiter_len;
	if (is_text &&
	    parser->fields->text.len + parser->value.len + content.len > parser->text_max)
		return -E2BIG;
	if (content.len > 0 && is_text)
		r = catalog_buffer_append(&parser->value, content.bytes, content.len);
	else if (content.len > 0 && parser->state == EDITOR_MULTIPART_FILE)
		r = parser->write(parser->arg, content);
	rest->bytes += content.len;
	rest->len -= content.len;
	if (r != 0 || end == NULL)
		return r != 0 ? r : -EAGAIN;
	rest->bytes += delimiter_len;
	rest->len -= delimiter_len;
	if (is_text)
		r = editor_fields_add(
			parser->fields,
			(struct catalog_span){(const uint8_t *)parser->name, strlen(parser->name)},
			catalog_buffer_span(&parser->value));
	parser->value.len = 0;
	parser->state = EDITOR_MULTIPART_HEADERS;
	return r;
}

int editor_multipart_feed(struct editor_multipart *parser, struct catalog_span bytes)
{
	int r = catalog_buffer_append(&parser->pending, bytes.bytes, bytes.len);
	struct catalog_span rest = catalog_buffer_span(&parser->pending);

	while (r == 0 && parser->state != EDITOR_MULTIPART_END)
		r = parser->state == EDITOR_MULTIPART_HEADERS ? read_headers(parser, &rest)
							      : read_content(parser, &rest);
	parser->pending.len = r == -EAGAIN ? rest.len : 0;
	if (r != -EAGAIN)
		return r;
	memmove(parser->pending.bytes, rest.bytes, rest.len);
	return 0;
}
