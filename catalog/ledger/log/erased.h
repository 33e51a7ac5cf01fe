/* catalog/ledger/log/erased.h - what an erased entry was about, though not what it said.
 *
 * The body of an erased put is gone, and with it what it superseded.  A line that the charter draws
 * before the withdrawal makes that put the newest of its thing again, and the view, whose root the
 * member signed, needs its index.  So a row is kept of each: its thing, its id (which the
 * withdrawal tells, too) and what it superseded.  A received hole (catalog/ledger/log/hole.h) has
 * such a row too.
 */
#ifndef CATALOG_LEDGER_LOG_ERASED_H
#define CATALOG_LEDGER_LOG_ERASED_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/model/entry.h"
#include "catalog/base/hash.h"
#include "catalog/model/id.h"
#include "catalog/store/store.h"

struct catalog_erased {
	struct catalog_hash thing;
	uint64_t prev; /* what it superseded, or CATALOG_ENTRY_PREV_NONE */
	char id[CATALOG_ID_BYTES_MAX + 1];
	bool is_received; /* a peer sent it as a hole; prev is then only the copy's version before it */
};

/* Whether the store has received an erasure, and whether the search index has started to remove
 * the latest.  An unreadable status counts as new.  Setting it returns 0, -ENOSPC, -EIO. */
enum catalog_erased_status { CATALOG_ERASED_NONE, CATALOG_ERASED_NEW, CATALOG_ERASED_SEEN };
enum catalog_erased_status catalog_erased_status(struct catalog_txn *txn);
int catalog_erased_set_status(struct catalog_txn *txn, enum catalog_erased_status status);

/* A number that grows whenever the status is set to CATALOG_ERASED_NEW. */
uint64_t catalog_erased_generation(struct catalog_txn *txn);

/* Inside catalog_store_write(): a put is erased.  Returns 0, -ENOSPC, -EIO. */
int catalog_erased_keep(struct catalog_txn *txn, uint32_t log, uint64_t index,
			const struct catalog_entry *put);

/* Inside catalog_store_write(): write a row.  Returns 0, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_erased_put(struct catalog_txn *txn, uint32_t log, uint64_t index,
				     const struct catalog_erased *erased);

/* Returns 0, -ENOENT, -EIO. */
int catalog_erased_get(struct catalog_txn *txn, uint32_t log, uint64_t index,
		       struct catalog_erased *ret_erased);

/* Inside catalog_store_write(): forget it, if it is kept.  Returns 0, -ENOSPC, -EIO. */
int catalog_erased_drop(struct catalog_txn *txn, uint32_t log, uint64_t index);

/* Inside catalog_store_write(): forget all from index `from` on.  Returns 0, -ENOMEM, -ENOSPC,
 * -EIO.
 */
int catalog_erased_drop_from(struct catalog_txn *txn, uint32_t log, uint64_t from);

/* The first from index `from` on and before `to`.  Returns 0, -ENOENT, -ENOMEM, -EIO. */
int catalog_erased_next(struct catalog_txn *txn, uint32_t log, uint64_t from, uint64_t to,
			uint64_t *ret_index, struct catalog_erased *ret_erased);

/* The same among the received holes. */
[[nodiscard]] int catalog_erased_next_received(struct catalog_txn *txn, uint32_t log, uint64_t from,
					       uint64_t to, uint64_t *ret_index,
					       struct catalog_erased *ret_erased);

/* Whether the entry is erased, and the newest of its thing all the same.  Returns 0, -EIO. */
int catalog_erased_is_current(struct catalog_txn *txn, uint32_t log, uint64_t index,
			      bool *ret_is_current);

/* The first such entry from index `from` on and before `to`; ret_erased may be NULL.  Returns 0,
 * -ENOENT, -ENOMEM, -EIO. */
int catalog_erased_next_current(struct catalog_txn *txn, uint32_t log, uint64_t from, uint64_t to,
				uint64_t *ret_index, struct catalog_erased *ret_erased);

#endif
