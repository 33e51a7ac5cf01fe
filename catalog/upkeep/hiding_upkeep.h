/* catalog/upkeep/hiding_upkeep.h - brings hidden listings up to date when a store is opened.
 *
 * An older version keeps the rules and delistings in a store but ignores them, so it may index a
 * hidden listing.  Rules also expire while no program runs.
 *
 * Threads  call these functions outside any transaction.
 */
#ifndef CATALOG_UPKEEP_HIDING_UPKEEP_H
#define CATALOG_UPKEEP_HIDING_UPKEEP_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Check whether there is work; the store may be read-only.  The time is proportional to the number
 * of rules and hidden listings.  Returns 0 if there is none, -ESTALE if the store shows a listing
 * that it must hide, otherwise -ETIME if a rule has expired by now_s; or -ENOMEM, -EIO. */
int catalog_hiding_upkeep_check(struct catalog_store *store, const struct catalog_charter *charter,
				int64_t now_s);

/* Do that work, if there is any.  If only expired rules are left and the disk is full, they stay
 * in force and this succeeds.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_hiding_upkeep_run(struct catalog_store *store, const struct catalog_charter *charter,
			      int64_t now_s);

#endif
