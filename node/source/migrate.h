/* node/source/migrate.h - brings the sources of all members up to date after an upgrade or a
 * restore.  Functions return 0, -ENOMEM, -ENOSPC, -EIO.
 */
#ifndef NODE_SOURCE_MIGRATE_H
#define NODE_SOURCE_MIGRATE_H

#include "catalog/store/store.h"

/* Index the rows that an earlier release stored, unless that has been done. */
int node_source_migrate_index(struct catalog_txn *txn);

struct node_source_migrated {
	uint64_t erasures, holds; /* ids that had none in the restored store */
};

/* Add the erasure hashes and holds of a replaced store to a restored one of the same federation. */
int node_source_migrate_restrictions(struct catalog_store *replaced, struct catalog_store *restored,
				     struct node_source_migrated *ret_counts);

#endif
