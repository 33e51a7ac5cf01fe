/* node/officer/draft.h - builds and checks the amendments that officers sign.
 *
 * Errors   -EPERM with a message that starts with a code (node/answer/officers.h); -ENOMEM and -EIO
 *          without a message.
 * Threads  any.
 */
#ifndef NODE_OFFICER_DRAFT_H
#define NODE_OFFICER_DRAFT_H

#include "catalog/base/value.h"
#include "catalog/ledger/council/motion.h"
#include "node/error.h"

#define NODE_OFFICER_CHANGES_MAX 200 /* of one motion */

struct node_officer_draft {
	struct catalog_txn *txn;
	const struct catalog_charter *charter;
	struct node_error *error;
};

/* Write the amendment for the changes of an "officer-draft" request to the empty body, and check
 * it. */
int node_officer_draft_write(const struct node_officer_draft *draft,
			     const struct catalog_value *changes, struct catalog_buffer *body);

/* Check that an amendment is current, permitted and valid.  motion is as in policy.h. */
int node_officer_draft_check(const struct node_officer_draft *draft, struct catalog_span body,
			     const struct catalog_motion *motion);

#endif
