/* catalog/search/query/optional.h - words of a query that describe the result instead of its topic.
 *
 * "rainfall data set csv" matches what "rainfall" matches, and listings with a CSV file score more.
 * The words are in catalog/data/optional_words.txt.
 */
#ifndef CATALOG_SEARCH_QUERY_OPTIONAL_H
#define CATALOG_SEARCH_QUERY_OPTIONAL_H

#include "catalog/search/query/prepared.h"

/* Make such words optional if the query has a topic.  The leaves must have their rarity, and need
 * to be weighed again afterwards.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_optional_mark(struct catalog_index_prepared *question);

/* Whether a folded word, or several with spaces between them, is such a term. */
bool catalog_index_optional_is_term(const uint8_t *bytes, size_t len);

#endif
