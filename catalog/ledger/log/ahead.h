/* catalog/ledger/log/ahead.h - verified erasures that lie beyond the end of a log's copy.
 *
 * A node receives the erasure of a listing at entry 146.  A relay has withheld entry 20, so the
 * node rolls back to that gap, and the erasure goes with the other entries.  Another peer, which
 * has only the first 32 entries, then sends the erased version.  The node must not show it, even
 * if entry 146 never arrives again.  An erasure in a spool (catalog/ledger/chunk/spool.h) is ahead
 * of the copy in the same way.
 *
 * A cut-off at size 100 revokes that erasure.  It then still applies to the entries before 100.
 *
 * Invariants:
 *
 *  1. A row exists only for an erasure that was proven under a checkpoint of the log.
 *  2. The batch that appends an earlier entry of that listing erases it in the same transaction.
 *  3. A *pending* erasure stays until the copy is verified at its target, or until a cut-off makes
 *     it a *revoked* one.  That stays for ever, and applies only to the history in which it was
 *     seen.
 */
#ifndef CATALOG_LEDGER_LOG_AHEAD_H
#define CATALOG_LEDGER_LOG_AHEAD_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/store/store.h"

struct catalog_ahead {
	uint64_t index; /* of the erasing withdrawal, or the cut-off that has revoked it */
	int64_t time_s;
};

/* Inside catalog_store_write(): keep the erasure of a record, unless a later one is kept.  Returns
 * 0, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_ahead_keep(struct catalog_txn *txn, uint32_t log,
				     const struct catalog_hash *record,
				     struct catalog_ahead erasure);

/* The same for a revoked erasure. */
[[nodiscard]] int catalog_ahead_keep_revoked(struct catalog_txn *txn, uint32_t log,
					     const struct catalog_hash *record,
					     struct catalog_ahead erasure);

/* Get the later of a record's pending and revoked erasures.  Returns 0, -ENOENT, -EIO. */
[[nodiscard]] int catalog_ahead_get(struct catalog_txn *txn, uint32_t log,
				    const struct catalog_hash *record,
				    struct catalog_ahead *ret_erasure);

/* Get the revoked one.  Returns likewise. */
[[nodiscard]] int catalog_ahead_get_revoked(struct catalog_txn *txn, uint32_t log,
					    const struct catalog_hash *record,
					    struct catalog_ahead *ret_erasure);

/* Get the first revoked erasure whose record key follows *after, or the very first if that is NULL.
 * after may be ret_record.  Returns 0, -ENOENT, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_ahead_next_revoked(struct catalog_txn *txn, uint32_t log,
					     const struct catalog_hash *after,
					     struct catalog_hash *ret_record,
					     struct catalog_ahead *ret_erasure);

/* Find out whether the log has any row.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_ahead_has_any(struct catalog_txn *txn, uint32_t log, bool *ret_has_any);

/* Inside catalog_store_write(): delete the pending erasures.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_ahead_drop(struct catalog_txn *txn, uint32_t log);

/* Inside catalog_store_write(), at a cut-off: limit the pending and the revoked erasures to the
 * entries before these sizes, after which the log may have another history.  All then count as
 * revoked.  Returns likewise. */
[[nodiscard]] int catalog_ahead_cut(struct catalog_txn *txn, uint32_t log, uint64_t pending_max,
				    uint64_t revoked_max);

#endif
