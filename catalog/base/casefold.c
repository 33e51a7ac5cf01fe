#include "catalog/base/casefold.h"

#include <stdint.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>

#include "catalog/base/utf8.h"

#define WIDE_FIRST 0xff01u /* to 0xff5e: "!" to "~" in the width of Chinese characters */
#define WIDE_LAST  0xff5eu

static uint32_t lower_of(uint32_t character)
{
	int32_t digit;

	if (character < 0x80)
		return character >= 'A' && character <= 'Z' ? character | 0x20 : character;
	if (character >= WIDE_FIRST && character <= WIDE_LAST)
		return lower_of(character - WIDE_FIRST + '!');
	digit = u_charDigitValue((UChar32)character);
	if (digit >= 0)
		return (uint32_t)('0' + digit);
	switch (character) {
	case 0x66b: return '.';  /* Arabic decimal separator */
	case 0x66c: return ',';  /* Arabic thousands separator */
	case 0x3000: return ' '; /* a space as wide as a character */
	default: return (uint32_t)u_tolower((UChar32)character);
	}
}

/* Take the accents that stand by themselves behind a character, as the Mac writes them in names,
 * and join them with it.  Returns how many bytes they are. */
static size_t join_accents(const char *text, size_t len, uint32_t *character)
{
	size_t used = 0;

	while (used + 1 < len &&
	       ((unsigned char)text[used] & 0xfe) == 0xcc) { /* U+0300 to U+037F */
		UErrorCode error = U_ZERO_ERROR;
		const UNormalizer2 *form = unorm2_getNFCInstance(&error);
		uint32_t accent;
		int taken = catalog_utf8_next(text + used, len - used, &accent);
		UChar32 joined =
			taken < 0 || U_FAILURE(error)
				? U_SENTINEL
				: unorm2_composePair(form, (UChar32)*character, (UChar32)accent);

		if (joined < 0)
			break;
		*character = (uint32_t)joined;
		used += (size_t)taken;
	}
	return used;
}

/* Consume the character at text[*at], and write its lower case.  Returns the bytes written. */
static size_t take(const char *text, size_t len, size_t *at, char ret_bytes[4])
{
	uint32_t character;
	int taken = catalog_utf8_next(text + *at, len - *at, &character);

	*at += taken < 0 ? 1 : (size_t)taken;
	if (taken > 0 && *at < len)
		*at += join_accents(text + *at, len - *at, &character);
	return taken < 0 ? 0 : catalog_utf8_write(lower_of(character), ret_bytes);
}

size_t catalog_casefold_spaces(const char *text)
{
	size_t len = strspn(text, " \t\r\n");

	while (strncmp(text + len, "\xc2\xa0", 2) == 0)
		len += 2 + strspn(text + len + 2, " \t\r\n");
	return len;
}

const char *catalog_casefold_find(const char *text, const char *lower, size_t *ret_len)
{
	size_t len = strlen(text);

	for (size_t start = 0; lower[0] != '\0' && start < len; start++) {
		const char *rest = lower;
		size_t at = start, written;
		char bytes[4];

		if ((signed char)(text[at] | text[at + 1]) >= 0 &&
		    (text[at] | 0x20) != (*rest | 0x20))
			continue; /* the common case: another ASCII character, without an accent */
		while (*rest != '\0' && at < len) {
			size_t spaces = *rest == ' ' ? catalog_casefold_spaces(text + at) : 0;

			at += spaces;
			if (spaces > 0)
				rest += strspn(rest, " ");
			else if ((written = take(text, len, &at, bytes)) > 0 &&
				 strncmp(rest, bytes, written) == 0)
				rest += written;
			else
				break;
		}
		*ret_len = at - start;
		if (*rest == '\0')
			return text + start;
	}
	return NULL;
}

size_t catalog_casefold_write(const char *text, char *ret_lower, size_t room)
{
	size_t len = strlen(text), used = 0;

	for (size_t i = 0; i < len;) {
		char bytes[4];
		size_t written = take(text, len, &i, bytes);

		if (used + written >= room) {
			used = 0;
			break;
		}
		memcpy(ret_lower + used, bytes, written);
		used += written;
	}
	ret_lower[used] = '\0';
	return used;
}
