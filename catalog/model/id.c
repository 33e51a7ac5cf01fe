#include "catalog/model/id.h"

#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/buffer.h"
#include "catalog/base/digest.h"
#include "catalog/base/utf8.h"

/* White space of Unicode, the byte order mark, and what has no width. */
static bool is_space(uint32_t c)
{
	return catalog_utf8_is_space(c) || c == 0x200b || c == 0xfeff;
}

static bool is_control(uint32_t c)
{
	return c < 0x20 || (c >= 0x7f && c <= 0x9f) || (c >= 0x200c && c <= 0x200f) ||
	       (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
}

/* Whether a text is an id as it stands, in ASCII, as most are. */
static bool is_plain(const char *text, size_t len)
{
	size_t i = 0;

	while (i < len && text[i] > ' ' && text[i] < 0x7f)
		i++;
	return i == len && len > 0 && len <= CATALOG_ID_BYTES_MAX;
}

int catalog_id_check(const char *id)
{
	size_t len = strnlen(id, CATALOG_ID_BYTES_MAX + 1);

	if (len == 0 || len > CATALOG_ID_BYTES_MAX)
		return -EBADMSG;
	if (is_plain(id, len))
		return 0;
	for (size_t i = 0; i < len;) {
		uint32_t c = 0;
		int n = catalog_utf8_next(id + i, len - i, &c);

		if (n < 0 || is_space(c) || is_control(c))
			return -EBADMSG;
		i += (size_t)n;
	}
	return 0;
}

int catalog_id_make(const char *text, char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	enum { HASH_DIGITS = 16, KEPT = CATALOG_ID_BYTES_MAX - HASH_DIGITS - 1 };
	struct catalog_buffer id = {0};
	size_t len = strlen(text);
	bool gap = false;
	int r = 0;

	if (is_plain(text, len)) {
		memmove(ret_id, text, len + 1);
		return 0;
	}
	for (size_t i = 0; i < len && r == 0;) {
		uint32_t c = 0;
		int n = catalog_utf8_next(text + i, len - i, &c);

		if (n < 0) {
			r = -EBADMSG;
			break;
		}
		if (is_space(c)) {
			gap = id.len > 0;
		} else if (!is_control(c)) {
			if (gap)
				r = catalog_buffer_append(&id, "-", 1);
			gap = false;
			if (r == 0)
				r = catalog_buffer_append(&id, text + i, (size_t)n);
		}
		i += (size_t)n;
	}
	if (r == 0 && id.len == 0)
		r = -EBADMSG;
	if (r != 0)
		goto out;
	if (id.len > CATALOG_ID_BYTES_MAX) {
		char hex[CATALOG_HASH_HEX_BYTES];
		size_t kept = KEPT;

		catalog_digest(id.bytes, id.len, hex);
		kept = catalog_utf8_start(id.bytes, kept);
		id.len = kept;
		r = catalog_buffer_print(&id, "-%.*s", HASH_DIGITS, hex);
		if (r != 0)
			goto out;
	}
	memcpy(ret_id, id.bytes, id.len);
	ret_id[id.len] = '\0';
out:
	catalog_buffer_close(&id);
	return r;
}
