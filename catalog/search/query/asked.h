/* catalog/search/query/asked.h - infers the language of a query from the listings that contain its
 * words, when neither the client nor stop words identify it.
 */
#ifndef CATALOG_SEARCH_QUERY_ASKED_H
#define CATALOG_SEARCH_QUERY_ASKED_H

#include "catalog/search/query/question.h"

/* Add to question->plan.asked what the listings tell; it stays if they tell nothing.  The lists are
 * looked up.  Returns 0, -EIO. */
int catalog_index_asked_guess(struct catalog_index_question *question);

#endif
