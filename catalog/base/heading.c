#include "catalog/base/heading.h"

#include <stdint.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>
#include <unicode/utf16.h>
#include <unicode/utf8.h>

#define SIGNS " \t\r\n_./:;,'\"()[]{}*-&|" /* separate words */

/* Whether a combining mark is optional in writing.  Those of Japanese and Hindi, and the breve of
 * the Russian short i, make a different letter. */
static bool is_accent(UChar32 character, UChar32 before)
{
	if (before == 0x438 && character == 0x306)
		return false;
	return (character >= 0x300 && character <= 0x36f) ||
	       (character >= 0x64b && character <= 0x65f) || character == 0x640;
}

static void normalise_unicode(const char *text, size_t len,
			      char ret_normal[CATALOG_HEADING_BYTES_MAX + 1])
{
	enum { UNITS = 4 * CATALOG_HEADING_BYTES_MAX };
	UErrorCode error = U_ZERO_ERROR;
	const UNormalizer2 *fold = unorm2_getNFKCCasefoldInstance(&error);
	const UNormalizer2 *split = unorm2_getNFDInstance(&error);
	const UNormalizer2 *join = unorm2_getNFCInstance(&error);
	UChar units[UNITS], other[UNITS];
	int32_t count = 0, kept = 0, used = 0;
	UChar32 before = 0;

	u_strFromUTF8WithSub(units, UNITS, &count, text, (int32_t)len, ' ', NULL, &error);
	count = unorm2_normalize(fold, units, count, other, UNITS, &error);
	count = unorm2_normalize(split, other, count, units, UNITS, &error);
	for (int32_t i = 0; U_SUCCESS(error) && i < count;) {
		UChar32 character;

		U16_NEXT(units, i, count, character);
		if (!is_accent(character, before))
			U16_APPEND_UNSAFE(other, kept, character);
		before = character;
	}
	count = unorm2_normalize(join, other, kept, units, UNITS, &error);
	for (int32_t i = 0; U_SUCCESS(error) && i < count;) {
		UChar32 character;

		U16_NEXT(units, i, count, character);
		if (u_isalnum(character) && used + 4 <= CATALOG_HEADING_BYTES_MAX)
			U8_APPEND_UNSAFE(ret_normal, used, character);
	}
	ret_normal[used] = '\0';
}

/* Readers call this for many cells, and ASCII needs none of ICU's passes. */
void catalog_heading_normalise(const char *text, size_t len,
			       char ret_normal[CATALOG_HEADING_BYTES_MAX + 1])
{
	size_t used = 0;

	len = len < CATALOG_HEADING_BYTES_MAX ? len : CATALOG_HEADING_BYTES_MAX;
	for (size_t i = 0; i < len; i++) {
		char lower = (char)(text[i] | 0x20);

		if ((text[i] & 0x80) != 0) {
			normalise_unicode(text, len, ret_normal);
			return;
		}
		if ((lower >= 'a' && lower <= 'z') || (text[i] >= '0' && text[i] <= '9'))
			ret_normal[used++] = lower;
	}
	ret_normal[used] = '\0';
}

void catalog_heading_split(const char *heading, char ret_words[CATALOG_HEADING_WORDS_BYTES])
{
	char word[CATALOG_HEADING_BYTES_MAX + 1];
	size_t used = 1;

	ret_words[0] = ' ';
	while (*heading != '\0') {
		size_t len = strcspn(heading, SIGNS), word_len;
		const char *dash = strstr(heading, "\xe2\x80"); /* dashes and quotation marks */

		if (dash != NULL && (size_t)(dash - heading) < len)
			len = (size_t)(dash - heading);
		catalog_heading_normalise(heading, len, word);
		word_len = strlen(word);
		if (word_len > 0 && used + word_len + 2 < CATALOG_HEADING_WORDS_BYTES) {
			memcpy(ret_words + used, word, word_len);
			used += word_len;
			ret_words[used++] = ' ';
		}
		heading += len;
		heading += heading == dash ? strnlen(heading, 3) : *heading != '\0';
	}
	ret_words[used] = '\0';
}
