/* catalog/ledger/council/cut_off.h - keeps cut-offs and pruning apart.  A log can roll back only to
 * a state whose entries are still stored. */
#ifndef CATALOG_LEDGER_COUNCIL_CUT_OFF_H
#define CATALOG_LEDGER_COUNCIL_CUT_OFF_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* As catalog_prune_step(), but skip each log that has a cut-off in an undecided motion at now_s, or
 * an open rotation record (catalog/ledger/log/rotation.h). */
[[nodiscard]] int catalog_cut_off_prune(struct catalog_store *store,
					const struct catalog_charter *charter, int64_t now_s,
					int64_t before_s, size_t *ret_count);

/* Check an amendment's body before signing or approving it.  Returns 0, -ENODATA with ret_why if
 * this store has pruned the state at one of its cut-offs, -EBADMSG, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_cut_off_check(struct catalog_store *store,
					const struct catalog_charter *charter,
					struct catalog_span body,
					char ret_why[CATALOG_CHANGE_WHY_BYTES]);

#endif
