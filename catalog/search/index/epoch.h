/* catalog/search/index/epoch.h - tells whether two document numbers belong to the same index. */
#ifndef CATALOG_SEARCH_INDEX_EPOCH_H
#define CATALOG_SEARCH_INDEX_EPOCH_H

#include "catalog/store/store.h"

/* A number that changes when the index is emptied, after which document numbers are reused. */
uint64_t catalog_index_epoch(struct catalog_txn *txn);

/* Inside catalog_store_write(): the index was emptied.  Returns 0, -ENOSPC, -EIO. */
int catalog_index_epoch_begin(struct catalog_txn *txn);

#endif
