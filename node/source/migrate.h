/* node/source/migrate.h - brings the sources of all members up to date after an upgrade.
 * Functions return 0, -ENOMEM, -ENOSPC, -EIO.
 */
#ifndef NODE_SOURCE_MIGRATE_H
#define NODE_SOURCE_MIGRATE_H

#include "catalog/store/store.h"

/* Index the rows that an earlier release stored, unless that has been done. */
int node_source_migrate_index(struct catalog_txn *txn);

#endif
