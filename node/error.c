#include "node/error.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <uv.h>

#include "catalog/base/utf8.h"

/* Bytes that are no character are "?": a limit such as "%.40s" cuts within one, and who reads JSON
 * refuses all of a text that has half of one. */
static void mend(char *text)
{
	size_t len = strlen(text), at = 0;

	while (at < len) {
		uint32_t character;
		int n = catalog_utf8_next(text + at, len - at, &character);

		if (n <= 0)
			text[at] = '?';
		at += n > 0 ? (size_t)n : 1;
	}
}

int node_error_set(struct node_error *ret_error, int code, const char *format, ...)
{
	va_list args;

	assert(code < 0);
	if (ret_error == NULL)
		return code;
	va_start(args, format);
	/* A sentence that is too long is cut: it informs people, nothing reads it. */
	(void)vsnprintf(ret_error->text, sizeof ret_error->text, format, args);
	va_end(args);
	mend(ret_error->text);
	return code;
}

const char *node_error_words(int code)
{
	assert(code < 0);
	/* Those of ours that libuv does not know: it would make words up, and never free them. */
	switch (-code) {
	case EBADMSG: return "damaged data or wrong format";
	case EKEYREJECTED: return "wrong key or invalid signature";
	case ENOKEY: return "required key not available";
	case EOVERFLOW: return "number too large";
	case ESTALE: return "older than the stored version";
	case -UV_EAI_AGAIN: return "temporary failure in name resolution";
	case -UV_EAI_NONAME: return "unknown host name";
	default: return uv_strerror(code);
	}
}
