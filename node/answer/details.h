/* node/answer/details.h - the requests `member` and `member-set`, which read and change a member's
 * details (catalog/ledger/log/details.h).  node/answer/control.h describes them; both also have the
 * fields host and interval. */
#ifndef NODE_ANSWER_DETAILS_H
#define NODE_ANSWER_DETAILS_H

#include "node/answer/control.h"

/* Set the field "details" for readers; it is null if the member is hidden.  Returns 0, -ENOMEM,
 * -EIO. */
int node_details_field(struct catalog_value **fields, struct catalog_txn *txn,
		       const struct catalog_member *member);

/* Returns 0, -ENOENT, -EINVAL if a mirror is asked for its own member, -ENOMEM, -EIO. */
int node_details_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

/* Returns 0, -EINVAL, -E2BIG, -EPERM before edition 3, or as node_own_log_append(). */
int node_details_set(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error);

/* If changes to the details in old replace or remove the host, make them also remove an inbox at
 * the old host, whose URL ends with /hosted/MEMBER.  A failure drops *changes. */
void node_details_drop_inbox(const char *member, struct catalog_span old,
			     struct catalog_value **changes);

#endif
