/* catalog/ledger/hiding/integrity.h - audits and repairs the table of hidden listings. */
#ifndef CATALOG_LEDGER_HIDING_INTEGRITY_H
#define CATALOG_LEDGER_HIDING_INTEGRITY_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Check that every row can be read, and that the rules are counted and applied correctly.  With
 * charter NULL, do not check how they are applied.  Missing delistings are not damage: an older
 * version does not apply them.  *ret_problem is a static sentence, or NULL if there is no damage.
 * Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_hiding_integrity_check(struct catalog_txn *txn,
						 const struct catalog_charter *charter,
						 const char **ret_problem);

/* Repair the table inside catalog_store_write().  A damaged rule whose member and id can be read
 * stays in force, with the reason "other" and without expiry; other damaged rows are deleted.
 * Rebuild the search index afterwards.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_hiding_integrity_repair(struct catalog_txn *txn,
						  const struct catalog_charter *charter);

#endif
