/* node/ingest/planning.h - decides the source of a run, its prefix and its layout.
 *
 * Functions return 0, an error with run->error, or the positive status of a hook.
 */
#ifndef NODE_INGEST_PLANNING_H
#define NODE_INGEST_PLANNING_H

#include "node/ingest/survey.h"

struct node_ingest_planning {
	struct node_ingest_survey survey;
	struct node_plan_input input;
	struct catalog_value *answers, *plan;
};

/* Set run->settings and run->changes, and apply them to the run's prefix and the reader's options.
 * Saves nothing. */
int node_ingest_planning_decide(struct node_ingest *run);

/* Plan with the survey's layout and description, and give the survey the result. */
int node_ingest_planning_plan(struct node_ingest_planning *p);

/* Add the planned layout to the run's changes and settings. */
int node_ingest_planning_accept(struct node_ingest_planning *p);

#endif
