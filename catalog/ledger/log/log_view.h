/* catalog/ledger/log/log_view.h - the root of a large log's view, computed ahead of the transaction that needs
 * it.
 *
 * The store keeps in memory what a transaction changes, and after a load that is nearly every hash
 * beside the view: 34 bytes a listing.  So transactions of their own compute a part each.
 */
#ifndef CATALOG_LEDGER_LOG_LOG_VIEW_H
#define CATALOG_LEDGER_LOG_LOG_VIEW_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/store/store.h"

/* Whether the root would be far behind if a log held the entries before `to`: then what needs it
 * should wait for catalog_log_view_ahead().  False also if that cannot be read. */
bool catalog_log_view_is_behind(struct catalog_store *store, uint32_t log, uint64_t to);

/* If the root is far behind, bring it to what is held.  Outside of any transaction.  A failure or a
 * crash on the way leaves the log as it was, with some hashes that need not be computed again.
 * Returns 0, -EAGAIN if others wrote to the log meanwhile, -ENOMEM, -ENOSPC, -EIO. */
int catalog_log_view_ahead(struct catalog_store *store, uint32_t log);

#endif
