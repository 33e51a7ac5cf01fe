/* catalog/store/integrity.h - detects and reports damage to the store's file.
 *
 * LMDB has no checksums, and the later pages of a large value have no header, so it cannot notice
 * their loss.  The logs have their own hashes.  For the search index and the sources, each value
 * that is longer than a page has a checksum in the table "index" (docs/formats.md).
 */
#ifndef CATALOG_STORE_INTEGRITY_H
#define CATALOG_STORE_INTEGRITY_H

#include "catalog/store/store.h"

/* Call handler whenever this process finds a store damaged.  It may run on any thread and in a
 * signal handler.  Set it before other threads start. */
void catalog_integrity_watch(void (*handler)(void));

/* Call that handler if code is -EIO, and return code.  Use it only for errors that neither a
 * request nor another member's data can cause. */
[[nodiscard]] int catalog_integrity_report(int code);

/* Compare a row with its checksum.  Returns 0, also if it has none, -EUCLEAN, -EIO. */
[[nodiscard]] int catalog_integrity_check(struct catalog_txn *txn, enum catalog_table table,
					  struct catalog_span key, struct catalog_span value);

/* Read the pages as a copy does, and verify the list of free pages.  Returns 0, -EIO, -ENOMEM. */
[[nodiscard]] int catalog_store_check_pages(struct catalog_store *store);

/* For store.c: record a row's checksum before it is written, or remove it before it is deleted.
 * Both return as catalog_store_put(). */
[[nodiscard]] int catalog_integrity_put(struct catalog_txn *txn, enum catalog_table table,
					struct catalog_span key, struct catalog_span value);
[[nodiscard]] int catalog_integrity_del(struct catalog_txn *txn, enum catalog_table table,
					struct catalog_span key);

#endif
