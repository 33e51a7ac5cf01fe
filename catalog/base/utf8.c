/* catalog/base/utf8.c - ICU's decoder and encoder, with short cuts for common text. */
#include "catalog/base/utf8.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include <unicode/utf8.h>

#include "catalog/base/scan.h"

int catalog_utf8_next(const char *text, size_t len, uint32_t *ret_character)
{
	int32_t count = 0, len_max = len < U8_MAX_LENGTH ? (int32_t)len : U8_MAX_LENGTH;
	UChar32 character = -1;

	if (len > 0)
		U8_NEXT((const uint8_t *)text, count, len_max, character);
	if (character < 0)
		return -EBADMSG;
	*ret_character = (uint32_t)character;
	return count;
}

size_t catalog_utf8_write(uint32_t character, char ret_bytes[4])
{
	size_t count = 0;

	assert(character <= 0x10ffff);
	U8_APPEND_UNSAFE((uint8_t *)ret_bytes, count, character);
	return count;
}

size_t catalog_utf8_start(const void *text, size_t at)
{
	while (at > 0 && U8_IS_TRAIL(((const uint8_t *)text)[at]))
		at--;
	return at;
}

bool catalog_utf8_is_space(uint32_t character)
{
	return character == ' ' || (character >= 0x09 && character <= 0x0d) || character == 0x85 ||
	       character == 0xa0 || character == 0x1680 ||
	       (character >= 0x2000 && character <= 0x200a) || character == 0x2028 ||
	       character == 0x2029 || character == 0x202f || character == 0x205f ||
	       character == 0x3000;
}

/* Its last bytes are looked at together, some of them again: most texts are short. */
static bool is_ascii(const char *text, size_t len)
{
	uint64_t all = 0, eight;
	uint32_t four[2];

	if (len < sizeof *four)
		return len == 0 || ((text[0] | text[len / 2] | text[len - 1]) & 0x80) == 0;
	if (len < sizeof eight) {
		memcpy(&four[0], text, sizeof *four);
		memcpy(&four[1], text + len - sizeof *four, sizeof *four);
		return ((four[0] | four[1]) & UINT32_C(0x80808080)) == 0;
	}
	for (size_t i = 0; i < len - sizeof eight; i += sizeof eight) {
		memcpy(&eight, text + i, sizeof eight);
		all |= eight;
	}
	memcpy(&eight, text + len - sizeof eight, sizeof eight);
	return ((all | eight) & UINT64_C(0x8080808080808080)) == 0;
}

/* The length of a common character of two or three bytes, which needs no further check and is no
 * control character; else 0. */
static size_t usual_len(const uint8_t *bytes, size_t len)
{
	if (len < 3 || (bytes[1] & 0xc0) != 0x80)
		return 0;
	if (bytes[0] > 0xc2 && bytes[0] < 0xe0)
		return 2;
	return bytes[0] > 0xe0 && bytes[0] < 0xed && (bytes[2] & 0xc0) == 0x80 ? 3 : 0;
}

int catalog_utf8_check(const char *text, size_t len)
{
	const uint8_t *bytes = (const uint8_t *)text;

	if (is_ascii(text, len))
		return 0;
	for (size_t i = 0, step; i < len; i += step) {
		uint32_t character;
		int count;

		step = bytes[i] < 0x80 ? catalog_scan_ascii(bytes + i, len - i)
				       : usual_len(bytes + i, len - i);
		if (step > 0)
			continue;
		count = catalog_utf8_next(text + i, len - i, &character);
		if (count < 0)
			return count;
		step = (size_t)count;
	}
	return 0;
}

/* How many bytes are printable ASCII, from the first on. */
static size_t printable_len(const uint8_t *bytes, size_t len)
{
	size_t i = 0;

	for (; len - i >= CATALOG_SCAN_BYTES; i += CATALOG_SCAN_BYTES) {
		size_t first = catalog_scan_first(
			(catalog_scan_sixteen)(catalog_scan_load(bytes + i) - ' ' >= 0x7f - ' '));

		if (first < CATALOG_SCAN_BYTES)
			return i + first;
	}
	while (i < len && bytes[i] >= ' ' && bytes[i] < 0x7f)
		i++;
	return i;
}

bool catalog_utf8_is_text(const char *text, size_t len, bool lines)
{
	const uint8_t *bytes = (const uint8_t *)text;

	for (size_t i = 0, step; i < len; i += step) {
		uint32_t c = 0;
		int n;

		step = bytes[i] < 0x80 ? printable_len(bytes + i, len - i)
				       : usual_len(bytes + i, len - i);
		if (step > 0)
			continue;
		n = catalog_utf8_next(text + i, len - i, &c);
		if (n < 0 || (c >= 0x7f && c <= 0x9f))
			return false;
		if (c < 0x20 && !(lines && (c == '\n' || c == '\t')))
			return false;
		step = (size_t)n;
	}
	return true;
}
