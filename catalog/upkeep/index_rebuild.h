/* catalog/upkeep/index_rebuild.h - makes the search index anew, a little at a time, while it serves.
 *
 * Each current listing is taken out and put in again, in the order in which they came, so that an
 * index that is whole stays whole, and the newest are found first as before.  One with another
 * layout is emptied first: searches say that they are partial until it is done.
 */
#ifndef CATALOG_UPKEEP_INDEX_REBUILD_H
#define CATALOG_UPKEEP_INDEX_REBUILD_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/search/index/origin.h"
#include "catalog/store/store.h"

/* Inside catalog_store_write(): ask for it; one that is under way begins again.
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_rebuild_ask(struct catalog_txn *txn);

/* Inside catalog_store_write(), once after the store was opened: ask for it if the index was made
 * with other versions of ICU, Snowball or fedcat than this process's.  Until it is done, searches
 * say that they are partial, but only if ICU, Snowball or the facets have changed.
 * *ret_was: what it was made with, or "".
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_rebuild_check(struct catalog_txn *txn, bool *ret_asked,
				char ret_was[CATALOG_INDEX_ORIGIN_BYTES]);

/* Inside catalog_store_write(): do a part of it, if it was asked for or if the index is of another
 * version.  *ret_done: listings so far, since it was asked for; *ret_more: there is more to do.
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_rebuild_step(struct catalog_txn *txn, const struct catalog_charter *charter,
			       uint64_t *ret_done, bool *ret_more);

/* Whether there is something for it to do, without a write.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_rebuild_is_due(struct catalog_txn *txn, bool *ret_due);

/* Report whether a rebuild makes searches partial, and how many listings it has indexed.  Without
 * such a rebuild, that is the number of listings in the index.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_rebuild_progress(struct catalog_txn *txn, bool *ret_is_rebuilding,
				   uint64_t *ret_indexed);

#endif
