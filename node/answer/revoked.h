/* node/answer/revoked.h - the member's revoked changes (catalog/ledger/council/revoked.h).
 *
 * rotation         {} -> {pending, suspending}.  Whether a proposed key rotation would revoke a
 *                  change signed now, and whether a proposed suspension or expulsion would.
 * revoked          {[offset], [limit], [digest], [dismissed]} -> {count, digest, changes: [{id,
 *                  action: "publish"|"withdraw"|"erase"|"uncertain", erase, time, amendment,
 *                  expected_entry, [listing], [reason]}], node_withdrawals: [{key, time, amendment,
 *                  command}]}.  A page may have fewer changes than limit.  Each is a valid item of
 *                  publish-put or publish-withdraw, unless it is uncertain.  count excludes
 *                  node_withdrawals, which is complete on every page.  dismissed includes the
 *                  dismissed changes and withdrawals.  An expelled member also gets expelled: true.
 *                  Every page also has hole_count and holes: [{id, erased}], the first 1,000 of
 *                  catalog/ledger/log/hole.h.  They cannot be dismissed.
 * revoked-dismiss  {digest} -> {count, digest, node_withdrawals}
 *
 * Errors   -EBADE if digest is not that of the current list; -ENOKEY on a mirror; -ENOMEM, -EIO.
 */
#ifndef NODE_ANSWER_REVOKED_H
#define NODE_ANSWER_REVOKED_H

#include "node/answer/control.h"

#define NODE_REVOKED_WARNING                                                                       \
	"a suspension, expulsion or key rotation is pending for this member; changes signed now "  \
	"may be revoked when the council decides, including withdrawals of listings and node "     \
	"keys; afterwards, run 'fedcat revoked' to review them"

/* The list of members whose keys open motions would replace, or NULL after an error.  The caller
 * owns it. */
struct catalog_value *node_revoked_rotating(const struct node_control_options *options);

/* Whether such a motion, or the new key in the node directory, would revoke a change signed now. */
bool node_revoked_is_pending(const struct node_control_options *options);

/* Whether a motion would suspend or expel the node's member and revoke such a change. */
bool node_revoked_is_suspending(const struct node_control_options *options);

/* The three requests.  The caller owns *ret_answer. */
int node_revoked_rotation(const struct node_control_options *options,
			  const struct catalog_value *request, struct catalog_value **ret_answer,
			  struct node_error *ret_error);
int node_revoked_list(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);
int node_revoked_dismiss(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
