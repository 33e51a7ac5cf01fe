/* catalog/search/index/default_place.h - keeps a member's default place in the search index.
 *
 * A member's details may say "our datasets are about Kenya unless they name a place".  The index
 * records that default when it first needs it, and indexes with the record.  If the details then
 * say Uganda, the record follows, and a pass over that log reindexes the listings that name no
 * place. A further change restarts the pass, so changes never queue up.
 *
 * Invariants: every listing before the pass's position has the recorded place.  A listing is
 * removed and added in the transaction that moves the position, so none is ever missing, even after
 * a kill.
 */
#ifndef CATALOG_SEARCH_INDEX_DEFAULT_PLACE_H
#define CATALOG_SEARCH_INDEX_DEFAULT_PLACE_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

#define CATALOG_INDEX_DEFAULT_PLACE_STEP 500 /* listings that one transaction examines */

/* Inside catalog_store_write(): get the recorded alpha-2 code, or "", and record it if this is its
 * first use.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_default_place_get(struct catalog_txn *txn, uint32_t log, char ret_code[3]);

/* Advance one member's pass in a write transaction.  Members take turns: keep *turn, initially 0,
 * between calls.  Returns 1, 0 if there was nothing to do, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_default_place_step(struct catalog_store *store,
				     const struct catalog_charter *charter, size_t *turn);

#endif
