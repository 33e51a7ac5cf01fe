/* node/hosting/spent.h - whether a cut-off has revoked entries that a member's current key signed.
 *
 * Such a key is *spent*: its next batch would fork the log.  A node knows this if it has signed or
 * accepted those entries, or while it stores them as revoked entries.
 */
#ifndef NODE_HOSTING_SPENT_H
#define NODE_HOSTING_SPENT_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* log is the index of a member.  Returns 1, 0, -ENOMEM, -EIO. */
int node_hosting_spent_check(struct catalog_txn *txn, const struct catalog_charter *charter,
			     uint32_t log);

/* Inside catalog_store_write(): record that the key has signed at least size entries.  Returns 0,
 * -ENOSPC, -EIO. */
int node_hosting_spent_note(struct catalog_txn *txn, const struct catalog_key *key, uint64_t size);

#endif
