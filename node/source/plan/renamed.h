/* node/source/plan/renamed.h - recognises a renamed column by its cells.
 *
 * If "Licence" is missing and "License" is new, the planner suggests that one replaces the other.
 * The file is read that way on trial, and its records are compared with the listings that have the
 * same title.  The suggestion is taken if most of the filled cells are unchanged.  A heading alone
 * is not enough, because "Notes" is a synonym of "Description".
 *
 * Two columns with the same heading may change places unnoticed.  If only one of them is published,
 * the file is therefore read both ways, and the way that leaves more cells unchanged is taken.
 */
#ifndef NODE_SOURCE_PLAN_RENAMED_H
#define NODE_SOURCE_PLAN_RENAMED_H

#include "node/source/plan/plan.h"
#include "node/source/plan/survey.h"

/* Add the confirmed replacements of a plan to the "columns" of *answers, which are those of its
 * input.  source has the settings.  Returns 0, or an error with survey->error. */
int node_renamed_find(const struct node_survey *survey, const struct catalog_value *source,
		      const struct catalog_reader_options *options,
		      const struct node_plan_input *input, const struct catalog_value *plan,
		      struct catalog_value **answers);

/* Whether a layout publishes only one of two columns with the same heading. */
bool node_renamed_has_twins(const struct catalog_value *layout);

/* Add to the "columns" of *answers the twins that have changed places.  Otherwise likewise. */
int node_renamed_find_twins(const struct node_survey *survey, const struct catalog_value *source,
			    const struct catalog_reader_options *options,
			    const struct node_plan_input *input, struct catalog_value **answers);

#endif
