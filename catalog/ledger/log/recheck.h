/* catalog/ledger/log/recheck.h - only the view of a log's newest checkpoint decides.
 *
 * A faulty signer writes a wrong view root at size 2, and a right one at size 4.  A node that sees
 * only the second checkpoint accepts the log, because nobody checks earlier view roots.  A node
 * that has seen the first must then accept it too.  So a log whose view has failed the check is
 * broken only until a larger checkpoint arrives.  Any other violation is found under every
 * checkpoint, and its mark is final.  A mark by a release that did not tell them apart is checked
 * once more.
 *
 * Threads  the writer, inside catalog_store_write().
 * Errors   every function returns 0, -ENOMEM, -ENOSPC, -EIO.
 */
#ifndef CATALOG_LEDGER_LOG_RECHECK_H
#define CATALOG_LEDGER_LOG_RECHECK_H

#include "catalog/ledger/log/log.h"

/* Mark a log as broken until a cut-off. */
[[nodiscard]] int catalog_recheck_mark_final(struct catalog_txn *txn, uint32_t log);

/* The view has failed at a checkpoint between the end of the copy and size `to`.  If a checkpoint
 * before the target lies there, forget it.  Otherwise, mark the log as broken. */
[[nodiscard]] int catalog_recheck_mark_view(struct catalog_txn *txn, uint32_t log, uint64_t to);

/* Make a verified checkpoint the target of a marked log, in place of the one whose view has failed,
 * and clear the mark.  Also returns -EROFS if the mark stays. */
[[nodiscard]] int catalog_recheck_target(struct catalog_txn *txn, uint32_t log,
					 const struct catalog_checkpoint *checkpoint,
					 struct catalog_span note);

#endif
