/* catalog/ledger/log/subscriber.h - the interface through which derived data follows the logs.
 *
 * A store is opened for writing with one subscriber: in the product, the search index.  The
 * ledger reports every change of the current listings to it inside the transaction that makes
 * the change.  If a callback fails, the transaction is aborted, so the entries, the view and the
 * subscriber's tables always commit together.
 *
 * Threads  wants_prepared() and prepare() run on any thread, concurrently; the rest on the writer.
 * Errors   every callback that returns int returns 0 or a negative errno, which is passed on.
 */
#ifndef CATALOG_LEDGER_LOG_SUBSCRIBER_H
#define CATALOG_LEDGER_LOG_SUBSCRIBER_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/entry.h"
#include "catalog/store/store.h"

#define CATALOG_SUBSCRIBER_NO_PUT UINT64_MAX

/* How far a log is behind when entries arrive.  A subscriber may defer its work on a bulk load. */
struct catalog_subscriber_load {
	uint64_t held, target; /* entries of this log */
	uint64_t lacked;       /* missing entries of all logs; 0: unknown */
};

/* A change of one record, as the indices of two put entries.  Either or both may be
 * CATALOG_SUBSCRIBER_NO_PUT. */
struct catalog_subscriber_change {
	uint64_t old_index;                    /* no longer current */
	uint64_t new_index;                    /* current now */
	const struct catalog_log_entry *entry; /* that of new_index; NULL in roll_back() */
};

/* A current listing that was hidden or unhidden (catalog/ledger/log/hidden.h). */
struct catalog_subscriber_visibility {
	uint64_t index; /* of its put entry */
	struct catalog_hash record;
	bool is_hidden;
};

/* The result of prepare().  A zeroed struct is empty. */
struct catalog_subscriber_prepared {
	void *data;
	size_t bytes; /* memory that data holds */
	void (*free_data)(void *data);
};

struct catalog_subscriber {
	/* Whether append() would use prepared data for entries that arrive now. */
	int (*wants_prepared)(struct catalog_txn *txn, uint32_t log,
			      const struct catalog_subscriber_load *load, bool *ret_wants);
	/* Do the work that needs no transaction and set the entries' prepared fields, which borrow
	 * from *ret_prepared.  Optional for the caller: append() also takes unprepared entries. */
	int (*prepare)(struct catalog_store *store, const struct catalog_member *member,
		       struct catalog_log_entry *entries, size_t count,
		       struct catalog_subscriber_prepared *ret_prepared);

	/* Entries were appended to a log.  The changes are in log order.
	 * *update is the subscriber's state for one log batch, NULL at first.  The entries are
	 * borrowed until it is freed. */
	int (*append)(struct catalog_txn *txn, void **update, const struct catalog_member *member,
		      const struct catalog_subscriber_load *load,
		      const struct catalog_subscriber_change *changes, size_t count);
	/* Write an update at the end of its batch; free it.  Neither is called with NULL. */
	int (*finish)(void *update);
	void (*free_update)(void *update);

	/* A log is about to be truncated to size entries.  Its entries can still be read. */
	int (*roll_back)(struct catalog_txn *txn, const struct catalog_member *member,
			 uint64_t size, const struct catalog_subscriber_change *changes,
			 size_t count);

	/* Current listings of a log were hidden or unhidden.  They are in log order, their number
	 * has no limit, and catalog_hidden_check() already gives the new state.  A listing that
	 * becomes current in append() or roll_back() is not reported: look it up.  The count
	 * is 0 if a new rule hides only withdrawn listings.  May be NULL. */
	int (*hide)(struct catalog_txn *txn, const struct catalog_member *member,
		    const struct catalog_subscriber_visibility *listings, size_t count);
};

/* Compare two struct catalog_subscriber_visibility by log order, for qsort(). */
static inline int catalog_subscriber_visibility_compare(const void *a, const void *b)
{
	const struct catalog_subscriber_visibility *x = a, *y = b;

	return (x->index > y->index) - (x->index < y->index);
}

/* Free prepared data and leave the struct empty. */
static inline void catalog_subscriber_prepared_close(struct catalog_subscriber_prepared *prepared)
{
	if (prepared->data != NULL)
		prepared->free_data(prepared->data);
	*prepared = (struct catalog_subscriber_prepared){0};
}

#endif
