#include "catalog/search/text/letter.h"

#include <stddef.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/unorm2.h>

#define LATIN_FIRST 0x00e0
#define LATIN_END   0x0180
#define TWO         '*' /* typed as two letters, or no letter: see others */

/* Typed for the letters from LATIN_FIRST on. */
static const char latin[] = "aaaaaa*ceeeeiiiidnooooo*ouuuuy*y" /* U+00E0 */
			    "aaaaaaccccccccddddeeeeeeeeee"     /* U+0100 */
			    "gggggggghhhhiiiiiiiiii**jjkkk"    /* U+011C */
			    "llllllllllnnnnnnnnnoooooo**"      /* U+0139 */
			    "rrrrrrssssssssttttttuuuuuuuuuuuu" /* U+0154 */
			    "wwyyyzzzzzzs";                    /* U+0174 */
static_assert(sizeof latin == LATIN_END - LATIN_FIRST + 1, "one for each letter");

static const struct {
	uint16_t letter;
	char typed[3];
} others[] = {
	{0x00e6, "ae"}, {0x00fe, "th"}, {0x0153, "oe"}, {0x0180, "b"}, {0x0188, "c"}, {0x0192, "f"},
	{0x0199, "k"},  {0x019a, "l"},  {0x01a5, "p"},  {0x01ad, "t"}, {0x01b4, "y"}, {0x01b6, "z"},
	{0x01dd, "e"},  {0x0247, "e"},  {0x0249, "j"},  {0x024d, "r"}, {0x0253, "b"}, {0x0254, "o"},
	{0x0256, "d"},  {0x0257, "d"},  {0x0259, "e"},  {0x025b, "e"}, {0x0263, "g"}, {0x0268, "i"},
	{0x0269, "i"},  {0x0272, "n"},  {0x0289, "u"},  {0x028b, "v"}, {0x2c61, "l"},
};

bool catalog_index_letter_is_left_out(int32_t c)
{
	return (c >= 0x0300 && c <= 0x036f) || (c >= 0x02b9 && c <= 0x02c1) || /* Latin's own */
	       (c >= 0x0591 && c <= 0x05c7) ||                                 /* Hebrew */
	       (c >= 0x0610 && c <= 0x061a) || (c >= 0x064b && c <= 0x065f) || c == 0x0670 ||
	       (c >= 0x06d6 && c <= 0x06ed) || c == 0x0640 || /* Arabic */
	       c == 0x093c || c == 0x0a3c || c == 0x0abc;     /* dots of Hindi, Punjabi, Gujarati */
}

char catalog_index_letter_latin(int32_t c)
{
	char typed = 0;

	if (c >= 'A' && c <= 'Z')
		return (char)(c | 0x20);
	if (c >= 'a' && c <= 'z')
		return (char)c;
	if (c >= 0xc0 && c < LATIN_FIRST)
		c += 0x20;
	if (c >= LATIN_FIRST && c < LATIN_END)
		typed = latin[c - LATIN_FIRST];
	if (typed == TWO)
		typed = 'o'; /* of no small word */
	return typed;
}

/* Letters of Arabic that are written in two ways, by country, keyboard or haste, as one; digits of
 * any script as those of ASCII. */
static uint16_t one_way(uint16_t c)
{
	switch (c) {
	case 0x0629:                /* teh marbuta */
	case 0x06c1: return 0x0647; /* heh */
	case 0x0649:                /* alef maksura */
	case 0x06cc: return 0x064a; /* yeh */
	case 0x0671: return 0x0627; /* alef */
	case 0x06a9: return 0x0643; /* kaf */
	default: break;
	}
	if (c >= 0x0660 && c < 0x2000 && u_charType(c) == U_DECIMAL_DIGIT_NUMBER)
		return (uint16_t)('0' + u_charDigitValue(c));
	return c;
}

