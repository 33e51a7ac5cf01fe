#include "tools/editor/http/fields.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "node/http/percent.h"
#include "node/wipe.h"

/* Append a name or value, and a NUL. */
static int append_text(struct catalog_buffer *text, struct catalog_span from, bool is_encoded)
{
	const unsigned flags = NODE_HTTP_PERCENT_FORM | NODE_HTTP_PERCENT_LENIENT;
	const char *in = from.len > 0 ? (const char *)from.bytes : "";
	char *out;
	int r;

	if (catalog_buffer_reserve(
		    text, from.len + 1 + (text->len == 0 ? NODE_WIPE_RESERVED_BYTES : 0)) != 0)
		return -ENOMEM;
	out = (char *)text->bytes + text->len;
	if (is_encoded) {
		r = node_http_percent_decode(in, from.len, flags, out);
	} else {
		memcpy(out, in, from.len);
		out[from.len] = '\0';
		r = strlen(out) == from.len ? catalog_utf8_check(out, from.len) : -EBADMSG;
	}
	if (r == 0)
		text->len += strlen(out) + 1;
	return r;
}

static int add(struct editor_fields *fields, struct catalog_span name, struct catalog_span value,
	       bool is_encoded)
{
	size_t len = fields->text.len;
	int r = fields->count < EDITOR_FIELDS_MAX ? append_text(&fields->text, name, is_encoded)
						  : -E2BIG;

	if (r == 0)
		r = append_text(&fields->text, value, is_encoded);
	if (r == 0)
		fields->count++;
	else
		fields->text.len = len;
	return r;
}

int editor_fields_add(struct editor_fields *fields, struct catalog_span name,
		      struct catalog_span value)
{
	return add(fields, name, value, false);
}

/* Take the bytes before a separator from text, and skip the separator. */
static struct catalog_span take_until(struct catalog_span *text, char separator)
{
	const uint8_t *end = memchr(text->bytes, separator, text->len);
	struct catalog_span part = {text->bytes,
				    end != NULL ? (size_t)(end - text->bytes) : text->len};

	text->bytes += part.len + (end != NULL);
	text->len -= part.len + (end != NULL);
	return part;
}

int editor_fields_parse(struct editor_fields *fields, struct catalog_span text)
{
	int r = 0;

	while (r == 0 && text.len > 0) {
		struct catalog_span value = take_until(&text, '&');

		if (value.len > 0) {
			struct catalog_span name = take_until(&value, '=');

			r = add(fields, name, value, true);
		}
	}
	return r;
}

/* By name, then in the order of arrival. */
static int compare(const void *a, const void *b)
{
	const struct editor_field *one = a, *other = b;
	int order = strcmp(one->name, other->name);

	return order != 0 ? order : (one->name > other->name) - (one->name < other->name);
}

int editor_fields_finish(struct editor_fields *fields)
{
	const char *at = (const char *)fields->text.bytes;

	if (fields->count == 0)
		return 0;
	fields->items = calloc(2 * fields->count, sizeof *fields->items);
	if (fields->items == NULL) {
		editor_fields_close(fields);
		return -ENOMEM;
	}
	for (size_t i = 0; i < fields->count; i++) {
		fields->items[i] = (struct editor_field){at, at + strlen(at) + 1};
		fields->items[fields->count + i] = fields->items[i];
		at = fields->items[i].value + strlen(fields->items[i].value) + 1;
	}
	qsort(fields->items + fields->count, fields->count, sizeof *fields->items, compare);
	return 0;
}

void editor_fields_close(struct editor_fields *fields)
{
	free(fields->items);
	node_wipe_close(&fields->text);
	*fields = (struct editor_fields){0};
}

const char *editor_fields_at(const struct editor_fields *fields, const char *name, size_t i)
{
	const struct editor_field *sorted;
	size_t low = 0, high = fields->count;

	if (fields->items == NULL)
		return NULL;
	sorted = fields->items + fields->count;
	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (strcmp(sorted[middle].name, name) < 0)
			low = middle + 1;
		else
			high = middle;
	}
	return i < fields->count - low && strcmp(sorted[low + i].name, name) == 0
		       ? sorted[low + i].value
		       : NULL;
}

const char *editor_fields_text(const struct editor_fields *fields, const char *name)
{
	const char *value = editor_fields_at(fields, name, 0);

	return value != NULL ? value : "";
}

int editor_fields_add_cookies(struct catalog_buffer *cookies, const char *header)
{
	int r = 0;

	while (r == 0 && *(header += strspn(header, "; \t")) != '\0') {
		size_t len = strcspn(header, ";");

		r = catalog_buffer_print(cookies, "%.*s%c", (int)len, header, '\0');
		header += len;
	}
	return r;
}

const char *editor_fields_cookie(const struct catalog_buffer *cookies, const char *name)
{
	const char *all = (const char *)cookies->bytes;
	size_t len = strlen(name);

	for (size_t at = 0; at < cookies->len; at += strlen(all + at) + 1)
		if (strncmp(all + at, name, len) == 0 && all[at + len] == '=')
			return all + at + len + 1;
	return NULL;
}
