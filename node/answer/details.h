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

/* Answer `member-logo`.  With "member", the response has that member's logo unless it is hidden.
 * Returns 0, -ENOENT, -ENOKEY, -ENOMEM, -EIO. */
int node_details_answer_logo(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error);

/* As catalog_logo_update(), for the field "logo" of a change: an image in base64, or "" for none.
 * Nothing is appended if logo is NULL. */
int node_details_update_logo(struct catalog_span old, const struct catalog_value *logo,
			     struct catalog_buffer *body);

/* Returns 0, -EINVAL, -E2BIG, or as node_own_log_append(). */
int node_details_set(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error);

/* Complete the changes to the details in old.  A kept key sets custody and its own host; any other
 * signer removes custody, and sets host unless that is NULL.  A hosted member gets an interval.  If
 * the host changes, an inbox at the old host, whose URL ends with /hosted/MEMBER, is removed.  A
 * failure drops *changes. */
void node_details_add_hosting(const struct node_control_options *options, const char *host,
			      struct catalog_span old, struct catalog_value **changes);

#endif
