#include "node/http/percent.h"

#include <errno.h>
#include <string.h>
#include <unicode/uchar.h>

#include "catalog/base/buffer.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"

int node_http_percent_decode(const char *text, size_t len, unsigned flags, char *ret_text)
{
	size_t out = 0;

	for (size_t i = 0; i < len; i++) {
		int byte = catalog_url_escape(text + i, len - i);

		if (byte >= 0)
			i += 2;
		else if (text[i] == '+' && (flags & NODE_HTTP_PERCENT_FORM) != 0)
			byte = ' ';
		else if (text[i] != '%' || (flags & NODE_HTTP_PERCENT_LENIENT) != 0)
			byte = (unsigned char)text[i];
		if (byte <= 0)
			return -EBADMSG;
		ret_text[out++] = (char)byte;
	}
	ret_text[out] = '\0';
	return catalog_utf8_check(ret_text, out);
}

/* The length of the readable character whose escapes start text; 0 if there is none. */
static size_t decode_readable(const char *text, char ret_bytes[4])
{
	uint32_t character = 0;
	size_t len = catalog_url_character(text, ret_bytes, &character);

	return len > 1 &&
			       (U_GET_GC_MASK((UChar32)character) &
				(U_GC_L_MASK | U_GC_M_MASK | U_GC_ND_MASK)) != 0 &&
			       !u_hasBinaryProperty((UChar32)character,
						    UCHAR_DEFAULT_IGNORABLE_CODE_POINT)
		       ? len
		       : 0;
}

int node_http_percent_display(const char *text, struct catalog_buffer *out)
{
	const char *path = NULL; /* of the link that text is in */
	int r = catalog_buffer_reserve(out, strlen(text) + 1);

	while (r == 0 && *text != '\0') {
		char bytes[4];
		size_t len;

		if (*text == ' ')
			path = NULL;
		else if (path == NULL && strncmp(text, "://", 3) == 0)
			path = text + 3 + strcspn(text + 3, "/ ");
		len = path != NULL && text > path ? decode_readable(text, bytes) : 0;
		r = len > 0 ? catalog_buffer_append(out, bytes, len)
			    : catalog_buffer_append(out, text, 1);
		text += len > 0 ? 3 * len : 1;
	}
	return r;
}
