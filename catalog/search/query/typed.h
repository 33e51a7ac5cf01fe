/* catalog/search/query/typed.h - converts the user's input into plan leaves: words, phrases,
 * prefixes and listing identifiers.
 */
#ifndef CATALOG_SEARCH_QUERY_TYPED_H
#define CATALOG_SEARCH_QUERY_TYPED_H

#include <stdint.h>

#include "catalog/search/query/maker.h"

/* The node of a piece of text; CATALOG_INDEX_PLAN_NONE if it has no words.  Return 0, -E2BIG,
 * -ENOMEM. */
int catalog_index_typed_text(struct catalog_index_maker *maker,
			     const struct catalog_query_node *from, uint16_t *ret_node);
int catalog_index_typed_phrase(struct catalog_index_maker *maker,
			       const struct catalog_query_node *from, uint16_t *ret_node);
int catalog_index_typed_prefix(struct catalog_index_maker *maker,
			       const struct catalog_query_node *from, uint16_t *ret_node);

/* Add a leaf for each word, stemmed by those languages, to the nodes from maker->first to ->last.
 * Returns likewise. */
int catalog_index_typed_words(struct catalog_index_maker *maker, struct catalog_span bytes,
			      uint32_t languages);

#endif
