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

	if (node->kind == CATALOG_INDEX_NODE_LEAF) {
		const struct catalog_index_leaf *leaf = &plan->leaves[node->leaf];

		return leaf->scored && (leaf->count > 0 || leaf->kind == CATALOG_INDEX_LEAF_VALUE)
			       ? leaf->idf * WORTH_MAX
			       : 0;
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
	float spare;

	if (least <= 0 || node->kind == CATALOG_INDEX_NODE_NOT)
		return;
	spare = catalog_index_threshold_bound(plan, nth) - least;
	if (node->kind == CATALOG_INDEX_NODE_LEAF) {
		thresholds->sums[node->leaf] =
			spare < 0 ? INFINITY
				  : catalog_index_leaf_least_sum(&plan->leaves[node->leaf], least);
		return;
	}
	for (uint16_t at = node->child; at != NONE; at = plan->nodes[at].next) {
		float own = catalog_index_threshold_bound(plan, at), lesser = 0;

		require(plan, at, node->by_best ? least : own - spare, thresholds);
		for (uint16_t k = node->child; k != NONE; k = plan->nodes[k].next) {
			float other = catalog_index_threshold_bound(plan, k);

			lesser += other <= own ? other : 0;
		}
		thresholds->is_minor[at] = (node->by_best ? own : lesser) < least;
	}
}

void catalog_index_threshold_find(const struct catalog_index_plan *plan, float score,
				  struct catalog_index_thresholds *ret_thresholds)
{
	assert(score <= 0 || plan->concepts.count == 0);
	*ret_thresholds = (struct catalog_index_thresholds){.score = score};
	require(plan, plan->root, catalog_index_threshold_margin(score), ret_thresholds);
}
