/* catalog/ledger/log/ahead.h - verified erasures that lie beyond the end of a log's copy.
 *
 * A node receives the erasure of a listing at entry 146.  A relay has withheld entry 20, so the
 * node rolls back to that gap, and the erasure goes with the other entries.  Another peer, which
 * has only the first 32 entries, then sends the erased version.  The node must not show it, even
 * if entry 146 never arrives again.  An erasure in a spool (catalog/ledger/chunk/spool.h) is ahead
 * of the copy in the same way.
 *
 * Invariants:
 *
 *  1. A row exists only for an erasure that was proven under a checkpoint of the log.
 *  2. The batch that appends an earlier entry of that listing erases it in the same transaction.
 *  3. The rows stay until the copy is verified at its target, or a cut-off may have revoked them.
 */
#ifndef CATALOG_LEDGER_LOG_AHEAD_H
#define CATALOG_LEDGER_LOG_AHEAD_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/store/store.h"

struct catalog_ahead {
	uint64_t index; /* of the erasing withdrawal */
	int64_t time_s;
};

/* Inside catalog_store_write(): keep the erasure of a record, unless a later one is kept.  Returns
 * 0, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_ahead_keep(struct catalog_txn *txn, uint32_t log,
				     const struct catalog_hash *record,
				     struct catalog_ahead erasure);

/* Returns 0, -ENOENT, -EIO. */
[[nodiscard]] int catalog_ahead_get(struct catalog_txn *txn, uint32_t log,
				    const struct catalog_hash *record,
				    struct catalog_ahead *ret_erasure);

/* Find out whether the log has any row.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_ahead_has_any(struct catalog_txn *txn, uint32_t log, bool *ret_has_any);

/* Inside catalog_store_write(): delete the log's rows.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_ahead_drop(struct catalog_txn *txn, uint32_t log);

#endif
