/* catalog/search/query/plan_builder.h - builds the nodes, leaves and terms of a query plan
 * (catalog/search/query/plan.h).
 */
#ifndef CATALOG_SEARCH_QUERY_PLAN_BUILDER_H
#define CATALOG_SEARCH_QUERY_PLAN_BUILDER_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/plan.h"

struct catalog_index_plan_builder {
	struct catalog_txn *txn;
	const struct catalog_index_state *state;
	struct catalog_index_text *text;
	uint32_t languages; /* for stemming */
	bool anywhere;      /* see struct catalog_query */
	struct catalog_index_plan *plan;
	const struct catalog_query_tree *tree;
	const char *why;
	/* State used while tokenizing a text. */
	const struct catalog_query_node *from;
	uint16_t first, last; /* nodes of its words */
	struct catalog_index_leaf *phrase;
};

/* Add a node, or a leaf with its node.  Both return 0, or -E2BIG and set why. */
int catalog_index_plan_builder_node(struct catalog_index_plan_builder *maker,
				    enum catalog_index_node_kind kind, uint16_t *ret_node);
int catalog_index_plan_builder_leaf(struct catalog_index_plan_builder *maker,
				    enum catalog_index_leaf_kind kind, uint16_t *ret_node,
				    struct catalog_index_leaf **ret_leaf);

/* Append a node to its siblings.  *first is CATALOG_INDEX_PLAN_NONE for an empty list. */
void catalog_index_plan_builder_append(struct catalog_index_plan_builder *maker, uint16_t *first,
				       uint16_t *last, uint16_t node);

/* Report that the query is too long.  Returns -E2BIG. */
int catalog_index_plan_builder_too_much(struct catalog_index_plan_builder *maker);

/* Reserve space for count more terms.  Returns 0, -E2BIG, -ENOMEM. */
int catalog_index_plan_builder_room(struct catalog_index_plan *plan, size_t count);

/* Find or create the term for word in leaf, whose terms must be the last in the plan.
 * Returns as above. */
int catalog_index_plan_builder_term(struct catalog_index_plan *plan,
				    struct catalog_index_leaf *leaf, struct catalog_span word,
				    struct catalog_index_term **ret_term);

/* Give a form of a term at least this weight in listings of these languages. */
void catalog_index_plan_builder_allow(struct catalog_index_term *term, size_t form, float weight,
				      uint32_t languages);

#endif
