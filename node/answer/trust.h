/* node/answer/trust.h - what is told of whether a member's log can be trusted to be the newest, and one
 * history: its attestation's age, and the proof of its fork.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_TRUST_H
#define NODE_ANSWER_TRUST_H

#include "catalog/base/map.h"
#include "catalog/ledger/log/fork.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/control.h"

/* An attestation older than that is warned of, and one so far ahead of our clock, too: by it nobody
 * could tell for how long there has been no news. */
#define NODE_TRUST_OLD_S (2 * 24 * 60 * 60)

/* Whether a member whose log has a checkpoint has not attested to it for too long, or at a time
 * that cannot be.  Who is suspended or expelled has nothing more to say, and is not old. */
bool node_trust_is_old(const struct catalog_member *member, const struct catalog_log_status *status,
		       int64_t now_s);

/* Add "current": as of when, "old", and "fork" as in node/answer/control.h.  Returns 0, -ENOMEM, -EIO. */
int node_trust_fields(struct catalog_value **fields, const struct node_control_options *options,
		      struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_log_status *status, int64_t now_s);

/* Answer "fork".  Returns 0, -ENOENT, -ENOMEM, -EIO. */
int node_trust_answer_fork(const struct node_control_options *options,
			   const struct catalog_value *request, struct catalog_value **ret_answer,
			   struct node_error *ret_error);

/* What a verified proof shows; the caller owns it.  NULL when out of memory. */
struct catalog_value *node_trust_fork_value(const struct catalog_fork *fork);

#endif
