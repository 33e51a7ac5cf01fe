/* catalog/search/index/origin.h - records the library and vocabulary versions with which the index
 * was built.
 *
 * Another version of ICU segments and folds text differently, another Snowball has different stems,
 * and another fedcat has different theme and licence names. The index stores its versions under the
 * key `origin` and is rebuilt when they differ from those of the process.
 */
#ifndef CATALOG_SEARCH_INDEX_ORIGIN_H
#define CATALOG_SEARCH_INDEX_ORIGIN_H

#include <stdbool.h>

#include "catalog/store/store.h"

#define CATALOG_INDEX_ORIGIN_BYTES 120 /* with the NUL */

/* What this process makes words with, for people.  It reads the stemmers' code, which tells no
 * version: half a millisecond, so the store's lender (catalog/search/index/lender.h) keeps it. */
void catalog_index_origin_own(char ret_origin[CATALOG_INDEX_ORIGIN_BYTES]);

/* Inside catalog_store_write(): from now on the index is of this process's origin.  Returns 0,
 * -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_origin_put(struct catalog_txn *txn);

/* What the index is of, "" if it does not say; and whether that is another origin than this
 * process's.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_origin_get(struct catalog_txn *txn, char ret_origin[CATALOG_INDEX_ORIGIN_BYTES],
			     bool *ret_is_other);

#endif
