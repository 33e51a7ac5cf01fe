/* catalog/search/translate/rarity.h - how much each word of a question tells in each language: the
 * more, the fewer listings of that language have any of its translations.
 *
 * "Foreign" says little in a catalogue of American securities, and "ausländisch" much among German
 * towns.  So that no language has better answers for having rarer words, or fewer listings, the
 * words of a question tell as much together in each.
 *
 * Pure, but for what it reads.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_RARITY_H
#define CATALOG_SEARCH_TRANSLATE_RARITY_H

#include "catalog/search/query/question.h"
#include "catalog/search/translate/language.h"
#include "catalog/search/translate/translate.h"

struct catalog_words_rarity {
	struct {
		char language[CATALOG_WORDS_TABLE_TAG_BYTES];
		float words[CATALOG_WORDS_TRANSLATE_WORDS_MAX]; /* of the question; above 0 */
	} spoken[CATALOG_WORDS_LANGUAGE_MAX];
	size_t count;
};

/* Weigh the words of a question of so many, which mean meant[0..count).
 * Returns 0, -ENOMEM, -EIO. */
int catalog_words_rarity_weigh(struct catalog_index_question *question, size_t words,
			       const struct catalog_words_meant *meant, size_t count,
			       struct catalog_words_rarity *ret_rarity);

/* What the nth word tells in a language that it was weighed in. */
float catalog_words_rarity_of(const struct catalog_words_rarity *rarity, const char *language,
			      size_t nth);

#endif
