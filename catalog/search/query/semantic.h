/* catalog/search/query/semantic.h - builds the pages of a semantic search.
 *
 * The first page chooses up to ten hits by words and vectors (catalog/search/query/rank.h). The
 * word search's hits follow in their own order, without the chosen ones and their title groups.
 * Each page runs the word search for somewhat more hits than it returns.  A results page may run
 * it again on the chosen neighbours alone, to learn which of them it has counted.
 */
#ifndef CATALOG_SEARCH_QUERY_SEMANTIC_H
#define CATALOG_SEARCH_QUERY_SEMANTIC_H

#include <stddef.h>

#include "catalog/search/query/index.h"

struct catalog_index_cursor;
struct catalog_index_search;

/* Return whether a query may use vectors: it has plain words, and asks for the usual list by
 * relevance.  A text that is too long to parse is judged again after it has been shortened. */
bool catalog_index_semantic_applies(const struct catalog_query *query);

/* Return whether a query would use its vector: for its first page, or to decide its set. */
bool catalog_index_semantic_needs_vector(const struct catalog_query *query);

/* Return how many hits the word search must find for a page.  from is NULL for the first one. */
size_t catalog_index_semantic_depth(const struct catalog_index_cursor *from, size_t limit);

/* Replace the hits and the cursor of a finished word search with those of the page.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_semantic_finish(struct catalog_index_search *search,
				  const struct catalog_index_cursor *from, size_t limit);

#endif
