/* node/answer/council.h - lists the motions, for charter-motions (control.h) and council.
 *
 * council  {[id], [brief]} -> {is_voter, edition, threshold, seats: [{[name], [title]}], motions}.
 *          A motion is as in charter-motions, with the fields of node/motion/description.h instead
 *          of amendment, and with title (the proposer's), has_voted, invalid (it breaks a rule of
 *          the charter) and [ineffective] (the first change without effect, from 1).  A full id
 *          selects one motion with all its changes.  Otherwise, changes are left out of closed
 *          motions, of very long lists and with brief.  [reserved] is as in node/officer/policy.h.
 *
 * With earlier, council also lists adopted motions whose places were reused.  A seat has [contact].
 * An open motion has [custody], the names of the affected members that have a kept key.
 * Both have the fields of node/answer/remarks.h, until those of one list exceed 1 MiB.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_COUNCIL_H
#define NODE_ANSWER_COUNCIL_H

#include "node/answer/control.h"

/* All motions of the council's members, and what became of them.
 * Returns 0, or a negative errno with a sentence. */
int node_council_list(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);

/* Add an amendment's voters and vote counts to a map. */
void node_council_tally(struct catalog_value **fields, const struct catalog_charter *charter,
			const struct catalog_amendment *amendment,
			const struct catalog_charter_tally *tally);

#endif
