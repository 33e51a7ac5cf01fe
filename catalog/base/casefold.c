#include "catalog/base/casefold.h"

#include <stdint.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>
#include <unicode/ustring.h>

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

/* Accents, nuktas (class 7) and the optional points of Hebrew and Arabic.  The vowel signs of other
 * scripts, the voicing marks of Japanese and the breve of the Cyrillic short i are not optional. */
static bool is_accent(uint32_t mark, uint32_t letter)
{
	uint8_t class = u_getCombiningClass((UChar32)mark);

	return (mark != 0x306 || lower_of(letter) != 0x438) &&
	       ((mark >= 0x300 && mark <= 0x36f) || (mark >= 0x653 && mark <= 0x655) ||
		(class == 7 && mark < 0x1000) || (class >= 10 && class <= 35));
}

static uint32_t plain_of(const UNormalizer2 *form, uint32_t lower)
{
	static const UChar letters[] = u"łøđħıς", typed[] = u"lodhiσ";
	UErrorCode error = U_ZERO_ERROR;
	UChar parts[4];
	int32_t count = unorm2_getRawDecomposition(form, (UChar32)lower, parts, 4, &error);
	const UChar *letter = u_strchr32(letters, (UChar32)lower);

	if (count == 1 || (count == 2 && is_accent(parts[1], parts[0])))
		return plain_of(form, parts[0]);
	return letter != NULL ? typed[letter - letters] : lower;
}

/* Consume the character at text[*at] with its combining accents, and write its lower case.  Returns
 * the bytes written.  Stored hashes depend on the result (node/source/phrase.h). */
static size_t take_any(const char *text, size_t len, size_t *at, bool is_plain, char ret_bytes[4])
{
	const UNormalizer2 *form = unorm2_getNFCInstance(&(UErrorCode){U_ZERO_ERROR});
	uint32_t character, mark;
	int taken = catalog_utf8_next(text + *at, len - *at, &character), more;

	*at += taken < 0 ? 1 : (size_t)taken;
	if (taken < 0)
		return 0;
	for (; form != NULL && (unsigned char)text[*at] >= 0xcc &&
	       (more = catalog_utf8_next(text + *at, len - *at, &mark)) > 0;
	     *at += (size_t)more) {
		UChar32 joined = unorm2_composePair(form, (UChar32)character, (UChar32)mark);

		if (joined >= 0 && (is_plain || mark < 0x380))
			character = (uint32_t)joined;
		else if (!is_plain || !is_accent(mark, character))
			break;
	}
	character = lower_of(character);
	if (is_plain && character >= 0x80 && form != NULL)
		character = plain_of(form, character);
	return catalog_utf8_write(character, ret_bytes);
}

/* The same, with a short cut for ASCII without an accent. */
static inline size_t take(const char *text, size_t len, size_t *at, bool is_plain,
			  char ret_bytes[4])
{
	if (*at >= len || (signed char)(text[*at] | text[*at + 1]) < 0)
		return take_any(text, len, at, is_plain, ret_bytes);
	ret_bytes[0] = (char)lower_of((unsigned char)text[(*at)++] & 0x7fU);
	return 1;
}

size_t catalog_casefold_spaces(const char *text)
{
	size_t len;

	if ((signed char)text[0] > ' ')
		return 0;
	len = strspn(text, " \t\r\n");
	while (strncmp(text + len, "\xc2\xa0", 2) == 0)
		len += 2 + strspn(text + len + 2, " \t\r\n");
	return len;
}

/* The bytes of white space and punctuation between two words, from text[start] on. */
static size_t gap_at(const char *text, size_t len, size_t start)
{
	for (size_t at = start;;) {
		size_t end = at += catalog_casefold_spaces(text + at);
		char bytes[4];

		if (at == len || take(text, len, &at, false, bytes) != 1 ||
		    strchr(CATALOG_CASEFOLD_GAP, bytes[0]) == NULL)
			return end - start;
	}
}

