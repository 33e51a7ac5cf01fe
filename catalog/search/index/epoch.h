/* catalog/search/index/epoch.h - tells whether two document numbers belong to the same index. */
#ifndef CATALOG_SEARCH_INDEX_EPOCH_H
#define CATALOG_SEARCH_INDEX_EPOCH_H

#include "catalog/store/store.h"

/* A number that changes when the index is emptied, after which document numbers are reused. */
uint64_t catalog_index_epoch(struct catalog_txn *txn);

/* Inside catalog_store_write(): the index was emptied.  Returns 0, -ENOSPC, -EIO. */
int catalog_index_epoch_begin(struct catalog_txn *txn);

/* The last rebuild in place gave the documents from old_first on the numbers from first to end,
 * which is UINT32_MAX until it has finished.  All are 0 if there was none. */
struct catalog_index_renumbering {
	uint32_t old_first, first, end;
};
struct catalog_index_renumbering catalog_index_epoch_renumbering(struct catalog_txn *txn);

/* Inside catalog_store_write(): a rebuild starts or ends.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_epoch_renumber(struct catalog_txn *txn, bool is_end);

#endif
