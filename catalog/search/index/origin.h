/* catalog/search/index/origin.h - records the library and vocabulary versions with which the index
 * was built.
 *
 * Another version of ICU segments and folds text differently, another Snowball has different stems,
 * and another fedcat has different theme and licence names. The index stores its versions under the
 * key `origin` and is rebuilt when they differ from those of the process.
 */
#ifndef CATALOG_SEARCH_INDEX_ORIGIN_H
#define CATALOG_SEARCH_INDEX_ORIGIN_H

#include "catalog/store/store.h"

#define CATALOG_INDEX_VERSION      30  /* of the stored terms; segment.c has that of the layout */
#define CATALOG_INDEX_ORIGIN_BYTES 120 /* with the NUL */

enum catalog_index_origin_change {
	CATALOG_INDEX_ORIGIN_SAME,
	CATALOG_INDEX_ORIGIN_UNKNOWN,     /* none is recorded; most likely, searches miss nothing */
	CATALOG_INDEX_ORIGIN_OTHER_TERMS, /* of another fedcat, whose terms still match */
	CATALOG_INDEX_ORIGIN_OTHER_WORDS, /* of other libraries, so searches may miss listings */
};

/* Describe the versions that this process uses, as readable text.  The stemmers report no version,
 * so this reads their code.  That takes 0.5 ms, so catalog/search/index/lender.h caches the
 * result. */
void catalog_index_origin_own(char ret_origin[CATALOG_INDEX_ORIGIN_BYTES]);

/* Record this process's origin in the index.  Call inside catalog_store_write().
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_origin_put(struct catalog_txn *txn);

/* Read the origin of the index ("" if none is recorded) and report how it differs from that of
 * this process.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_origin_get(struct catalog_txn *txn, char ret_origin[CATALOG_INDEX_ORIGIN_BYTES],
			     enum catalog_index_origin_change *ret_change);

#endif
