/* catalog/search/translate/cache.h - caches the translations of query words and phrases
 * (catalog/search/translate/translate.h), which cost more to compute than the search itself.
 *
 * The cache is valid for one table and one set of index segments. It is cleared when either
 * changes, because a new listing may be the first in its language.
 *
 * Limits   CATALOG_WORDS_CACHE_COUNT entries of CATALOG_WORDS_CACHE_BYTES_MAX each; the least
 *          recently used is evicted.
 * Threads  any.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_CACHE_H
#define CATALOG_SEARCH_TRANSLATE_CACHE_H

#include "catalog/search/translate/frequency.h"
#include "catalog/search/translate/translate.h"

#define CATALOG_WORDS_CACHE_COUNT     1024
#define CATALOG_WORDS_CACHE_BYTES_MAX 4096

struct catalog_words_cache;

/* The caller owns *ret_cache.  Returns 0, -ENOMEM. */
int catalog_words_cache_new(struct catalog_words_cache **ret_cache);
void catalog_words_cache_free(struct catalog_words_cache *cache); /* NULL is allowed */

/* Write what a key stands for in ret_meant[0..*ret_count), but for .first and .count, which are the
 * question's.  False if it is not known, or is more than there is room for. */
bool catalog_words_cache_get(struct catalog_words_cache *cache,
			     const struct catalog_words_frequency *found, struct catalog_span key,
			     struct catalog_words_meant *ret_meant, size_t room, size_t *ret_count);

/* Remember it.  What there is no memory for is not. */
void catalog_words_cache_put(struct catalog_words_cache *cache,
			     const struct catalog_words_frequency *found, struct catalog_span key,
			     const struct catalog_words_meant *meant, size_t count);

#endif
