/* catalog/search/query/mentions.h - turns the places and periods of a question into concepts
 * (catalog/search/query/concept.h).
 */
#ifndef CATALOG_SEARCH_QUERY_MENTIONS_H
#define CATALOG_SEARCH_QUERY_MENTIONS_H

#include "catalog/search/query/prepared.h"

/* Recognise them among the plain top-level words, and set question->understood. Their words stay in
 * the plan, but are neither translated nor corrected. Returns 0, -ENOMEM, -EIO. */
int catalog_index_mentions_add(struct catalog_index_prepared *question);

#endif
