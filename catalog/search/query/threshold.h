/* catalog/search/query/threshold.h - derives, from the score that a hit needs, what each part of a
 * plan must contribute.
 *
 * A listing in which a leaf stays below its threshold cannot reach that score through this leaf,
 * even with the highest score from all other parts.  Ignoring the leaf there lowers only scores that
 * are too low anyway.
 *
 * No side effects.
 */
#ifndef CATALOG_SEARCH_QUERY_THRESHOLD_H
#define CATALOG_SEARCH_QUERY_THRESHOLD_H

#include "catalog/search/query/plan.h"

struct catalog_index_thresholds { /* 0: none */
	float sums[CATALOG_INDEX_PLAN_LEAVES_MAX];
	float concepts[CATALOG_INDEX_CONCEPTS_MAX]; /* scores */
};

/* Return a score that is lower by more than rounding can add to a listing's. */
static inline float catalog_index_threshold_margin(float score)
{
	return score * 0.999f - 0.05f;
}

/* Return the highest score that a node can add. */
float catalog_index_threshold_bound(const struct catalog_index_plan *plan, uint16_t node);

/* Compute the thresholds for a score.  The plan has no places or periods, whose coverage depends on
 * every way in which a word is met. */
void catalog_index_threshold_find(const struct catalog_index_plan *plan, float score,
				  struct catalog_index_thresholds *ret_thresholds);

#endif
