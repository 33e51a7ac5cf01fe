/* catalog/search/index/garbage.h - segments that are no longer searched are deleted, a piece at a time. */
#ifndef CATALOG_SEARCH_INDEX_GARBAGE_H
#define CATALOG_SEARCH_INDEX_GARBAGE_H

#include "catalog/search/index/segment.h"

/* Delete while *spent, which it adds to in postings (catalog/index_merge), is below the budget.  The
 * caller saves the state.  Returns 0, -ENOSPC, -EIO, -ENOMEM. */
int catalog_index_garbage_drop(struct catalog_txn *txn, struct catalog_index_state *state,
			       uint64_t budget, uint64_t *spent);

#endif