/* What is typed for a letter, at most two; how many. */
static int32_t typed(uint16_t c, uint16_t to[2])
{
	int32_t count = 0;

	to[0] = c;
	if (c < LATIN_FIRST)
		return 1;
	if (c < LATIN_END && latin[c - LATIN_FIRST] != TWO) {
		to[0] = (uint16_t)latin[c - LATIN_FIRST];
		return 1;
	}
	if (c >= 0x0600) {
		to[0] = one_way(c);
		if (c != 0x2c61)
			return 1;
	}
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		for (; others[i].letter == c && others[i].typed[count] != '\0'; count++)
			to[count] = (uint16_t)others[i].typed[count];
	return count > 0 ? count : 1;
}

/* Most words with accents are of letters for which one is typed; whether this is one. */
static bool type_latin(uint16_t *units, int32_t count)
{
	for (int32_t i = 0; i < count; i++)
		if (units[i] >= LATIN_END ||
		    (units[i] >= LATIN_FIRST && latin[units[i] - LATIN_FIRST] == TWO))
			return false;
	for (int32_t i = 0; i < count; i++)
		if (units[i] >= LATIN_FIRST)
			units[i] = (uint16_t)latin[units[i] - LATIN_FIRST];
	return true;
}

int32_t catalog_index_letter_type(uint16_t *units, int32_t count, uint16_t *spare, int32_t room)
{
	UErrorCode status = U_ZERO_ERROR;
	const UNormalizer2 *decompose = unorm2_getNFDInstance(&status);
	const UNormalizer2 *compose = unorm2_getNFCInstance(&status);
	int32_t len, kept = 0;

	if (type_latin(units, count))
		return count;
	len = unorm2_normalize(decompose, units, count, spare, room, &status);
	if (U_FAILURE(status))
		return 0;
	for (int32_t i = 0; i < len && kept + 2 <= room; i++)
		if (!catalog_index_letter_is_left_out(spare[i]))
			kept += typed(spare[i], units + kept);
	len = unorm2_normalize(compose, units, kept, spare, room, &status);
	if (U_FAILURE(status))
		return 0;
	memcpy(units, spare, (size_t)len * sizeof *units);
	return len;
}

uint16_t catalog_index_letter_simplify(uint16_t c)
{
	const struct catalog_index_letter_pair *pairs = catalog_han_simplified_table;
	size_t low = 0, high = catalog_han_simplified_count - 1;

	if (c < CATALOG_INDEX_LETTER_FIRST || c >= CATALOG_INDEX_LETTER_END)
		return c;
	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (pairs[middle].from < c)
			low = middle + 1;
		else
			high = middle;
	}
	return pairs[low].from == c ? pairs[low].to : c;
}

static void set_usual(uint16_t usual[CATALOG_INDEX_LETTER_CHINESE], uint16_t c, uint16_t form)
{
	if (c >= CATALOG_INDEX_LETTER_FIRST && c < CATALOG_INDEX_LETTER_END)
		usual[c - CATALOG_INDEX_LETTER_FIRST] = form;
}

void catalog_index_letter_fill(uint16_t ret_usual[CATALOG_INDEX_LETTER_CHINESE])
{
	const size_t first = CATALOG_INDEX_LETTER_FIRST;

	for (size_t i = 0; i < CATALOG_INDEX_LETTER_CHINESE; i++)
		ret_usual[i] = (uint16_t)(first + i);
	for (size_t i = catalog_han_simplified_count; i-- > 0;)
		set_usual(ret_usual, catalog_han_simplified_table[i].to,
			  catalog_han_simplified_table[i].from);
	for (size_t i = 0; i < catalog_han_usual_count; i++)
		set_usual(ret_usual, catalog_han_usual_table[i].from,
			  catalog_han_usual_table[i].to);
}

int32_t catalog_index_letter_exchange(uint16_t *units, int32_t count)
{
	for (int32_t i = 0; i < count; i++)
		units[i] = units[i] >= 0x3041 && units[i] <= 0x3096 /* hiragana */
				   ? (uint16_t)(units[i] + 0x60)
				   : catalog_index_letter_simplify(units[i]);
	return count >= 4 && units[count - 1] == 0x30fc ? count - 1 : count;
}

bool catalog_index_letter_is_chinese(struct catalog_span word)
{
	int32_t at = 0, c;

	if (word.len != 3)
		return false;
	U8_NEXT(word.bytes, at, 3, c);
	return at == 3 && c >= 0x3400 && c < 0xa000;
}
