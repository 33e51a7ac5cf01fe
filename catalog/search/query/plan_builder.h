/* catalog/search/query/plan_builder.h - builds the nodes, leaves and terms of a query plan
 * (catalog/search/query/plan.h).
 */
#ifndef CATALOG_SEARCH_QUERY_PLAN_BUILDER_H
#define CATALOG_SEARCH_QUERY_PLAN_BUILDER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/search/query/plan.h"

struct catalog_index_plan_builder {
	struct catalog_txn *txn;
	const struct catalog_index_state *state;
	struct catalog_index_text *text;
	uint32_t languages; /* to stem by */
	bool anywhere;      /* see struct catalog_query */
	struct catalog_index_plan *plan;
	const struct catalog_query_tree *tree;
	const char *why;
	/* While a text is taken apart. */
	const struct catalog_query_node *from;
	uint16_t first, last; /* nodes of its words */
	struct catalog_index_leaf *phrase;
};

/* A node, and a leaf with its node.  Return 0, -E2BIG (and say why). */
int catalog_index_plan_builder_node(struct catalog_index_plan_builder *maker,
				    enum catalog_index_node_kind kind, uint16_t *ret_node);
int catalog_index_plan_builder_leaf(struct catalog_index_plan_builder *maker,
				    enum catalog_index_leaf_kind kind, uint16_t *ret_node,
				    struct catalog_index_leaf **ret_leaf);

/* Put a node behind the last of its siblings; *first is CATALOG_INDEX_PLAN_NONE before any. */
void catalog_index_plan_builder_append(struct catalog_index_plan_builder *maker, uint16_t *first,
				       uint16_t *last, uint16_t node);

/* Say that the query is too long.  Returns -E2BIG. */
int catalog_index_plan_builder_too_much(struct catalog_index_plan_builder *maker);

/* Make room for count terms more.  Returns 0, -E2BIG, -ENOMEM. */
int catalog_index_plan_builder_room(struct catalog_index_plan *plan, size_t count);

/* The term of those bytes in the leaf whose terms are last, made if it is not there.  Returns
 * likewise. */
int catalog_index_plan_builder_term(struct catalog_index_plan *plan,
				    struct catalog_index_leaf *leaf, struct catalog_span word,
				    struct catalog_index_term **ret_term);

/* Let a form of a term count for at least weight in listings of those languages. */
void catalog_index_plan_builder_allow(struct catalog_index_term *term, size_t form, float weight,
				      uint32_t languages);

#endif
