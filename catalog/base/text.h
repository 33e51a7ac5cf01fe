/* catalog/base/text.h - tests and counts the characters of a text, whatever the locale. */
#ifndef CATALOG_BASE_TEXT_H
#define CATALOG_BASE_TEXT_H

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Whether a byte is white space in XML and JSON. */
static inline bool catalog_text_is_space(int byte)
{
	return byte == ' ' || byte == '\t' || byte == '\n' || byte == '\r';
}

/* Count the occurrences of a byte in text[0..len). */
static inline size_t catalog_text_count(const char *text, size_t len, char byte)
{
	size_t count = 0;

	for (size_t i = 0; i < len; i++)
		count += text[i] == byte;
	return count;
}

/* Count the characters in len bytes of UTF-8. */
static inline size_t catalog_text_characters(const void *text, size_t len)
{
	size_t count = 0;

	for (size_t i = 0; i < len; i++)
		count += (((const uint8_t *)text)[i] & 0xc0) != 0x80;
	return count;
}

/* Read a text of at most 11 digits.  Any other text, or NULL, gives 0. */
static inline uint64_t catalog_text_number(const char *text)
{
	if (text == NULL || strlen(text) > 11 || text[strspn(text, "0123456789")] != '\0')
		return 0;
	return strtoull(text, NULL, 10);
}

#endif
