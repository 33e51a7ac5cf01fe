/* catalog/search/text/letter.h - removes accents, vowel points and strokes from letters, and
 * unifies variant letter forms.
 *
 * Text is UTF-16 and already case-folded (NFKC_Casefold).
 */
#ifndef CATALOG_SEARCH_TEXT_LETTER_H
#define CATALOG_SEARCH_TEXT_LETTER_H

#include <stdint.h>

#include "catalog/base/buffer.h"

/* Return whether a character is a mark that is commonly omitted. */
bool catalog_index_letter_is_left_out(int32_t c);

/* Return the character typed for a Latin letter of either case; 0 if c is not a common one. */
char catalog_index_letter_latin(int32_t c);

/* Replace units[0..count) with the letters that users type: "lodz" for "łódź", "oe" for "œ", 7 for
 * an Arabic 7, one heh for all Arabic variants.  units and spare each have capacity room.
 * Returns the new count, or 0 on failure. */
int32_t catalog_index_letter_type(uint16_t *units, int32_t count, uint16_t *spare, int32_t room);

/* Return the simplified form of a traditional Chinese character; others are unchanged. */
uint16_t catalog_index_letter_simplify(uint16_t c);

/* The tables han_simplified.txt, which is sorted by from, and han_usual.txt in
 * catalog/data/tables/. */
struct catalog_index_letter_pair {
	uint16_t from, to;
};
extern const struct catalog_index_letter_pair catalog_han_simplified_table[],
	catalog_han_usual_table[];
extern const size_t catalog_han_simplified_count, catalog_han_usual_count;

/* The range of Chinese characters; END is exclusive. */
#define CATALOG_INDEX_LETTER_FIRST   0x3400
#define CATALOG_INDEX_LETTER_END     0xa000
#define CATALOG_INDEX_LETTER_CHINESE (CATALOG_INDEX_LETTER_END - CATALOG_INDEX_LETTER_FIRST)

/* Fill a table that maps each Chinese character in that range, simplified or traditional, to its
 * usual traditional form. */
void catalog_index_letter_fill(uint16_t ret_usual[CATALOG_INDEX_LETTER_CHINESE]);

/* Normalise the Chinese and Japanese variants in a word, in place: use simplified characters and
 * katakana for hiragana, and drop the final long vowel of a long word.
 * Returns the new count. */
int32_t catalog_index_letter_exchange(uint16_t *units, int32_t count);

/* Return whether a word, in UTF-8, is one Chinese character. */
bool catalog_index_letter_is_chinese(struct catalog_span word);

#endif
