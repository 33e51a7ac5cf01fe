/* catalog/search/translate/known.h - tells the spelling correction which words the dictionaries
 * know; implements catalog_query.is_known.
 *
 * Threads  any, each with its own query.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_KNOWN_H
#define CATALOG_SEARCH_TRANSLATE_KNOWN_H

#include "catalog/search/query/index.h"
#include "catalog/search/translate/shared_table.h"

struct catalog_words_known {
	struct catalog_words_shared_table *shared_table; /* NULL: no dictionaries */
	const char *given;                               /* the user's language, or NULL */
};

/* Whether the dictionaries have the word, or the word that it is inflected from, in the query's or
 * the user's language. If they have no word of the query in the latter, any language counts. arg is
 * a struct catalog_words_known. False if the table cannot be read. */
bool catalog_words_known_has(void *arg, const struct catalog_index_prepared *question,
			     struct catalog_span word);

#endif
