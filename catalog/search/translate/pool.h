/* catalog/search/translate/pool.h - a set of candidate translations with the evidence for each.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_POOL_H
#define CATALOG_SEARCH_TRANSLATE_POOL_H

#include "catalog/search/translate/phrase.h"

#define CATALOG_WORDS_POOL_MAX 384 /* further candidates are dropped */

struct catalog_words_candidate {
	uint32_t hash;
	char language[CATALOG_WORDS_TABLE_TAG_BYTES];
	char text[CATALOG_WORDS_TABLE_TEXT_BYTES];
	float weight;
};

struct catalog_words_pool {
	struct catalog_words_candidate items[CATALOG_WORDS_POOL_MAX];
	size_t count;
	uint64_t hashes[64]; /* a bit for each item's hash, so that new ones need no search */
};

/* Add weight to a translation, inserting it if it is new. */
void catalog_words_pool_add(struct catalog_words_pool *pool, const char *language, const char *text,
			    float weight);

/* Sort the candidates by language, then by descending weight. */
void catalog_words_pool_sort(struct catalog_words_pool *pool);

/* Look up a phrase and add its translations, scaled by weight and restricted to the language `only`
 * unless that is "".  Exact matches weigh more than stem matches.
 * Returns 0, -EBADMSG. */
int catalog_words_pool_look_up(struct catalog_words_pool *pool,
			       const struct catalog_words_table *table, const char *language,
			       const struct catalog_words_phrase *phrase, const char *only,
			       float weight);

#endif
