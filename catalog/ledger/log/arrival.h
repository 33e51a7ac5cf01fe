/* catalog/ledger/log/arrival.h - records when entries arrived at this node, for incremental
 * harvesting.
 *
 * Harvesters request the changes since their last visit. The signing time is unsuitable, because an
 * entry can arrive days later, so each run of entries is recorded in order of arrival. Positions
 * are never reused and timestamps never decrease: a transaction gets the later of the clock
 * (catalog_store_use_clock()) and the previous timestamp.
 *
 * Entries in a store from an earlier version get the time at which this version first opened it.
 *
 * A current listing that is hidden or unhidden (catalog/ledger/log/hidden.h) moves to a new
 * position with a new timestamp, although its entry is the same.
 *
 * Rolling a log back to a cut-off (catalog/ledger/log/back.h) records nothing: a listing that
 * becomes current again keeps its old timestamp, unless it was ever hidden.
 */
#ifndef CATALOG_LEDGER_LOG_ARRIVAL_H
#define CATALOG_LEDGER_LOG_ARRIVAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/log/hidden.h"
#include "catalog/model/entry.h"
#include "catalog/store/store.h"

/* The newest entry about a listing, which puts or withdraws it. */
struct catalog_arrival {
	uint64_t place;
	int64_t time_s; /* when it came: seconds since 1970 */
	uint32_t log;
	uint64_t index;
	struct catalog_entry entry;   /* its body is borrowed until the walk's next step or end */
	bool is_moved;                /* it got this place by being hidden or unhidden */
	bool is_hidden;               /* then entry.body is empty; a withdrawal can be hidden too */
	struct catalog_hidden hidden; /* valid if is_hidden */
};

/* Go through what is current and what is withdrawn, in the order of arrival, from a place on (0:
 * everything).  Each listing is there once, where its newest entry came; whoever goes on later, in
 * another snapshot, misses nothing, since what changes meanwhile moves to the end.  The caller owns
 * *ret_walk, and ends it before the transaction.  Returns 0, -ENOMEM, -EIO. */
struct catalog_arrival_walk;
int catalog_arrival_walk_open(struct catalog_txn *txn, uint64_t from,
			      struct catalog_arrival_walk **ret_walk);
void catalog_arrival_walk_close(struct catalog_arrival_walk *walk); /* NULL is allowed */

/* The next one, if it is among the next entries_max entries.  Returns 0, -ENOENT at the end,
 * -EAGAIN if it is not, -ENOMEM, -EIO. */
int catalog_arrival_walk_next(struct catalog_arrival_walk *walk, size_t entries_max,
			      struct catalog_arrival *ret_arrival);

/* The place to go on from later: after what was looked at. */
uint64_t catalog_arrival_walk_place(const struct catalog_arrival_walk *walk);

/* The first place whose stamp is at or after time_s; the end if there is none. Returns 0, -ENOMEM,
 * -EIO. */
int catalog_arrival_since(struct catalog_txn *txn, int64_t time_s, uint64_t *ret_place);

/* The place that the next entry gets, and the newest stamp: 0, 0 if nothing has come yet.  Whoever
 * asks for all from that stamp on misses nothing that comes later.  Returns 0, -ENOMEM, -EIO. */
int catalog_arrival_end(struct catalog_txn *txn, uint64_t *ret_place, int64_t *ret_time_s);

/* Where an entry that is held came, or was last moved to, and when.  Returns 0, -ENOENT, -ENOMEM,
 * -EIO. */
int catalog_arrival_of(struct catalog_txn *txn, uint32_t log, uint64_t index, uint64_t *ret_place,
		       int64_t *ret_time_s);

/* The time when an entry was stored here, even if its listing has moved since.  Returns as
 * catalog_arrival_of(). */
int catalog_arrival_stored(struct catalog_txn *txn, uint32_t log, uint64_t index,
			   int64_t *ret_time_s);

/* --- inside catalog_store_write() ----------------------------------------------------------- */

struct catalog_arrival_run {
	uint64_t place; /* of its first entry */
	uint32_t log;
	uint64_t index, count;
};

/* Entries have come, at the end.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_arrival_put(struct catalog_txn *txn, const struct catalog_arrival_run *runs,
			size_t count);

/* Move a listing, whose newest entry is at index, to the end.  Returns likewise. */
int catalog_arrival_move(struct catalog_txn *txn, uint32_t log, uint64_t index,
			 const struct catalog_hash *record);

/* A roll-back has made the put at index current again.  If the listing is hidden or was ever moved,
 * move it, because the position that reported its state may be gone.  Returns likewise. */
int catalog_arrival_restore(struct catalog_txn *txn, uint32_t log, uint64_t index,
			    const struct catalog_hash *record);

/* Note what came while a version wrote that notes nothing: once after the store was opened. Returns
 * likewise. */
int catalog_arrival_catch_up(struct catalog_txn *txn);

#endif
