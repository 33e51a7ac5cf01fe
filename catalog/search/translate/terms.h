/* catalog/search/translate/terms.h - finds the index terms under which listings contain a
 * translation.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TERMS_H
#define CATALOG_SEARCH_TRANSLATE_TERMS_H

#include "catalog/search/translate/senses.h"
#include "catalog/search/translate/translate.h"

/* Find the great words of a translation, and about how many listings have the rarest; 0 if one of
 * them is nowhere.  meant has the words of the question that it is of, and gets the rest but for
 * its texts.  unheard are the stems of those if no listing has them, else NULL; alike: it is no
 * translation, but most likely called the same.
 * Returns 0, -EBADMSG, -ENOMEM, -EIO. */
int catalog_words_terms_find(struct catalog_words_senses *senses,
			     const struct catalog_words_candidate *item, const char *unheard,
			     bool alike, struct catalog_words_meant *meant, uint64_t *ret_found);

/* Whether two translations find the same: forms of a word, or its two scripts. */
bool catalog_words_terms_are_same(const struct catalog_words_meant *a,
				  const struct catalog_words_meant *b);

/* Whether two translations are one in the two scripts of Chinese, whose words may be divided
 * otherwise. */
bool catalog_words_terms_are_one(const struct catalog_words_meant *a,
				 const struct catalog_words_meant *b);

#endif
