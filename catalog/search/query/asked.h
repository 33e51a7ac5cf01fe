/* catalog/search/query/asked.h - the language that a question is in, where neither the asker nor
 * its small words say: that of the listings that have its words. */
#ifndef CATALOG_SEARCH_QUERY_ASKED_H
#define CATALOG_SEARCH_QUERY_ASKED_H

#include "catalog/search/query/question.h"

/* Add to question->plan.asked what the listings tell; it stays if they tell nothing.  The lists are
 * looked up.  Returns 0, -EIO. */
int catalog_index_asked_guess(struct catalog_index_question *question);

#endif
