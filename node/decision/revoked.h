/* node/decision/revoked.h - copies the records of revoked entries into a restored store.
 *
 * A thief erases "rice", the council revokes that, and the operator then restores a backup from
 * before the theft.  No peer sends revoked entries, so the restored store would show the erased
 * text again, and would not know that the stolen key has signed past its cut-off.
 */
#ifndef NODE_DECISION_REVOKED_H
#define NODE_DECISION_REVOKED_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* The restored copy of the member's log must be a prefix of the replaced one. */
struct node_decision_revoked {
	struct catalog_txn *replaced;
	const struct catalog_member *member;
};

/* For catalog_store_write(), with that struct: apply the revoked erasures, and note how far the
 * member's key has signed.  Returns 0, -ENOSPC, -ENOMEM, -EIO. */
[[nodiscard]] int node_decision_revoked_keep(struct catalog_txn *txn, void *arg);

#endif
