/* catalog/search/query/user_terms.h - converts the user's input into plan leaves: words, phrases,
 * prefixes and listing identifiers.
 */
#ifndef CATALOG_SEARCH_QUERY_USER_TERMS_H
#define CATALOG_SEARCH_QUERY_USER_TERMS_H

#include <stdint.h>

#include "catalog/search/query/plan_builder.h"

/* The node of a piece of text; CATALOG_INDEX_PLAN_NONE if it has no words.  Return 0, -E2BIG,
 * -ENOMEM. */
int catalog_index_user_terms_text(struct catalog_index_plan_builder *maker,
				  const struct catalog_query_node *from, uint16_t *ret_node);
int catalog_index_user_terms_phrase(struct catalog_index_plan_builder *maker,
				    const struct catalog_query_node *from, uint16_t *ret_node);
int catalog_index_user_terms_prefix(struct catalog_index_plan_builder *maker,
				    const struct catalog_query_node *from, uint16_t *ret_node);

/* Add a leaf for each word, stemmed by those languages, to the nodes from maker->first to ->last.
 * Returns likewise. */
int catalog_index_user_terms_words(struct catalog_index_plan_builder *maker,
				   struct catalog_span bytes, uint32_t languages);

#endif
