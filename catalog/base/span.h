/* catalog/base/span.h - compares spans and strings.  A span that is empty may have no bytes. */
#ifndef CATALOG_BASE_SPAN_H
#define CATALOG_BASE_SPAN_H

#include <string.h>
#include <strings.h>

#include "catalog/base/buffer.h"

static inline struct catalog_span catalog_span_of(const char *text)
{
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

static inline bool catalog_span_equal(struct catalog_span a, struct catalog_span b)
{
	return a.len == b.len && (a.len == 0 || memcmp(a.bytes, b.bytes, a.len) == 0);
}

static inline bool catalog_span_is(struct catalog_span span, const char *text)
{
	return catalog_span_equal(span, catalog_span_of(text));
}

static inline bool catalog_span_has(struct catalog_span span, const char *part)
{
	return span.len > 0 && memmem(span.bytes, span.len, part, strlen(part)) != NULL;
}

/* Order by bytes, like strcmp(). */
static inline int catalog_span_compare(struct catalog_span a, struct catalog_span b)
{
	size_t len = a.len < b.len ? a.len : b.len;
	int order = len == 0 ? 0 : memcmp(a.bytes, b.bytes, len);

	return order != 0 ? order : (a.len > b.len) - (a.len < b.len);
}

/* Whether text[0..len) is word, ignoring the case of ASCII letters. */
static inline bool catalog_is_word(const char *text, size_t len, const char *word)
{
	return len == strlen(word) && strncasecmp(text, word, len) == 0;
}

static inline bool catalog_starts_with(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

#endif
