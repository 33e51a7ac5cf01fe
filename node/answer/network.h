/* node/answer/network.h - which members run a node, and which of them are connected to this one.
 *
 * network {[exact]} -> {has_others, peers: [{member, equal}], equal, trouble, joining, fetching}
 *
 * has_others is false in a federation with one node.  peers has the established connections to
 * members, and equal counts those with our version vector.  These facts are up to a second old.
 * With exact, a peer is equal only if it has everything that was stored before the request.
 * trouble and joining are flags for the fields of "status", and fetching counts missing entries.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_NETWORK_H
#define NODE_ANSWER_NETWORK_H

#include "catalog/ledger/log/details.h"
#include "node/answer/control.h"

enum node_network_role {
	NODE_NETWORK_UNLISTED, /* hidden, not in good standing, or with neither node nor host */
	NODE_NETWORK_HOSTED,
	NODE_NETWORK_RUNS_NODE,
};

/* Classify a member.  own is the name of this node's member, or NULL.
 * Returns 0, -ENOMEM, -EIO. */
int node_network_role(struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_details_hosting *hosting, const char *own,
		      enum node_network_role *ret_role);

/* Count the members that run a node, but stop at limit.  The result is cached until the store
 * changes.  Returns 0 if store is NULL or unreadable. */
size_t node_network_count(struct catalog_store *store, const struct catalog_charter *charter,
			  const char *own, size_t limit);

/* Count the members that are known to keep a copy: those that run a node which is this one, is in
 * `peers` (a field of "network", or NULL), or has signed something and is not silent.  Returns 0 if
 * store is NULL or unreadable. */
size_t node_network_count_copies(struct catalog_store *store, const struct catalog_charter *charter,
				 const char *own, const struct catalog_value *peers, int64_t now_s);

/* Answer "network".  Returns 0, -ENOMEM, -EIO. */
int node_network_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

#endif
