/* node/run/planning.h - decides the source of a run, its prefix and its layout.
 *
 * Functions return 0, an error with run->error, or the positive status of a hook.
 */
#ifndef NODE_RUN_PLANNING_H
#define NODE_RUN_PLANNING_H

#include "node/run/survey.h"

struct node_run_planning {
	struct node_run_survey survey;
	struct node_plan_input input;
	struct catalog_value *answers, *plan;
};

/* Set run->settings and run->changes, and apply them to the run's prefix and the reader's options.
 * Saves nothing. */
int node_run_planning_decide(struct node_run *run);

/* Plan with the survey's layout and description, and give the survey the result. */
int node_run_planning_plan(struct node_run_planning *p);

/* Add the planned layout to the run's changes and settings. */
int node_run_planning_accept(struct node_run_planning *p);

#endif
