#include "catalog/search/query/closeness.h"

/* Parts of the best partial match's score. */
#define BY_WORDS     0.5
#define WITH_MEANING 0.8
#define WITH_Z       0.6

#define OF_WEAKEST_FULL 0.5
#define Z_MIN           2.5

/* Cosines of the built-in model. */
#define COSINE_CLOSE      0.68
#define COSINE_CONVINCING 0.73

/* Parts of the query's weight. */
#define SHARE_BY_WORDS     (1.0 / 3)
#define SHARE_WITH_MEANING 0.5

double catalog_closeness_floor(double best_partial)
{
	return BY_WORDS * best_partial;
}

bool catalog_closeness_by_score(const struct catalog_closeness *rule, double score,
				const struct catalog_likeness *likeness)
{
	double part = BY_WORDS;

	if (rule->has_meaning && !rule->is_small)
		part = !likeness->has_vector || likeness->z >= Z_MIN ? WITH_Z : WITH_MEANING;
	return score >= part * rule->best_partial && score >= OF_WEAKEST_FULL * rule->weakest_full;
}

bool catalog_closeness_by_meaning(const struct catalog_closeness *rule,
				  const struct catalog_likeness *likeness)
{
	return likeness->has_vector &&
	       (likeness->is_near || (rule->is_built_in && likeness->cosine >= COSINE_CLOSE));
}

bool catalog_closeness_is_convincing(const struct catalog_closeness *rule, double share,
				     const struct catalog_likeness *likeness)
{
	if (!rule->has_meaning)
		return share >= SHARE_BY_WORDS;
	return !rule->is_built_in || share >= SHARE_WITH_MEANING ||
	       (likeness->has_vector && likeness->cosine >= COSINE_CONVINCING);
}
