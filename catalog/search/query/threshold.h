/* catalog/search/query/threshold.h - derives, from the score that a hit needs, what each part of a
 * plan must contribute to reach it, even with the highest score from all other parts.
 */
#ifndef CATALOG_SEARCH_QUERY_THRESHOLD_H
#define CATALOG_SEARCH_QUERY_THRESHOLD_H

#include "catalog/search/query/plan.h"

struct catalog_index_thresholds {
	float score;
	float sums[CATALOG_INDEX_PLAN_LEAVES_MAX];   /* 0: none; INFINITY: no sum is enough */
	bool is_minor[CATALOG_INDEX_PLAN_NODES_MAX]; /* an OR needs a child that is not minor */
};

/* Return a score that is lower by more than rounding can add to a listing's. */
static inline float catalog_index_threshold_margin(float score)
{
	return score * 0.999f - 0.05f;
}

/* Return the highest score that a node without concepts can add. */
float catalog_index_threshold_bound(const struct catalog_index_plan *plan, uint16_t node);

/* Compute the thresholds for a score, which must be 0 if the plan has concepts. */
void catalog_index_threshold_find(const struct catalog_index_plan *plan, float score,
				  struct catalog_index_thresholds *ret_thresholds);

#endif
