/* catalog/base/quote.h - quotes text for commands that readers copy.
 *
 * The output has no invisible characters and no bidirectional controls.  Each function appends to a
 * buffer, without a NUL, and returns 0 or -ENOMEM.
 */
#ifndef CATALOG_BASE_QUOTE_H
#define CATALOG_BASE_QUOTE_H

#include "catalog/base/buffer.h"

/* Append text as one word of the POSIX shell.  A leading "-" remains the caller's concern. */
int catalog_quote_shell(const char *text, struct catalog_buffer *out);

#define CATALOG_QUOTE_WORD_BYTES 600

/* Format one word of a suggested command, as printf does, and quote it.  Returns room, or "..." if
 * the result is too long or memory runs out. */
const char *catalog_quote_word(char room[CATALOG_QUOTE_WORD_BYTES], const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Append a URL with '"', '\\', spaces and all bytes beyond printable ASCII percent-encoded. Between
 * double quotes, the result is a string literal of both Python and R. */
int catalog_quote_url(const char *url, struct catalog_buffer *out);

/* Append UTF-8 text for use between double quotes in Python. */
int catalog_quote_python(const char *text, struct catalog_buffer *out);

#endif
