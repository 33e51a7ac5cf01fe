/* catalog/ledger/log/signed.h - how much of its log each key has signed here, whatever became of that since.
 *
 * A log may step back, where the charter draws a line or changes course.  A key that signs the same
 * sizes again signs a second history.
 */
#ifndef CATALOG_LEDGER_LOG_SIGNED_H
#define CATALOG_LEDGER_LOG_SIGNED_H

#include <stdint.h>

#include "catalog/ledger/proof/checkpoint.h"
#include "catalog/store/store.h"

/* Inside catalog_store_write(): the key has signed a checkpoint of this size.  Returns 0, -ENOSPC,
 * -EIO. */
int catalog_signed_note(struct catalog_txn *txn, const struct catalog_key *key, uint64_t size);

/* The size of the last checkpoint that it signed here; 0 if there is none.  Returns 0, -EIO. */
int catalog_signed_largest(struct catalog_txn *txn, const struct catalog_key *key,
			   uint64_t *ret_size);

/* Whether the key has signed entries that the complete log no longer has, so that it must be
 * replaced.  Returns 1, 0, -EIO. */
int catalog_signed_is_spent(struct catalog_txn *txn, uint32_t log, const struct catalog_key *key);

/* Inside catalog_store_write(): a suspension has revoked a checkpoint of this size, which the key
 * signed anywhere.  Unlike the revoked entries, this is never pruned.  Returns 0, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_signed_note_revoked(struct catalog_txn *txn,
					      const struct catalog_key *key, uint64_t size);

/* The largest such size; 0 if there is none.  Returns 0, -EIO. */
[[nodiscard]] int catalog_signed_largest_revoked(struct catalog_txn *txn,
						 const struct catalog_key *key, uint64_t *ret_size);

#endif
