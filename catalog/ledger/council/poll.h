/* catalog/ledger/council/poll.h - the seats' ballots for the next amendment number, and the
 * adoption of the amendment that they decide.
 *
 * Threads  any, except for catalog_poll_adopt(), which is like catalog_charter_store_take().
 */
#ifndef CATALOG_LEDGER_COUNCIL_POLL_H
#define CATALOG_LEDGER_COUNCIL_POLL_H

#include "catalog/ledger/council/ballot.h"
#include "catalog/store/store.h"

struct catalog_poll {
	size_t count; /* of seats, in the order of the council's keys */
	struct catalog_poll_seat {
		const struct catalog_member *member; /* NULL: the key belongs to no member */
		uint64_t number; /* that its stored ballot is for, valid or not; or 0 */
		struct catalog_ballot *ballot; /* NULL: it has no valid ballot */
		struct catalog_buffer bytes;
	} seats[CATALOG_CHARTER_COUNCIL_MAX];
};

/* Read and verify the committed ballots.  The caller must close the poll, also after a failure.
 * Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_poll_read(struct catalog_txn *txn, const struct catalog_charter *charter,
				    struct catalog_poll *ret_poll);
void catalog_poll_close(struct catalog_poll *poll);

/* Whether a seat of the poll may write ballots, but has none or is behind another seat. */
[[nodiscard]] bool catalog_poll_awaits(const struct catalog_poll *poll,
				       const struct catalog_poll_seat *seat);

/* Whether a seat has a valid ballot for an amendment with another hash.  Returns 1, 0, -ENOMEM,
 * -EIO. */
[[nodiscard]] int catalog_poll_has_other(struct catalog_txn *txn,
					 const struct catalog_charter *charter,
					 const struct catalog_hash *hash);

/* Adopt every amendment that the stored ballots decide.  *ret_count is always written.  Returns 0,
 * or as catalog_charter_store_take(). */
[[nodiscard]] int catalog_poll_adopt(struct catalog_store *store, struct catalog_charter *charter,
				     unsigned *ret_count);

#endif
