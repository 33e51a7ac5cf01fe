/* catalog/search/translate/parts.h - finds translations for a word that the dictionary lacks as a
 * separate entry, from German compounds and from the common part of Chinese words.
 *
 * No side effects.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_PARTS_H
#define CATALOG_SEARCH_TRANSLATE_PARTS_H

#include "catalog/search/translate/senses.h"

/* Divide a word of a language that writes words together into two that a table has: "Polizeiwache".
 * Returns 0, -ENOENT if it has not both, -EBADMSG if it is damaged, -ENOMEM. */
int catalog_words_parts_split(const struct catalog_words_table *table,
			      struct catalog_index_text *text, const char *language,
			      const char *word, struct catalog_words_word ret_parts[2]);

/* Whether the nth of words[0..count) is a letter or two that a hyphen joins into a phrase of a
 * table, and so no word of its own: "Wi-Fi", "x-ray".  Returns 0, -EBADMSG. */
int catalog_words_parts_is_piece(const struct catalog_words_table *table, const char *language,
				 const struct catalog_words_word *words, size_t count, size_t nth,
				 bool *ret_is);

/* Add to the Chinese translations of a word what several of them begin or end with, if it is a
 * word: dictionaries of Chinese have no "birth", but birthplace and birthday.  Returns 0, -EBADMSG,
 * -ENOMEM. */
int catalog_words_parts_add_common(struct catalog_words_pool *pool,
				   const struct catalog_words_table *table,
				   struct catalog_index_text *text);

/* Whether a part of a compound tells what that is about: an English word for it begins a word of
 * the compound's English.  "Polizei" tells of a police station, "Hof" of no burial ground. */
bool catalog_words_parts_tells(const struct catalog_words_step *part, size_t part_count,
			       const struct catalog_words_step *whole, size_t whole_count);

#endif
