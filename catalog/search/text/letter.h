/* catalog/search/text/letter.h - removes accents, vowel points and strokes from letters, and
 * unifies variant letter forms.
 *
 * Text is UTF-16 and already case-folded (NFKC_Casefold).
 */
#ifndef CATALOG_SEARCH_TEXT_LETTER_H
#define CATALOG_SEARCH_TEXT_LETTER_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/base/buffer.h"

/* Whether a character is a mark that people leave out. */
bool catalog_index_letter_is_left_out(int32_t c);

/* What is typed for a letter of Latin's, small or not; 0 if c is none of those in common use. */
char catalog_index_letter_latin(int32_t c);

/* Put the letters that people type in the place of units[0..count), which has room for more, as has
 * spare: "lodz" for "łódź", "oe" for "œ", 7 for an Arabic 7, one heh for each of Arabic's.
 * Returns how many there are then, 0 if it fails. */
int32_t catalog_index_letter_type(uint16_t *units, int32_t count, uint16_t *spare, int32_t room);

/* The simplified form of a traditional Chinese character; others stay. */
uint16_t catalog_index_letter_simplify(uint16_t c);

/* The tables han_simplified.txt, which is sorted by from, and han_usual.txt in
 * catalog/data/tables/. */
struct catalog_index_letter_pair {
	uint16_t from, to;
};
extern const struct catalog_index_letter_pair catalog_han_simplified_table[],
	catalog_han_usual_table[];
extern const size_t catalog_han_simplified_count, catalog_han_usual_count;

/* Chinese characters: the first, and the end. */
#define CATALOG_INDEX_LETTER_FIRST   0x3400
#define CATALOG_INDEX_LETTER_END     0xa000
#define CATALOG_INDEX_LETTER_CHINESE (CATALOG_INDEX_LETTER_END - CATALOG_INDEX_LETTER_FIRST)

/* Write a table of one form for each Chinese character, from the first on, whichever way it is
 * written: the traditional one that is usual. */
void catalog_index_letter_fill(uint16_t ret_usual[CATALOG_INDEX_LETTER_CHINESE]);

/* Put the forms that writers of Chinese and Japanese exchange in the place of a word: simplified
 * characters, katakana for hiragana, no long vowel at the end of a long word.  Returns the new
 * count. */
int32_t catalog_index_letter_exchange(uint16_t *units, int32_t count);

/* Whether a word, in UTF-8, is one Chinese character. */
bool catalog_index_letter_is_chinese(struct catalog_span word);

#endif
