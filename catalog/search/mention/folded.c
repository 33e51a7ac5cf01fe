#include "catalog/search/mention/folded.h"

#include <string.h>

#include <unicode/uchar.h>

#include "catalog/base/utf8.h"
#include "catalog/search/text/letter.h"

#define REPLACEMENT 0xfffd
#define UNITS_MAX   8 /* of one folded character */

static bool is_chinese(uint32_t c)
{
	return c >= CATALOG_INDEX_LETTER_FIRST && c < CATALOG_INDEX_LETTER_END;
}

static bool is_unspaced(uint32_t c)
{
	return is_chinese(c) || (c >= 0x3040 && c < 0x3100) ||             /* kana */
	       (c >= 0x0e00 && c < 0x0f00) ||                              /* Thai, Lao */
	       (c >= 0x1000 && c < 0x10a0) || (c >= 0x1780 && c < 0x1800); /* Burmese, Khmer */
}

static bool is_letter_or_digit(uint32_t c)
{
	if (c < 0x80)
		return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || (c >= '0' && c <= '9');
	return is_chinese(c) ||
	       (U_GET_GC_MASK((UChar32)c) & (U_GC_L_MASK | U_GC_M_MASK | U_GC_ND_MASK)) != 0;
}

static bool is_ignored(uint32_t c)
{
	return c >= 0x80 && !is_chinese(c) &&
	       (catalog_index_letter_is_left_out((int32_t)c) ||
		u_charType((UChar32)c) == U_FORMAT_CHAR);
}

static char sign_of(uint32_t c)
{
	if (c == '_' || c == 0x30fb || catalog_utf8_is_space(c))
		return ' ';
	if (c == '~' || c == 0x2212 || u_charType((UChar32)c) == U_DASH_PUNCTUATION)
		return '-';
	if (c == 0x2018 || c == 0x2019)
		return '\'';
	return (char)(c > ' ' && c < 0x7f ? c : '?');
}

static void add_separator(struct catalog_folded *folded, uint32_t c, uint16_t offset)
{
	char sign = sign_of(c);
	size_t at;

	if (folded->len == 0 || folded->info[folded->len - 1].sign == 0) {
		folded->bytes[folded->len] = ' ';
		folded->info[folded->len++] =
			(struct catalog_folded_byte){offset, CATALOG_FOLDED_BOUNDARY, ' '};
	}
	at = folded->len - 1;
	if (sign == ' ')
		folded->info[at].flags |= CATALOG_FOLDED_SPACED;
	else if (folded->info[at].sign == ' ')
		folded->info[at].sign = sign;
	if (strchr(" -'.&", sign) == NULL)
		folded->bytes[at] = ',';
}

/* Write the folded form of a letter or digit, and return its length. */
static size_t fold_letter(uint32_t c, char ret_bytes[3 * UNITS_MAX])
{
	uint16_t units[UNITS_MAX] = {'s', 's'}, spare[UNITS_MAX];
	int32_t count = 1;
	size_t len = 0;

	if (c < 0x80) {
		ret_bytes[0] = (char)(c | 0x20);
		return 1;
	}
	if (is_chinese(c)) {
		units[0] = catalog_index_letter_simplify((uint16_t)c);
	} else if (c == 0xdf) { /* sharp s */
		count = 2;
	} else {
		c = (uint32_t)u_foldCase((UChar32)c, U_FOLD_CASE_DEFAULT);
		units[0] = (uint16_t)(c > 0xffff ? REPLACEMENT : c);
		count = catalog_index_letter_type(units, 1, spare, UNITS_MAX);
	}
	for (int32_t i = 0; i < count; i++)
		len += catalog_utf8_write(units[i], ret_bytes + len);
	return len;
}

static uint8_t flags_of(uint32_t c)
{
	if (c < 0x80)
		return c >= 'a' ? CATALOG_FOLDED_LOWER : c >= 'A' ? CATALOG_FOLDED_UPPER : 0;
	if (is_unspaced(c))
		return u_isdigit((UChar32)c) ? 0 : CATALOG_FOLDED_UNSPACED;
	if (c >= 0x10d0 && c < 0x1100) /* Georgian names have no capitals */
		return 0;
	if (u_islower((UChar32)c))
		return CATALOG_FOLDED_LOWER;
	return u_isupper((UChar32)c) ? CATALOG_FOLDED_UPPER : 0;
}

static bool is_katakana(uint32_t c)
{
	return c >= 0x30a1 && c < 0x3100 && c != 0x30fb;
}

static void add_letter(struct catalog_folded *folded, uint32_t c, uint32_t previous,
		       uint16_t offset)
{
	char bytes[3 * UNITS_MAX + 1];
	size_t len = fold_letter(c, bytes);
	uint8_t flags = flags_of(c);

	/* A run of katakana is one word: インド is not in インドア. */
	if (folded->len == 0 || folded->info[folded->len - 1].sign != 0 ||
	    (((flags | flags_of(previous)) & CATALOG_FOLDED_UNSPACED) != 0 &&
	     !(is_katakana(c) && is_katakana(previous))))
		flags |= CATALOG_FOLDED_BOUNDARY;
	if ((flags & CATALOG_FOLDED_LOWER) != 0) {
		folded->has_lower = true;
		folded->has_lower_word |= (flags & CATALOG_FOLDED_BOUNDARY) != 0;
	}
	for (size_t i = 0; i < len; i++, flags = 0) {
		folded->bytes[folded->len] = bytes[i];
		folded->info[folded->len++] = (struct catalog_folded_byte){offset, flags, 0};
	}
}

void catalog_folded_init(struct catalog_folded *folded, struct catalog_span text)
{
	uint32_t previous = ' ';
	size_t at = 0;

	folded->len = 0;
	folded->has_lower = folded->has_lower_word = false;
	for (size_t count = 0; at < text.len && count < CATALOG_MENTION_CHARACTERS_MAX &&
			       folded->len + 3 * UNITS_MAX <= CATALOG_FOLDED_BYTES_MAX;
	     count++) {
		uint32_t c = text.bytes[at];
		int len = c < 0x80 ? 1
				   : catalog_utf8_next((const char *)text.bytes + at, text.len - at,
						       &c);

		if (len < 0) {
			len = 1;
			c = REPLACEMENT;
		}
		if (c >= 0xff01 && c <= 0xff5e) /* full-width ASCII */
			c -= 0xff01 - '!';
		if (!is_ignored(c)) {
			if (is_letter_or_digit(c))
				add_letter(folded, c, previous, (uint16_t)at);
			else
				add_separator(folded, c, (uint16_t)at);
			previous = c;
		}
		at += (size_t)len;
	}
	folded->bytes[folded->len] = '\0';
	/* The last word of a text that was cut may be incomplete. */
	folded->info[folded->len] = (struct catalog_folded_byte){
		(uint16_t)at, at == text.len ? CATALOG_FOLDED_BOUNDARY : 0, 0};
}
