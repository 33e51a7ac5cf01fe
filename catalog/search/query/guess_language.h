/* catalog/search/query/guess_language.h - infers the language of a query from the listings that
 * contain its words, when neither the client nor stop words identify it.
 */
#ifndef CATALOG_SEARCH_QUERY_GUESS_LANGUAGE_H
#define CATALOG_SEARCH_QUERY_GUESS_LANGUAGE_H

#include "catalog/search/query/prepared.h"

/* Add to question->plan.asked what the listings tell; it stays if they tell nothing.  The lists are
 * looked up.  Returns 0, -EIO. */
int catalog_index_guess_language_guess(struct catalog_index_prepared *question);

#endif
