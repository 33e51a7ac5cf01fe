/* catalog/ledger/log/charter_lines.h - a member's log brought to where the charter's lines allow it. */
#ifndef CATALOG_LEDGER_LOG_CHARTER_LINES_H
#define CATALOG_LEDGER_LOG_CHARTER_LINES_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Inside catalog_store_write(): bring every member's log to where the charter allows it, where that
 * is not so already.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_charter_lines_apply(struct catalog_txn *txn, const struct catalog_charter *charter);

/* Likewise when the charter changes course from one to another: what it said of lines before counts
 * no more, and the log of a member that is none, or another, in the new one is forgotten.  Returns
 * as catalog_charter_lines_apply(). */
int catalog_charter_lines_turn(struct catalog_txn *txn, const struct catalog_charter *from,
			       const struct catalog_charter *to);

/* Bring one log back to what an earlier state of the charter allows. */
int catalog_charter_lines_revert(struct catalog_txn *txn, const struct catalog_charter *earlier,
				 const struct catalog_member *member);

/* Inside it, after entries were appended to a log that held before: whether its tree goes through
 * the lines that were passed.  Returns 0, -EPROTO if it does not, -ENOMEM, -EIO. */
int catalog_charter_lines_check(struct catalog_txn *txn, const struct catalog_charter *charter,
				uint32_t member, uint64_t before);

/* Remove the entries and checkpoints of a branch that a cut-off has discarded, back to the last cut-off
 * that the log has passed.  Returns 0, -ENOENT if none lie before a later cut-off, -ENOMEM, -ENOSPC, -EIO. */
int catalog_charter_lines_leave_branch(struct catalog_txn *txn,
				       const struct catalog_charter *charter, uint32_t log);

/* Get a cut-off that the store has applied, without its note; age 0 is the newest.  Returns 0,
 * -ENOENT, -EIO. */
[[nodiscard]] int catalog_charter_lines_applied(struct catalog_txn *txn, uint32_t log, size_t age,
						struct catalog_charter_line *ret_line);

#endif
