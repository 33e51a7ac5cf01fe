/* catalog/upkeep/index_renames.h - rebuilds the search index after a member is renamed.
 *
 * A listing is indexed with its member's title and, if it names no place, its member's country. The
 * store records which renames the index includes, so those that an older version stored are
 * noticed. The whole index is rebuilt because it must keep the listings in their order of arrival.
 */
#ifndef CATALOG_UPKEEP_INDEX_RENAMES_H
#define CATALOG_UPKEEP_INDEX_RENAMES_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* If a title or country has changed, request a rebuild (catalog/upkeep/index_rebuild.h) in a write
 * transaction of its own; otherwise write nothing.  ret_changed may be NULL.
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_renames_check(struct catalog_store *store, const struct catalog_charter *charter,
				bool *ret_changed);

#endif
