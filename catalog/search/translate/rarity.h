/* catalog/search/translate/rarity.h - weights each query word in each language: the fewer listings
 * in that language contain one of its translations, the higher the weight.
 *
 * "Foreign" is common in a catalogue of American securities, while "ausländisch" is rare among
 * German towns. The weights are normalised to the same sum in every language, so that no language
 * ranks higher for having rarer words or fewer listings.
 *
 * No side effects.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_RARITY_H
#define CATALOG_SEARCH_TRANSLATE_RARITY_H

#include "catalog/search/query/prepared.h"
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
int catalog_words_rarity_weigh(struct catalog_index_prepared *question, size_t words,
			       const struct catalog_words_meant *meant, size_t count,
			       struct catalog_words_rarity *ret_rarity);

/* What the nth word tells in a language that it was weighed in. */
float catalog_words_rarity_of(const struct catalog_words_rarity *rarity, const char *language,
			      size_t nth);

#endif
