/* catalog/base/json.c - values as JSON text; catalog/base/json_read.c reads it. */
#include "catalog/base/json.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/scan.h"
#include "catalog/base/utf8.h"

#define INDENT_SPACES 2
#define NUMBER_BYTES  40
#define SURE_DIGITS   15      /* that a double keeps of any decimal number */
#define PARTS         1048576 /* of one, a power of two: see write_exact() */

/* Inline, so that a constant, as most are, is stored without a call. */
static inline int put(struct catalog_buffer *buffer, const char *text)
{
	size_t len = strlen(text);
	int r = catalog_buffer_reserve(buffer, len);

	if (r == 0) {
		memcpy(buffer->bytes + buffer->len, text, len);
		buffer->len += len;
	}
	return r;
}

/* What stands for a byte inside a JSON string, or NULL if it stands for itself. */
static const char *escape_of(unsigned char byte, char room[8])
{
	switch (byte) {
	case '"': return "\\\"";
	case '\\': return "\\\\";
	case '\b': return "\\b";
	case '\f': return "\\f";
	case '\n': return "\\n";
	case '\r': return "\\r";
	case '\t': return "\\t";
	default: break;
	}
	if (byte >= 0x20 && byte != 0x7f)
		return NULL;
	(void)snprintf(room, 8, "\\u%04x", byte); /* six characters */
	return room;
}

/* How many bytes stand for themselves before the first that does not. */
static size_t plain_len(const char *text, size_t len)
{
	static const struct catalog_scan plain = {{'"', '\\', 0x7f, 0x7f}, .below = ' '};

	return catalog_scan_len(text, len, &plain);
}

static int write_valid(const char *text, size_t len, struct catalog_buffer *buffer)
{
	size_t done = plain_len(text, len);
	char room[8];
	int r = catalog_buffer_reserve(buffer, done + 2);

	if (r != 0)
		return r;
	buffer->bytes[buffer->len++] = '"';
	if (done > 0)
		memcpy(buffer->bytes + buffer->len, text, done);
	buffer->len += done;
	if (done == len) { /* most are plain */
		buffer->bytes[buffer->len++] = '"';
		return 0;
	}

	while (r == 0 && done < len) {
		size_t plain = plain_len(text + done, len - done);

		r = catalog_buffer_append(buffer, text + done, plain);
		done += plain;
		if (r == 0 && done < len)
			r = put(buffer, escape_of((unsigned char)text[done++], room));
	}
	return r != 0 ? r : put(buffer, "\"");
}

/* A reader refuses the whole document for one byte that is not UTF-8, so U+FFFD replaces it. */
static int write_string(const char *text, size_t len, struct catalog_buffer *buffer)
{
	struct catalog_buffer valid = {0};
	int r = 0;

	if (catalog_utf8_check(text, len) == 0)
		return write_valid(text, len, buffer);
	for (size_t at = 0; r == 0 && at < len;) {
		uint32_t character;
		int n = catalog_utf8_next(text + at, len - at, &character);

		r = n > 0 ? catalog_buffer_append(&valid, text + at, (size_t)n)
			  : put(&valid, "\xef\xbf\xbd");
		at += n > 0 ? (size_t)n : 1;
	}
	if (r == 0)
		r = write_valid((const char *)valid.bytes, valid.len, buffer);
	catalog_buffer_close(&valid);
	return r;
}

/* Write the digits of a number so that they end before end.  Returns where they begin. */
static char *put_digits(uint64_t number, char *end)
{
	do
		*--end = (char)('0' + number % 10);
	while ((number /= 10) > 0);
	return end;
}

static int write_int(int64_t number, struct catalog_buffer *buffer)
{
	char text[NUMBER_BYTES], *end = text + sizeof text;
	char *start = put_digits(number < 0 ? -(uint64_t)number : (uint64_t)number, end);

	if (number < 0)
		*--start = '-';
	return catalog_buffer_append(buffer, start, (size_t)(end - start));
}

