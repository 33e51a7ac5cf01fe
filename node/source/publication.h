/* node/source/publication.h - divides a member's log into publications, and stores their authors.
 *
 * A publication is a map {first, end, [time], [by], [author], [source], [run], [undoes], [undone]}
 * for the entries from first to end - 1.  It has no value of a listing, so erasures do not concern
 * it.  by is "editor", "user", "token", "harvest", "derived" (scans and translations) or "via".
 * Adjacent ranges with the same run and author are one publication.  undoes is the end of another
 * one, which becomes undone or, if this one is partial, partly_undone.  preparer is the account
 * that prepared what author approved.  Where no record exists, each batch of the log is a
 * publication with only first and end.
 *
 * Functions return 0, -ENOMEM, -EIO and, if they write, -ENOSPC.
 */
#ifndef NODE_SOURCE_PUBLICATION_H
#define NODE_SOURCE_PUBLICATION_H

#include "catalog/model/entry.h"
#include "node/source/store.h"

/* Make the record of a publish-begin or hosted-submit, without its range.  Its "publication":
 * {[by], [run], [undoes], [partial], [preparer]} has priority over by and run.  The caller owns the
 * result; NULL when out of memory. */
struct catalog_value *node_publication_describe(const struct catalog_value *request, const char *by,
						const char *author, const char *run);

/* Record the newest entries of a log, unless none is about a listing. */
int node_publication_add(struct catalog_txn *txn, uint32_t log, uint64_t first, uint64_t end,
			 const struct catalog_value *description);

/* Find the last publication that starts before an entry, of one source unless that is "".  The
 * caller owns *ret_publication, which is NULL if there is none. */
int node_publication_find(struct catalog_txn *txn, uint32_t log, const char *source,
			  uint64_t before, struct catalog_value **ret_publication);

/* Returns 1 if a record starts before an entry. */
int node_publication_has_record(struct catalog_txn *txn, uint32_t log, uint64_t before);

/* Returns 1 if an entry from first to end - 1 is about a listing and has no record. */
int node_publication_has_gap(struct catalog_txn *txn, uint32_t log, uint64_t first, uint64_t end);

/* The same, but the entry must also pass a test, if there is one.  A test returns 1, 0 or an error.
 */
typedef int node_publication_test(void *arg, const struct catalog_entry *entry);
int node_publication_search_gaps(struct catalog_txn *txn, uint32_t log, uint64_t first,
				 uint64_t end, node_publication_test *test, void *arg);

/* Read an entry, which borrows bytes.  A pruned state entry has only its kind.  Also returns
 * -ENOENT if another entry is no longer stored. */
int node_publication_entry(struct catalog_txn *txn, uint32_t log, uint64_t index,
			   struct catalog_buffer *bytes, struct catalog_entry *ret_entry);

#endif
