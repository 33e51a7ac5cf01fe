/* catalog/ledger/hiding/hiding.h - changes which listings this node hides.
 *
 * Each change is part of the caller's write transaction.  Every current listing that it hides or
 * unhides is reported to the store's subscriber and moves to the end of the arrival order.  The
 * time and memory are proportional to the number of listings that the changed rules name.
 *
 * Threads  the writer, inside catalog_store_write() and outside any log batch.  After an error the
 *          transaction must be abandoned.
 */
#ifndef CATALOG_LEDGER_HIDING_HIDING_H
#define CATALOG_LEDGER_HIDING_HIDING_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/hiding/rule.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/store/store.h"

/* Add or remove distinct rules, and update the search index once per member.  A rule is identified
 * by its member and id ("" for the whole member); adding it again replaces it.  *ret_changed is the
 * number of current listings that become hidden or shown; other rules and delistings still apply.
 * Returns 0, -ENOENT for an unknown member or a missing rule, -EINVAL for an invalid id, reason or
 * expiry, -E2BIG beyond CATALOG_HIDING_RULES_MAX, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_hiding_change(struct catalog_txn *txn,
					const struct catalog_charter *charter,
					const struct catalog_hiding_rule *rules, size_t count,
					bool is_deletion, uint64_t *ret_changed);

/* Remove the rules whose until_s is at or before now_s; *ret_count is their number.
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_hiding_expire(struct catalog_txn *txn,
					const struct catalog_charter *charter, int64_t now_s,
					uint64_t *ret_count);

/* Hide exactly what the stored rules and the charter's delistings name.  Call it whenever the
 * stored charter changes.  It writes nothing if nothing differs.
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_hiding_reconcile(struct catalog_txn *txn,
					   const struct catalog_charter *charter);

/* Check that catalog_hiding_reconcile() would change nothing.  Call it outside any transaction; the
 * store may be read-only.  Returns 0, -ESTALE, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_hiding_check_store(struct catalog_store *store,
					     const struct catalog_charter *charter);

/* The same for the operator's rules alone, in any transaction. */
[[nodiscard]] int catalog_hiding_check_rules(struct catalog_txn *txn,
					     const struct catalog_charter *charter);

#endif