/* The text of a number that few decimal digits tell exactly, as most scores are; else NULL. */
static const char *write_exact(double d, char text[NUMBER_BYTES])
{
	char *point = text + NUMBER_BYTES / 2, *end = point + 1, *start;
	uint64_t parts;

	if (d < 1 || d > UINT32_MAX)
		return NULL;
	parts = (uint64_t)(d * PARTS);
	if ((double)parts != d * PARTS)
		return NULL;
	start = put_digits(parts / PARTS, point);
	*point = '.';
	do {
		parts = parts % PARTS * 10;
		*end++ = (char)('0' + parts / PARTS);
	} while (parts % PARTS != 0 && end - start <= SURE_DIGITS);
	*end = '\0';
	return parts % PARTS == 0 ? start : NULL;
}

/* The shortest text that reads back as d, with a point, and ".0" or an exponent where it is
 * integral, so that it reads back as a double. */
static int write_double(double d, struct catalog_buffer *buffer)
{
	char text[NUMBER_BYTES];
	const char *exact = write_exact(d, text);
	int digits;
	char *c;

	if (exact != NULL)
		return put(buffer, exact);
	for (digits = 15; digits <= 17; digits++) {
		(void)snprintf(text, sizeof text, "%.*g", digits, d); /* at most 24 characters */
		if (strtod(text, NULL) == d)
			break;
	}
	for (c = text; *c != '\0'; c++)
		if (strchr("0123456789+-eE", *c) == NULL)
			*c = '.'; /* the locale's point */
	if (strpbrk(text, ".eE") == NULL)
		(void)strncat(text, ".0", 3);
	return put(buffer, text);
}

static int new_line(enum catalog_json_style style, int depth, struct catalog_buffer *buffer)
{
	if (style == CATALOG_JSON_COMPACT)
		return 0;
	return catalog_buffer_print(buffer, "\n%*s", depth * INDENT_SPACES, "");
}

static int write_value(const struct catalog_value *value, enum catalog_json_style style, int depth,
		       struct catalog_buffer *buffer);

static int write_children(const struct catalog_value *value, enum catalog_json_style style,
			  int depth, struct catalog_buffer *buffer)
{
	size_t i, count = catalog_value_count(value);
	int r = 0;

	for (i = 0; r == 0 && i < count; i++) {
		const char *key;
		const struct catalog_value *child = catalog_value_at(value, i, &key);

		if (i > 0)
			r = put(buffer, ",");
		if (r == 0)
			r = new_line(style, depth + 1, buffer);
		if (r == 0 && key != NULL)
			r = write_string(key, strlen(key), buffer);
		if (r == 0 && key != NULL)
			r = style == CATALOG_JSON_COMPACT ? put(buffer, ":") : put(buffer, ": ");
		if (r == 0)
			r = write_value(child, style, depth + 1, buffer);
	}
	if (r == 0 && count > 0)
		r = new_line(style, depth, buffer);
	return r;
}

static int write_value(const struct catalog_value *value, enum catalog_json_style style, int depth,
		       struct catalog_buffer *buffer)
{
	bool map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	int r;

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return put(buffer, "null");
	case CATALOG_VALUE_BOOL: return put(buffer, catalog_value_bool(value) ? "true" : "false");
	case CATALOG_VALUE_INT: return write_int(catalog_value_int(value), buffer);
	case CATALOG_VALUE_DOUBLE: return write_double(catalog_value_double(value), buffer);
	case CATALOG_VALUE_STRING:
		return write_string(catalog_value_text(value), catalog_value_text_len(value),
				    buffer);
	case CATALOG_VALUE_LIST:
	case CATALOG_VALUE_MAP: break;
	}
	r = put(buffer, map ? "{" : "[");
	if (r == 0)
		r = write_children(value, style, depth, buffer);
	return r != 0 ? r : put(buffer, map ? "}" : "]");
}

int catalog_json_write(const struct catalog_value *value, enum catalog_json_style style,
		       struct catalog_buffer *buffer)
{
	size_t len = buffer->len;
	int r;

	r = write_value(value, style, 0, buffer);
	if (r != 0)
		buffer->len = len;
	return r;
}
