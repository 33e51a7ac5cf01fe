/* node/answer/motions.h - what a node answers about motions and votes on its charter:
 * charter-propose, charter-vote and charter-carry of node/answer/control.h.
 *
 * Threads  the writer alone, outside of any publishing run.
 */
#ifndef NODE_ANSWER_MOTIONS_H
#define NODE_ANSWER_MOTIONS_H

#include "catalog/base/value.h"
#include "node/answer/control.h"
#include "node/error.h"

/* Propose an amendment, with our vote.  Returns 0, or a negative errno with a sentence. */
int node_motions_propose(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

/* Vote for one.  Returns likewise. */
int node_motions_vote(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);

/* charter-object {id, note} and charter-clear {id} -> {id}.  Returns likewise. */
int node_motions_remark(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

/* Adopt decided amendments, and append the entries that are due (catalog/ledger/council/seat.h).
 * Returns likewise. */
int node_motions_carry(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

#endif
