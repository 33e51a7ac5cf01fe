/* catalog/search/index/default_place.h - the default place with which a member's listings are
 * indexed.
 *
 * A member's details may say "our datasets are about Kenya unless they name a place".  The index
 * records that default when it first needs it, and uses the record from then on, so all listings of
 * a member agree.  When the details differ from the record, the index must be rebuilt
 * (catalog/upkeep/index_renames.h).  A member whose listings never needed a default has no record,
 * and its changes cost nothing.
 */
#ifndef CATALOG_SEARCH_INDEX_DEFAULT_PLACE_H
#define CATALOG_SEARCH_INDEX_DEFAULT_PLACE_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/store/store.h"

/* Inside catalog_store_write(): get the recorded alpha-2 code, or "", and record it if this is its
 * first use.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_default_place_get(struct catalog_txn *txn, uint32_t log, char ret_code[3]);

/* Whether there is a record, and the details differ from it.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_default_place_is_stale(struct catalog_txn *txn, uint32_t log, bool *ret_is);

/* Inside catalog_store_write(): delete the record, if any.  Returns 0, -ENOSPC, -EIO. */
int catalog_index_default_place_forget(struct catalog_txn *txn, uint32_t log);

#endif
