/* node/answer/motions.h - what a node answers about motions and votes on its charter:
 * charter-motions, charter-propose, charter-vote and charter-carry of node/answer/control.h.
 *
 * council  {[id], [brief]} -> {is_voter, edition, threshold, seats: [{[name], [title]}], motions}.
 *          A motion is as in charter-motions, with the fields of node/motion/description.h instead
 *          of amendment, and with title (the proposer's), has_voted, invalid (it breaks a rule of
 *          the charter) and [ineffective] (the first change without effect, from 1).  A full id
 *          selects one motion with all its changes.  Otherwise, changes are left out of closed
 *          motions, of very long lists and with brief.  [reserved] is as in node/officer/policy.h.
 *
 * Threads  node_motions_list() any; the others the writer alone, outside of any publishing run.
 */
#ifndef NODE_ANSWER_MOTIONS_H
#define NODE_ANSWER_MOTIONS_H

#include "catalog/base/value.h"
#include "node/answer/control.h"
#include "node/error.h"

/* All motions of the council's members, and what became of them.
 * Returns 0, or a negative errno with a sentence. */
int node_motions_list(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);

/* Propose an amendment, with our vote.  Returns likewise. */
int node_motions_propose(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

/* Vote for one.  Returns likewise. */
int node_motions_vote(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);

/* Vote again for the motions that our member has voted for and that have another number since
 * (catalog/ledger/council/rebase.h).  Returns likewise; -EAGAIN if one must wait for another. */
int node_motions_carry(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

#endif
