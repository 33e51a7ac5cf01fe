/* catalog/search/translate/pool.h - a set of candidate translations with the evidence for each.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_POOL_H
#define CATALOG_SEARCH_TRANSLATE_POOL_H

#include "catalog/search/translate/phrase.h"

#define CATALOG_WORDS_POOL_MAX 384 /* more are left out */

struct catalog_words_candidate {
	uint32_t hash;
	char language[CATALOG_WORDS_TABLE_TAG_BYTES];
	char text[CATALOG_WORDS_TABLE_TEXT_BYTES];
	float weight;
};

struct catalog_words_pool {
	struct catalog_words_candidate items[CATALOG_WORDS_POOL_MAX];
	size_t count;
};

/* Add weight to a translation, taken in if it is new. */
void catalog_words_pool_add(struct catalog_words_pool *pool, const char *language, const char *text,
			    float weight);

/* Put them in order: by language, the weightiest first. */
void catalog_words_pool_sort(struct catalog_words_pool *pool);

/* Look a phrase up in a table, and add what it is in other languages, `weight` times as weighty; in
 * `only`, if that is not "".  What is written so counts more than what has the same stems.
 * Returns 0, -EBADMSG. */
int catalog_words_pool_look_up(struct catalog_words_pool *pool,
			       const struct catalog_words_table *table, const char *language,
			       const struct catalog_words_phrase *phrase, const char *only,
			       float weight);

#endif
