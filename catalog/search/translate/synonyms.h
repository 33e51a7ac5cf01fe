/* catalog/search/translate/synonyms.h - finds synonyms of rare query words by translating them into
 * another language and back: "garbage" is "Abfall", which is "waste".
 *
 * Threads  any, each with its own query.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_SYNONYMS_H
#define CATALOG_SEARCH_TRANSLATE_SYNONYMS_H

#include "catalog/search/query/prepared.h"
#include "catalog/search/translate/translate.h"

#define CATALOG_WORDS_SYNONYMS_RARE 10 /* a word is rare if fewer listings have it */

/* Add to meant[0..*count) the synonyms that listings have, keeping the order of .place. If the
 * array is full, the last entries are dropped. Returns 0, -EBADMSG if the table is damaged,
 * -ENOMEM, -EIO. */
int catalog_words_synonyms_add(const struct catalog_words_table *table,
			       const struct catalog_index_prepared *prepared,
			       const struct catalog_words_question *question,
			       struct catalog_words_meant meant[CATALOG_WORDS_TRANSLATE_MAX],
			       size_t *count);

#endif
