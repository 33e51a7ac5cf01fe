/* node/answer/trust.h - what is told of whether a member's log can be trusted to be the newest, and one
 * history: its attestation's age, and the proof of its fork.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_TRUST_H
#define NODE_ANSWER_TRUST_H

#include "catalog/base/map.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/fork.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/control.h"

/* An attestation older than that is warned of, and one so far ahead of our clock, too: by it nobody
 * could tell for how long there has been no news. */
#define NODE_TRUST_OLD_S (2 * 24 * 60 * 60)

/* How recent the news of a member is. */
struct node_trust_freshness {
	int64_t current_s; /* when it last confirmed its log; 0: never */
	int64_t due_s;     /* when it becomes old; 0: it cannot */
	bool is_old;       /* for a hosted member: overdue */
};

/* This is the only rule for whether a member is stale.  A member with a node is old after
 * NODE_TRUST_OLD_S without an attestation.  For a hosted member every batch counts too, and it has
 * its interval and a tenth of it in addition.  A time more than NODE_TRUST_OLD_S ahead is also old.
 * A suspended or expelled member, or one without a checkpoint, is never old. */
struct node_trust_freshness node_trust_judge(const struct catalog_member *member,
					     const struct catalog_log_status *status,
					     const struct catalog_details_hosting *hosting,
					     int64_t now_s);

/* Whether the charter or the member's log names a node.  Returns 0, -ENOMEM, -EIO. */
int node_trust_names_node(struct catalog_txn *txn, const struct catalog_member *member,
			  bool *ret_names);

/* Add "current", "old", "has_node" and "hosting": {host|null, interval, due: time|null, [custody]}|null.  host
 * is null unless it names another member.  has_node is false if the member is hosted, or has
 * never named a node.  Returns 0, -ENOMEM, -EIO. */
int node_trust_freshness_fields(struct catalog_value **fields,
				const struct catalog_charter *charter, struct catalog_txn *txn,
				const struct catalog_member *member,
				const struct catalog_log_status *status, int64_t now_s);

/* Whether a member in an answer is hosted. */
bool node_trust_is_hosted(const struct catalog_value *member);

/* Count the members in a status that have a node, and always the node's own.  Unless there are
 * several, it is normal to have no peers. */
size_t node_trust_count_with_node(const struct catalog_value *status);

/* Add the fields above, and "fork" as in node/answer/control.h.  Returns 0, -ENOMEM, -EIO. */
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
