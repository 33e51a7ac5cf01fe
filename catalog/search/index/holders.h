/* catalog/search/index/holders.h - finds the listings that have an identifier or URL, by its term
 * (catalog/search/index/verbatim.h) and without running a query.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_INDEX_HOLDERS_H
#define CATALOG_SEARCH_INDEX_HOLDERS_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/store/store.h"

#define CATALOG_INDEX_HOLDERS_MAX 128

struct catalog_index_holders;

struct catalog_index_holder {
	uint32_t log;
	uint64_t index; /* of the entry */
};

/* The caller owns *ret_holders, and frees it before the transaction ends.
 * Returns 0, -EPROTONOSUPPORT, -ENOMEM, -EIO. */
int catalog_index_holders_new(struct catalog_txn *txn, struct catalog_index_holders **ret_holders);
void catalog_index_holders_free(struct catalog_index_holders *holders);

/* Find the current, visible listings that have the term of name, if there may be several; a term of
 * one listing gives none.  Different names can have the same term, so the caller must compare them.
 * Returns 0, -E2BIG if over CATALOG_INDEX_HOLDERS_MAX documents have the term, -ENOMEM, -EIO. */
int catalog_index_holders_find(struct catalog_index_holders *holders, const char *name,
			       struct catalog_index_holder ret_found[CATALOG_INDEX_HOLDERS_MAX],
			       size_t *ret_count);

#endif
