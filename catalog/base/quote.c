#include "catalog/base/quote.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unicode/uchar.h>

#include "catalog/base/url.h"
#include "catalog/base/utf8.h"

#define PLAIN "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:"

/* The number of bytes of the character at text, or 0 if it cannot be shown between single quotes.
 * A line feed must stay there, because command substitution would remove it. */
static size_t literal_len(const char *text)
{
	uint32_t c;
	int len = catalog_utf8_next(text, strnlen(text, 4), &c);

	if (len <= 0)
		return 0;
	if (c == ' ' || c == '\n' ||
	    (u_isgraph((UChar32)c) &&
	     !u_hasBinaryProperty((UChar32)c, UCHAR_DEFAULT_IGNORABLE_CODE_POINT)))
		return (size_t)len;
	return 0;
}

/* Append a call of printf for the invisible bytes at *text, and move past them.  Debian's sh does
 * not have $'...'. */
static int append_invisible(const char **text, struct catalog_buffer *out)
{
	int r = catalog_buffer_print(out, "'\"$(printf '");

	for (; r == 0 && **text != '\0' && literal_len(*text) == 0; ++*text)
		r = catalog_buffer_print(out, "\\%03o", (unsigned char)**text);
	return r == 0 ? catalog_buffer_print(out, "')\"'") : r;
}

int catalog_quote_shell(const char *text, struct catalog_buffer *out)
{
	int r;

	if (text[0] != '\0' && text[strspn(text, PLAIN)] == '\0')
		return catalog_buffer_append(out, text, strlen(text));
	r = catalog_buffer_append(out, "'", 1);
	while (r == 0 && *text != '\0') {
		size_t len = literal_len(text);

		if (len == 0)
			r = append_invisible(&text, out);
		else if (*text == '\'')
			r = catalog_buffer_print(out, "'\\''");
		else
			r = catalog_buffer_append(out, text, len);
		text += len;
	}
	return r == 0 ? catalog_buffer_append(out, "'", 1) : r;
}

const char *catalog_quote_word(char room[CATALOG_QUOTE_WORD_BYTES], const char *format, ...)
{
	struct catalog_buffer word = {0};
	va_list arguments;
	bool fits;

	va_start(arguments, format);
	fits = vsnprintf(room, CATALOG_QUOTE_WORD_BYTES, format, arguments) <
	       CATALOG_QUOTE_WORD_BYTES;
	va_end(arguments);
	fits = fits && catalog_quote_shell(room, &word) == 0 && word.len < CATALOG_QUOTE_WORD_BYTES;
	if (fits)
		*(char *)mempcpy(room, word.bytes, word.len) = '\0';
	catalog_buffer_close(&word);
	return fits ? room : "...";
}

int catalog_quote_python(const char *text, struct catalog_buffer *out)
{
	uint32_t c;
	int r = 0, len;

	for (; r == 0 && *text != '\0' && (len = catalog_utf8_next(text, strnlen(text, 4), &c)) > 0;
	     text += len)
		r = literal_len(text) == 0 || c == '\n' || c == '"' || c == '\\'
			    ? catalog_buffer_print(out, "\\U%08x", (unsigned)c)
			    : catalog_buffer_append(out, text, (size_t)len);
	return r;
}

int catalog_quote_url(const char *url, struct catalog_buffer *out)
{
	return catalog_url_append(out, url, strlen(url), "!#$%&'()*+,/:;<=>?@[]^`{|}");
}
