/* catalog/search/index/origin.h - what the words of the search index were made with.
 *
 * Another version of ICU divides and folds text otherwise, another Snowball has other stems, and
 * another fedcat other names for themes and licences.  Words of one version are then not found by
 * the other, so the index says which it is of (INDEX `origin`), and is made anew when that is not
 * this process's own.
 */
#ifndef CATALOG_SEARCH_INDEX_ORIGIN_H
#define CATALOG_SEARCH_INDEX_ORIGIN_H

#include <stdbool.h>

#include "catalog/store/store.h"

#define CATALOG_INDEX_ORIGIN_BYTES 120 /* with the NUL */

/* What this process makes words with, for people.  It reads the stemmers' code, which tells no
 * version: half a millisecond, so the store's lender (catalog/index_lender) keeps it. */
void catalog_index_origin_own(char ret_origin[CATALOG_INDEX_ORIGIN_BYTES]);

/* Inside catalog_store_write(): from now on the index is of this process's origin.  Returns 0,
 * -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_origin_put(struct catalog_txn *txn);

/* What the index is of, "" if it does not say; and whether that is another origin than this
 * process's.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_origin_get(struct catalog_txn *txn, char ret_origin[CATALOG_INDEX_ORIGIN_BYTES],
			     bool *ret_is_other);

#endif
