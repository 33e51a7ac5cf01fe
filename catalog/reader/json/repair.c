#include "catalog/reader/json/repair.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#define SPACE " \t\r\n"

static bool begins(struct catalog_span text, size_t at, const char *with)
{
	size_t len = strlen(with);

	return text.len - at >= len && memcmp(text.bytes + at, with, len) == 0;
}

/* What to write for the part of a string at at, and how long that is; 0 if it is right as it is. */
static size_t mend_in_string(struct catalog_span text, size_t at, char ret_mended[8])
{
	uint8_t byte = text.bytes[at];

	ret_mended[0] = '\0';
	if (begins(text, at, "\\u0000"))
		return strlen("\\u0000");
	if (byte >= ' ')
		return 0;
	if (byte != '\0')
		snprintf(ret_mended, 8, "\\u%04x", byte);
	return 1;
}

/* The same between strings. */
static size_t mend_between(struct catalog_span text, size_t at, char ret_mended[8])
{
	static const char *const nothings[] = {"NaN", "-NaN", "Infinity", "-Infinity", "undefined"};
	size_t next = at + 1;

	snprintf(ret_mended, 8, "null");
	for (size_t i = 0; i < sizeof nothings / sizeof *nothings; i++)
		if (begins(text, at, nothings[i]))
			return strlen(nothings[i]);
	ret_mended[0] = '\0';
	if (text.bytes[at] == '\0') /* some programs fill up a file with these */
		return 1;
	if (text.bytes[at] != ',')
		return 0;
	while (next < text.len && text.bytes[next] != '\0' &&
	       strchr(SPACE, text.bytes[next]) != NULL)
		next++;
	return next < text.len && (text.bytes[next] == ']' || text.bytes[next] == '}');
}

static int mend(struct catalog_span text, struct catalog_buffer *mended)
{
	bool is_in_string = false;
	size_t done = 0;
	int r = 0;

	for (size_t at = 0; r == 0 && at < text.len;) {
		char piece[8];
		size_t len = is_in_string ? mend_in_string(text, at, piece)
					  : mend_between(text, at, piece);

		if (len > 0) {
			r = catalog_buffer_append(mended, text.bytes + done, at - done);
			if (r == 0)
				r = catalog_buffer_append(mended, piece, strlen(piece));
			at += len;
			done = at;
			continue;
		}
		if (text.bytes[at] == '"')
			is_in_string = !is_in_string;
		at += is_in_string && text.bytes[at] == '\\' ? 2 : 1;
	}
	if (r == 0 && done > 0)
		r = catalog_buffer_append(mended, text.bytes + done, text.len - done);
	return r;
}

int catalog_reader_repair_read(struct catalog_span text, struct catalog_value **ret_value,
			       struct catalog_json_error *ret_error)
{
	struct catalog_buffer mended = {0};
	int r = catalog_json_read(text, ret_value, ret_error);

	if (r != -EBADMSG)
		return r;
	r = mend(text, &mended);
	if (r == 0)
		r = mended.len == 0
			    ? -EBADMSG
			    : catalog_json_read(catalog_buffer_span(&mended), ret_value, NULL);
	catalog_buffer_close(&mended);
	return r;
}
