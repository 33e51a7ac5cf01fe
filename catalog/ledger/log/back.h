/* catalog/ledger/log/back.h - a log steps back: to where it was found right, or where the charter draws a
 * line.
 */
#ifndef CATALOG_LEDGER_LOG_BACK_H
#define CATALOG_LEDGER_LOG_BACK_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Inside catalog_store_write(): take the entries from size on away, as if they had never been held:
 * entries, tree, view and search index.  What they superseded is current again, if it is still
 * held; what was pruned or erased by then is not, and then the view is not what was signed there.
 * The target stays: the largest checkpoint that was ever seen. Returns 0 (also if it holds no more
 * than size), -ENODATA if what was pruned spans size, or the view would not be the signed one
 * without being known for that (step back further in the same transaction: to 0, which is always
 * possible), -ENOMEM, -ENOSPC, -EIO. */
int catalog_log_back_to(struct catalog_txn *txn, const struct catalog_member *member,
			uint64_t size);

/* Roll a log back to a cut-off, and keep every listing before it.  The revoked erasures still apply
 * to those entries (catalog/ledger/log/ahead.h).  If the signed view cannot be rebuilt, the copy
 * ends before the cut-off's state entry and has a gap.  Its next check then fails, and a replacement
 * repairs it.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_log_back_cut(struct catalog_txn *txn, const struct catalog_member *member,
				       uint64_t size);

/* Do the latter with a copy that ends at a cut-off, and has failed the check there. */
[[nodiscard]] int catalog_log_back_doubt(struct catalog_txn *txn,
					 const struct catalog_member *member);

/* Roll a log back for its replacement, to 0 or to the end of a stored entry, but keep the records of
 * its erased entries.  The view is only a guess until the replacement is checked, in the same
 * transaction.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_log_back_replace(struct catalog_txn *txn,
					   const struct catalog_member *member, uint64_t size);

/* Find the first entry that arrived as a hash since the log's view was last verified, or the log's
 * size if there is none.  Returns 0, -ENOMEM, -EIO. */
int catalog_log_back_find_gap(struct catalog_txn *txn, uint32_t log, uint64_t *ret_gap);

/* Roll a log back to that gap, after its view has failed a check.  Returns like
 * catalog_log_back_to(), and -ENODATA if the gap lies before a cut-off, or unless the view and its
 * texts are known to be those of the entries before the gap: the log must then be replaced.  The
 * erasures after the gap remain in force
 * (catalog/ledger/log/ahead.h). */
int catalog_log_back_to_gap(struct catalog_txn *txn, const struct catalog_member *member,
			    uint64_t gap);

#endif
