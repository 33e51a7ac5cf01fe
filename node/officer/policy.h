/* node/officer/policy.h - decides which amendments an officer may propose or vote for.
 *
 * Threads  any.
 */
#ifndef NODE_OFFICER_POLICY_H
#define NODE_OFFICER_POLICY_H

#include "catalog/ledger/council/motion.h"

/* Check the amendment in body.  motion is its open motion, or NULL if it is yet to be proposed.
 * *ret_code becomes NULL if it is permitted, or a constant:
 *
 *   reserved-change   a change other than admit, rename, suspend, readmit, delist, relist or rotate
 *   reserved-council  it affects a council member's key or standing, or assigns a council key
 *   reserved-cut-off  it revokes entries older than the motion, or this node cannot rule that out
 *
 * Returns 0, -ENOMEM, -EIO. */
int node_officer_policy_check(struct catalog_txn *txn, const struct catalog_charter *charter,
			      struct catalog_span body, const struct catalog_motion *motion,
			      const char **ret_code);

#endif
