/* node/ingest/proposal.h - the first layout of a run that nobody confirms.
 *
 * An automatic source or a [harvest] section takes the proposed layout, with the restrictions of a
 * similar source and the run's options.  Functions that return int return 0, or an error with
 * run->error.
 */
#ifndef NODE_INGEST_PROPOSAL_H
#define NODE_INGEST_PROPOSAL_H

#include "node/ingest/planning.h"

/* Plan the described input, and keep the decisions of an earlier layout, which may be NULL. */
int node_ingest_proposal_plan(struct node_ingest_planning *p, const struct catalog_value *earlier);

/* A copy of a layout (may be NULL) with the headings of the described input, in which options find
 * their columns.  The caller owns it; NULL when out of memory. */
struct catalog_value *node_ingest_proposal_headings(const struct node_ingest_planning *p,
						    const struct catalog_value *layout);

#endif
