/* catalog/ledger/council/beyond_return.h - what was set aside of logs (catalog/beyond) comes back.
 *
 * That is what counts by the charter, follows what the log holds and reaches a checkpoint.  While
 * the amendment that took it away is the charter's, it is only what lies before a line which was
 * drawn further on since.  What proves nothing is forgotten.
 *
 * Threads  where one may write, outside of any transaction.  Broken off at any place, it goes on
 *          where it is called again.
 */
#ifndef CATALOG_LEDGER_COUNCIL_BEYOND_RETURN_H
#define CATALOG_LEDGER_COUNCIL_BEYOND_RETURN_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Of one log; of all.  Return 0 (also if there is nothing), -ENOMEM, -ENOSPC, -EIO. */
int catalog_beyond_return_log(struct catalog_store *store, const struct catalog_charter *charter,
			      uint32_t log);
int catalog_beyond_return_all(struct catalog_store *store, const struct catalog_charter *charter);

/* Inside catalog_store_write(): return the entries of one log, and keep the copies.  After a failure,
 * which can also be one of catalog_chunk_commit_in(), the transaction must be abandoned. */
int catalog_beyond_return_in(struct catalog_txn *txn, const struct catalog_charter *charter,
			     uint32_t log);

#endif
