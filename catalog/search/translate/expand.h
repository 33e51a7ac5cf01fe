/* catalog/search/translate/expand.h - expands query words with their translations; implements
 * catalog_query.widen.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_EXPAND_H
#define CATALOG_SEARCH_TRANSLATE_EXPAND_H

#include "catalog/search/translate/topics.h"

/* Both take a struct catalog_words_topics, and leave in it what was searched for. */

/* Let the words also be met by their translations and synonyms (catalog/search/query/concept.h).
 * Returns 0, -ENOMEM, -EIO. */
int catalog_words_expand_plan(void *arg, struct catalog_index_prepared *question);

/* Search for translations only, without listings that have all the words or are in the language of
 * the question. Returns 0, -ENODATA if there are no translations, -ENOMEM, -EIO. */
int catalog_words_expand_others(void *arg, struct catalog_index_prepared *question);

#endif
