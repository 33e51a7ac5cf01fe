/* catalog/ledger/council/seat.h - the entries that a council member's node appends to its log:
 * votes, repeated votes and ballots.
 *
 * Nothing here writes to the store.  A node that may publish repeats these steps until the batch is
 * empty: catalog_poll_adopt(), catalog_seat_next(), and committing the batch as one checkpoint.  It
 * does so at start-up, after a log or the charter has changed, and when the timer is due.
 *
 * Threads  the writer, which must commit each batch before it requests the next.
 */
#ifndef CATALOG_LEDGER_COUNCIL_SEAT_H
#define CATALOG_LEDGER_COUNCIL_SEAT_H

#include "catalog/ledger/council/motion.h"
#include "catalog/model/entry.h"

#define CATALOG_SEAT_ID_BYTES (CATALOG_MOTION_ID_BYTES + sizeof CATALOG_MOTION_OFFICER)

/* {0} is an empty batch. */
struct catalog_seat_batch {
	struct catalog_seat_entry {
		enum catalog_entry_kind kind;
		char id[CATALOG_SEAT_ID_BYTES];
		struct catalog_buffer body;
	} *entries;
	size_t count;
};

/* The wait before ballot rule 5.  It starts as {0}, and need not survive a restart. */
struct catalog_seat_timer {
	uint64_t due_ms; /* when to call catalog_seat_next() again; 0: it is not waiting */
	uint64_t number;
	uint32_t round;
};

/* All pointers are borrowed. */
struct catalog_seat {
	const struct catalog_charter *charter;
	uint32_t member;
	const struct catalog_secret *secret;
	int64_t now_s;                    /* time of day, for the expiry of motions */
	uint64_t now_ms;                  /* monotonic time, for the timer */
	uint32_t random;                  /* a new random number for each call */
	struct catalog_seat_timer *timer; /* NULL: rule 5 applies at once */
	/* The seat signs no amendment that gives its member this key, which is lost; or NULL. */
	const struct catalog_key *lost_key;
	/* Whether an officer's vote may be repeated: 1, 0 or a negative errno.  NULL: always. */
	int (*may_repeat)(struct catalog_txn *txn, const struct catalog_charter *charter,
			  const struct catalog_motion *motion);
};

enum catalog_seat_voter {
	CATALOG_SEAT_OPERATOR,
	CATALOG_SEAT_OFFICER, /* the vote gets a copy that marks it as an officer's */
};

/* Copy an entry into the batch, unless it has this kind and id.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_seat_add(struct catalog_seat_batch *batch, enum catalog_entry_kind kind,
				   const char *id, struct catalog_span body);

/* Release the entries, and leave the batch empty. */
void catalog_seat_close(struct catalog_seat_batch *batch);

/* Add the member's vote for the amendment with this hash.  Returns 0, -ENOMEM. */
[[nodiscard]] int catalog_seat_vote(const struct catalog_seat *seat,
				    const struct catalog_hash *hash, enum catalog_seat_voter voter,
				    struct catalog_seat_batch *batch);

/* Add the entries that are due without a person: the member's votes for renumbered motions, or else
 * its next ballot.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_seat_next(struct catalog_txn *txn, const struct catalog_seat *seat,
				    struct catalog_seat_batch *batch);

#endif