static const char *find(const char *text, const char *lower, bool is_plain, bool has_gaps,
			size_t *ret_len)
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
			size_t spaces = *rest != ' ' ? 0
					: has_gaps   ? gap_at(text, len, at)
						     : catalog_casefold_spaces(text + at);

			at += spaces;
			if (spaces > 0)
				rest += strspn(rest, " ");
			else if ((written = take(text, len, &at, is_plain, bytes)) > 0 &&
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

const char *catalog_casefold_find(const char *text, const char *lower, bool is_plain,
				  size_t *ret_len)
{
	return find(text, lower, is_plain, false, ret_len);
}

const char *catalog_casefold_find_words(const char *text, const char *words, bool is_plain,
					size_t *ret_len)
{
	return find(text, words, is_plain, true, ret_len);
}

size_t catalog_casefold_separator(const char *lower)
{
	uint32_t character;
	int len;

	if ((signed char)lower[0] >= 'a' || (lower[0] >= '0' && lower[0] <= '9') ||
	    lower[0] == '\0')
		return 0;
	if (lower[0] == ' ')
		return 1;
	if ((signed char)lower[0] > 0)
		return strchr(CATALOG_CASEFOLD_GAP "\t\r\n()/'", lower[0]) != NULL;
	len = catalog_utf8_next(lower, strnlen(lower, 4), &character);
	return len > 0 && ((U_GET_GC_MASK((UChar32)character) & (U_GC_ZS_MASK | U_GC_PD_MASK)) !=
				   0 ||
			   u_strchr32(u"’·•・\u00ad\u200b", (UChar32)character) != NULL)
		       ? (size_t)len
		       : 0;
}

const char *catalog_casefold_find_joined(const char *text, const char *joined, size_t *ret_len)
{
	size_t len = strlen(text);

	for (size_t start = 0; joined[0] != '\0' && start < len; start++) {
		const char *rest = joined;
		size_t at = start, written;

		if ((signed char)(text[at] | text[at + 1]) >= 0 &&
		    (text[at] | 0x20) != (*rest | 0x20))
			continue; /* as in find() */
		while (*rest != '\0' && at < len) {
			char bytes[5] = "";

			written = take(text, len, &at, true, bytes);
			if (written > 0 && strncmp(rest, bytes, written) == 0)
				rest += written;
			else if (rest == joined || catalog_casefold_separator(bytes) == 0)
				break;
		}
		*ret_len = at - start;
		if (*rest == '\0')
			return text + start;
	}
	return NULL;
}

size_t catalog_casefold_words(char *lower)
{
	size_t len = strlen(lower), used = 0;

	for (size_t at = 0; at < len;) {
		/* The short cuts are for a letter or digit, and for one space before a letter. */
		size_t gap = (signed char)lower[at] >= '0' && lower[at] != '_' ? 0
			     : lower[at] == ' ' && (signed char)lower[at + 1] >= 'a'
				     ? 1
				     : gap_at(lower, len, at);

		if (gap == 0)
			lower[used++] = lower[at++];
		else if ((at += gap) < len && used > 0)
			lower[used++] = ' ';
	}
	lower[used] = '\0';
	return used;
}

size_t catalog_casefold_write_as(const char *text, bool is_plain, char *ret_lower, size_t room)
{
	size_t len = strlen(text), used = 0;

	for (size_t i = 0; i < len;) {
		char bytes[4];
		size_t written = take(text, len, &i, is_plain, bytes);

		if (used + written >= room) {
			used = 0;
			break;
		}
		if (written == 1)
			ret_lower[used] = bytes[0];
		else
			memcpy(ret_lower + used, bytes, written);
		used += written;
	}
	ret_lower[used] = '\0';
	return used;
}

size_t catalog_casefold_write(const char *text, char *ret_lower, size_t room)
{
	return catalog_casefold_write_as(text, false, ret_lower, room);
}

void catalog_casefold_sieve_add(struct catalog_casefold_sieve *sieve, const char *text)
{
	size_t len = strlen(text);
	uint32_t window = 0;

	for (size_t at = 0; at < len;) {
		char bytes[4];
		size_t written = take(text, len, &at, false, bytes);

		for (size_t i = 0; i < written; i++) {
			uint64_t bit;

			window = bytes[i] == ' ' ? 0
						 : (window & 0xffff) << 8 | (unsigned char)bytes[i];
			bit = (window * UINT64_C(0x9e3779b1) >> 21) % (8 * sizeof sieve->bits);
			if (window > 0xffff)
				sieve->bits[bit / 8] |= (unsigned char)(1U << bit % 8);
		}
	}
}

bool catalog_casefold_sieve_has(const struct catalog_casefold_sieve *sieve,
				const struct catalog_casefold_sieve *query)
{
	unsigned char missing = 0;

	for (size_t i = 0; i < sizeof sieve->bits; i++)
		missing |= query->bits[i] & ~sieve->bits[i];
	return missing == 0;
}
