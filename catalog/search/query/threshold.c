#include "catalog/search/query/threshold.h"

#include <assert.h>
#include <math.h>

#include "catalog/search/query/leaf.h"

#define NONE      CATALOG_INDEX_PLAN_NONE
#define WORTH_MAX (CATALOG_INDEX_IMPACT_K1 + 1)

float catalog_index_threshold_bound(const struct catalog_index_plan *plan, uint16_t nth)
{
	const struct catalog_index_node *node = &plan->nodes[nth];
	float bound = 0;

	if (node->kind == CATALOG_INDEX_NODE_LEAF)
		return plan->leaves[node->leaf].scored ? plan->leaves[node->leaf].idf * WORTH_MAX : 0;
	if (node->kind == CATALOG_INDEX_NODE_CONCEPTS) {
		assert(plan->concepts.mention_count == 0);
		for (size_t i = 0; i < plan->concepts.count; i++)
			bound += plan->leaves[plan->concepts.items[i].leaf].idf * WORTH_MAX;
		return bound;
	}
	for (uint16_t at = node->child; at != NONE; at = plan->nodes[at].next) {
		float child = catalog_index_threshold_bound(plan, at);

		bound = node->by_best ? fmaxf(bound, child) : bound + child;
	}
	return bound;
}

/* Set the thresholds below a node that must score at least `least`. */
static void require(const struct catalog_index_plan *plan, uint16_t nth, float least,
		    struct catalog_index_thresholds *thresholds)
{
	const struct catalog_index_node *node = &plan->nodes[nth];
	float spare = catalog_index_threshold_bound(plan, nth) - least;

	if (least <= 0 || node->kind == CATALOG_INDEX_NODE_NOT)
		return;
	if (node->kind == CATALOG_INDEX_NODE_LEAF) {
		thresholds->sums[node->leaf] =
			spare < 0 ? INFINITY
				  : catalog_index_leaf_least_sum(&plan->leaves[node->leaf], least);
		return;
	}
	if (node->kind != CATALOG_INDEX_NODE_CONCEPTS) {
		for (uint16_t at = node->child; at != NONE; at = plan->nodes[at].next)
			require(plan, at,
				node->by_best ? least : catalog_index_threshold_bound(plan, at) - spare,
				thresholds);
		return;
	}
	for (size_t i = 0; i < plan->concepts.count; i++) {
		const struct catalog_index_concept *topic = &plan->concepts.items[i];
		float weight = plan->leaves[topic->leaf].idf, own = weight * WORTH_MAX - spare;

		thresholds->concepts[i] = fmaxf(own, 0);
		for (size_t k = 0; own > 0 && k < plan->concepts.way_count; k++) {
			const struct catalog_index_way *way = &plan->concepts.ways[k];

			if (way->owner != topic->owner)
				continue;
			if (way->kind == CATALOG_INDEX_WAY_TYPED)
				require(plan, way->node, own / way->factor, thresholds);
			else if (way->kind == CATALOG_INDEX_WAY_TRANSLATION ||
				 way->kind == CATALOG_INDEX_WAY_SYNONYM)
				require(plan, way->node, own / way->factor / weight, thresholds);
		}
	}
}

void catalog_index_threshold_find(const struct catalog_index_plan *plan, float score,
				  struct catalog_index_thresholds *ret_thresholds)
{
	*ret_thresholds = (struct catalog_index_thresholds){0};
	if (score > 0)
		require(plan, plan->root, catalog_index_threshold_margin(score), ret_thresholds);
}
