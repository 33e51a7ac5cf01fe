/* catalog/ledger/log/arrival.h - records when entries arrived at this node, for incremental
 * harvesting.
 *
 * Harvesters request the changes since their last visit. The signing time is unsuitable, because an
 * entry can arrive days later, so each run of entries is recorded in order of arrival. Positions
 * are never reused and timestamps never decrease: a transaction gets the later of the clock
 * (catalog_store_use_clock()) and the previous timestamp.
 *
 * After a clock that was ahead, that would freeze all dates, so timestamps in the future are reset
 * to the present.  A clock that is now behind can look the same.  Therefore nothing is reset while
 * two members' signatures confirm the future dates, and the old timestamps are restored if the
 * clock jumps forward to them again.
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

#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/log/hidden.h"
#include "catalog/model/entry.h"
#include "catalog/store/store.h"

#define CATALOG_ARRIVAL_SKEW_S 600 /* a time that is further ahead shows a wrong clock */

/* A listing's newest entry: a put or a withdrawal. */
struct catalog_arrival {
	uint64_t place;
	int64_t time_s; /* arrival time, in seconds since 1970 */
	uint32_t log;
	uint64_t index;
	struct catalog_entry entry;   /* the body is valid until the walk advances or closes */
	bool is_moved;                /* moved here by being hidden or unhidden */
	bool is_hidden;               /* then entry.body is empty; a withdrawal can be hidden too */
	struct catalog_hidden hidden; /* valid if is_hidden */
};

/* Iterate over current and withdrawn listings in arrival order, starting at position `from` (0:
 * all).  Each listing appears once, at its newest entry.  Resuming in a later snapshot misses
 * nothing, because changed listings move to the end.  The caller owns *ret_walk and must close it
 * before the transaction ends.  Returns 0, -ENOMEM, -EIO. */
struct catalog_arrival_walk;
[[nodiscard]] int catalog_arrival_walk_open(struct catalog_txn *txn, uint64_t from,
					    struct catalog_arrival_walk **ret_walk);
void catalog_arrival_walk_close(struct catalog_arrival_walk *walk); /* NULL is allowed */

/* Excludes entries from a walk before they are read.  skip returns the number of entries of a log
 * to exclude from index on: 0 to read this one, or UINT64_MAX for all. */
struct catalog_arrival_filter {
	uint64_t (*skip)(void *arg, uint32_t log, uint64_t index);
	void *arg;
};
void catalog_arrival_walk_filter(struct catalog_arrival_walk *walk,
				 struct catalog_arrival_filter filter);

/* A filter for one log, whose number is borrowed. */
struct catalog_arrival_filter catalog_arrival_only(uint32_t *log);

/* Fetch the next listing, examining at most entries_max entries.  Returns 0, -ENOENT at the end,
 * -EAGAIN if the limit was reached, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_arrival_walk_next(struct catalog_arrival_walk *walk, size_t entries_max,
					    struct catalog_arrival *ret_arrival);

/* Return the position to resume from, after the last entry examined. */
uint64_t catalog_arrival_walk_place(const struct catalog_arrival_walk *walk);

/* Find the first position with a timestamp at or after time_s, or the end if there is none.
 * Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_arrival_since(struct catalog_txn *txn, int64_t time_s,
					uint64_t *ret_place);

/* Get the next position and the newest timestamp, both 0 if nothing has arrived.  A query from that
 * timestamp includes all later arrivals.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_arrival_end(struct catalog_txn *txn, uint64_t *ret_place,
				      int64_t *ret_time_s);

/* Get the position and time of a stored entry's arrival or latest move.  Returns 0, -ENOENT,
 * -ENOMEM, -EIO. */
[[nodiscard]] int catalog_arrival_of(struct catalog_txn *txn, uint32_t log, uint64_t index,
				     uint64_t *ret_place, int64_t *ret_time_s);

/* Get the time when an entry was stored here, even if its listing has moved since.  Returns as
 * catalog_arrival_of(). */
[[nodiscard]] int catalog_arrival_stored(struct catalog_txn *txn, uint32_t log, uint64_t index,
					 int64_t *ret_time_s);

/* Get only the position, which is known before the arrival is recorded.  Returns 0, 1 if the
 * listing has moved, or an error as above. */
[[nodiscard]] int catalog_arrival_place(struct catalog_txn *txn, uint32_t log, uint64_t index,
					uint64_t *ret_place);

/* Positions with one timestamp.  {0} is empty. */
struct catalog_arrival_period {
	uint64_t place, count;
	int64_t time_s;
};

/* Replace *period with that of a position, unless it contains it.  Returns as catalog_arrival_of().
 */
[[nodiscard]] int catalog_arrival_period(struct catalog_txn *txn, uint64_t place,
					 struct catalog_arrival_period *period);

/* The latest reset of future timestamps: its time, and the newest timestamp before it. */
struct catalog_arrival_reset {
	int64_t time_s, future_s;
};

/* Returns 0, -ENOENT if there was none or the clock has reached future_s since, -EIO. */
[[nodiscard]] int catalog_arrival_last_reset(struct catalog_txn *txn,
					     struct catalog_arrival_reset *ret_reset);

/* --- inside catalog_store_write() ----------------------------------------------------------- */

struct catalog_arrival_run {
	uint64_t place; /* of its first entry */
	uint32_t log;
	uint64_t index, count;
};

/* Append runs of newly arrived entries.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
[[nodiscard]] int catalog_arrival_put(struct catalog_txn *txn,
				      const struct catalog_arrival_run *runs, size_t count);

/* Move a listing, whose newest entry is at index, to the end.  Returns as above. */
[[nodiscard]] int catalog_arrival_move(struct catalog_txn *txn, uint32_t log, uint64_t index,
				       const struct catalog_hash *record);

/* Handle a rollback that made the put at index current again.  If the listing is hidden or was ever
 * moved, move it, because the position that reported its state may be gone.  Returns as above. */
[[nodiscard]] int catalog_arrival_restore(struct catalog_txn *txn, uint32_t log, uint64_t index,
					  const struct catalog_hash *record);

/* Follow a correction of the clock, and record entries written by a version that does not track
 * arrivals.  Call it after opening the store, and after a jump of the clock.  Returns as above. */
[[nodiscard]] int catalog_arrival_catch_up(struct catalog_txn *txn);

#endif
