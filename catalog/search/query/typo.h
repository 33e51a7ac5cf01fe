/* catalog/search/query/typo.h - words of a query that are nowhere, but nearly. */
#ifndef CATALOG_SEARCH_QUERY_TYPO_H
#define CATALOG_SEARCH_QUERY_TYPO_H

#include <stdbool.h>

#include "catalog/search/query/prepared.h"

/* Let similar words stand in for a word that no listing has, unless query->is_known accepts it.
 * *ret_changed tells whether the plan has new terms. question->meant becomes the corrected text, if
 * anything was corrected. Returns 0, -ENOMEM, -EIO. */
int catalog_index_typo_correct(struct catalog_index_prepared *question, bool *ret_changed);

#endif
