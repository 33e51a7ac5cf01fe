/* catalog/upkeep/index_countries.h - rebuilds the search index after a member's country changes.
 *
 * A listing that names no place is indexed under its member's country.  The store records which
 * changes of country the index includes, so those that an older version stored are noticed too.
 * The whole index is rebuilt because it must keep the listings in their order of arrival.
 */
#ifndef CATALOG_UPKEEP_INDEX_COUNTRIES_H
#define CATALOG_UPKEEP_INDEX_COUNTRIES_H

#include <stdbool.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* If a country has changed, request a rebuild (catalog/upkeep/index_rebuild.h) in a write
 * transaction of its own; otherwise write nothing.  ret_changed may be NULL.
 * Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_index_countries_check(struct catalog_store *store,
				  const struct catalog_charter *charter, bool *ret_changed);

#endif
