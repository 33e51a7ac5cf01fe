/* catalog/search/index/index.h - the search index, kept in the same store as the entries. Results
 * are always current listings. After a bulk load, indexing is deferred
 * (catalog/search/index/later.h).
 */
#ifndef CATALOG_SEARCH_INDEX_INDEX_H
#define CATALOG_SEARCH_INDEX_INDEX_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/index/batch.h"
#include "catalog/store/store.h"
#include "catalog/base/value.h"

/* Whether an entry is in the index.  Returns 0, -EIO. */
int catalog_index_has(struct catalog_txn *txn, uint32_t log, uint64_t index, bool *ret_has);

/* Whether the index is of a form that this fedcat reads: else it has to be made anew
 * (catalog/upkeep/index_rebuild).  Returns 0, -ENOMEM, -EIO. */
int catalog_index_is_readable(struct catalog_txn *txn, bool *ret_is);

/* Inside catalog_store_write(): empty the index.  Returns 0, -ENOSPC, -EIO. */
int catalog_index_clear(struct catalog_txn *txn);

/* Inside catalog_store_write(), while nobody else has anything to write: a piece of the work that
 * makes few segments of many, some 50 ms of it; *ret_more tells whether there is more.
 * Returns 0, -EPROTONOSUPPORT as batch_new, -ENOSPC, -ENOMEM, -EIO. */
int catalog_index_tidy(struct catalog_txn *txn, bool *ret_more);
/* Whether there is any such work, without a write.  Returns likewise. */
int catalog_index_is_untidy(struct catalog_txn *txn, bool *ret_untidy);

#endif
