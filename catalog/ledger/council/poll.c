/* catalog/ledger/council/poll.c - reads the seats' ballots, and turns their signatures into an
 * amendment.
 *
 * No node has the task of announcing the result.  Every node, also one without a seat, reads the
 * newest ballot in each seat's log and adopts the amendment once it has enough signatures.  For
 * example, with a threshold of 2, a signed ballot for X in round 2 and another in round 3 adopt
 * X.  The rounds need not be equal, because a seat signs only one amendment for each number
 * (rounds.c).
 *
 * Invariants:
 * - Only a verified ballot for the charter's next number is used.  Any other ballot counts as
 *   absent, so a faulty seat cannot make the poll fail.
 * - A current seat's signature is taken only from its ballot, never from its
 *   vote.  A key that the motion adds to the council has no ballot yet, so its vote is its
 *   signature.
 * - The assembled amendment goes through catalog_charter_store_take(), which checks it like one
 *   from a peer.
 */
#include "catalog/ledger/council/poll.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/log.h"

/* Most ballots are copies, and verifying the same votes for each would take quadratic time. */
static bool is_verified(const struct catalog_poll *poll, struct catalog_span content)
{
	for (size_t i = 0; i < poll->count; i++) {
		const struct catalog_ballot *ballot = poll->seats[i].ballot;

		if (ballot != NULL && ballot->state.content.len == content.len &&
		    memcmp(ballot->state.content.bytes, content.bytes, content.len) == 0)
			return true;
	}
	return false;
}

static int read_seat(struct catalog_txn *txn, const struct catalog_charter *charter,
		     const struct catalog_poll *poll, struct catalog_poll_seat *seat)
{
	struct catalog_ballot ballot;
	struct catalog_entry entry;
	int r = catalog_log_newest(txn, seat->member->index, CATALOG_ENTRY_BALLOT,
				   CATALOG_BALLOT_ID, &seat->bytes, &entry);

	if (r != 0 || catalog_ballot_decode(entry.body, &ballot) != 0)
		return r == -ENOENT ? 0 : r;
	seat->number = ballot.motion.number;
	if (seat->number != catalog_charter_number(charter) + 1)
		return 0;
	ballot.signature.key = seat->member->key;
	if (ballot.state.is_signed)
		r = catalog_amendment_verify(&ballot.state.amendment, &ballot.signature);
	if (r == 0 && !is_verified(poll, ballot.state.content))
		r = catalog_ballot_verify(charter, &ballot);
	if (r != 0)
		return r == -ENOMEM ? r : 0;
	seat->ballot = malloc(sizeof ballot);
	if (seat->ballot == NULL)
		return -ENOMEM;
	*seat->ballot = ballot;
	return 0;
}

int catalog_poll_read(struct catalog_txn *txn, const struct catalog_charter *charter,
		      struct catalog_poll *ret_poll)
{
	const struct catalog_council *council = catalog_charter_council(charter);
	int r = 0;

	ret_poll->count = 0;
	for (size_t i = 0; r == 0 && i < council->count; i++) {
		struct catalog_poll_seat *seat = &ret_poll->seats[i];

		*seat = (struct catalog_poll_seat){
			.member = catalog_charter_member_with_key(charter, &council->keys[i])};
		if (seat->member != NULL)
			r = read_seat(txn, charter, ret_poll, seat);
		ret_poll->count = i + 1;
	}
	return r;
}

void catalog_poll_close(struct catalog_poll *poll)
{
	for (size_t i = 0; i < poll->count; i++) {
		free(poll->seats[i].ballot);
		catalog_buffer_close(&poll->seats[i].bytes);
	}
	poll->count = 0;
}

bool catalog_poll_awaits(const struct catalog_poll *poll, const struct catalog_poll_seat *seat)
{
	if (seat->member == NULL || seat->member->standing != CATALOG_STANDING_MEMBER)
		return false;
	for (size_t i = 0; seat->ballot != NULL && i < poll->count; i++) {
		const struct catalog_ballot *other = poll->seats[i].ballot;

		if (other != NULL && (other->state.round > seat->ballot->state.round ||
				      (other->state.is_signed && !seat->ballot->state.is_signed)))
			return true;
	}
	return seat->ballot == NULL;
}

int catalog_poll_has_other(struct catalog_txn *txn, const struct catalog_charter *charter,
			   const struct catalog_hash *hash)
{
	struct catalog_poll poll;
	int r = catalog_poll_read(txn, charter, &poll);

	for (size_t i = 0; r == 0 && i < poll.count; i++)
		if (poll.seats[i].ballot != NULL &&
		    !catalog_hash_equal(&poll.seats[i].ballot->state.amendment, hash))
			r = 1;
	catalog_poll_close(&poll);
	return r;
}

/* --- adoption -------------------------------------------------------------------------------- */

/* The functions below return 1 after writing a fully signed amendment to bytes, and otherwise 0 or
 * a negative errno. */
struct assembly {
	struct catalog_txn *txn;
	const struct catalog_charter *charter;
	struct catalog_amendment amendment;
	struct catalog_buffer bytes;
};

static int finish(struct assembly *assembly)
{
	const struct catalog_amendment *amendment = &assembly->amendment;
	int r = catalog_amendment_encode(amendment->body, amendment->signatures,
					 amendment->signature_count, &assembly->bytes);

	return r != 0 ? r : 1;
}

/* The poll has verified the signature, and its key is in one of the two councils. */
static void add_signature(struct catalog_amendment *amendment,
			  const struct catalog_signature *signature)
{
	if (catalog_votes_has_key(amendment, &signature->key))
		return;
	assert(amendment->signature_count < (size_t)CATALOG_AMENDMENT_SIGNATURES_MAX);
	amendment->signatures[amendment->signature_count++] = *signature;
}

static int assemble_agreeing(struct assembly *assembly, const struct catalog_poll *poll,
			     const struct catalog_ballot *first)
{
	const struct catalog_council *council = catalog_charter_council(assembly->charter);
	struct catalog_amendment *amendment = &assembly->amendment;
	struct catalog_charter_tally tally;
	int r = catalog_amendment_decode_body(first->amendment, amendment);

	for (size_t i = 0; r == 0 && i < poll->count; i++) {
		const struct catalog_ballot *ballot = poll->seats[i].ballot;

		if (ballot == NULL ||
		    !catalog_hash_equal(&ballot->state.amendment, &amendment->hash))
			continue;
		if (ballot->state.is_signed)
			add_signature(amendment, &ballot->signature);
		/* An older seat's vote is a signature too, but it was given without agreement. */
		for (size_t k = 0; k < ballot->motion.signature_count; k++)
			if (!catalog_votes_has_seat(council, &ballot->motion.signatures[k].key))
				add_signature(amendment, &ballot->motion.signatures[k]);
	}
	if (r != 0 || amendment->signature_count < council->threshold)
		return r;
	r = catalog_charter_judge(assembly->charter, amendment, &tally, NULL);
	return r == 0 && catalog_charter_tally_is_full(&tally) ? finish(assembly) : r;
}

static int assemble(struct assembly *assembly)
{
	struct catalog_poll poll;
	int r = catalog_poll_read(assembly->txn, assembly->charter, &poll);

	for (size_t i = 0; r == 0 && i < poll.count; i++)
		if (poll.seats[i].ballot != NULL && poll.seats[i].ballot->state.is_signed)
			r = assemble_agreeing(assembly, &poll, poll.seats[i].ballot);
	catalog_poll_close(&poll);
	return r;
}

int catalog_poll_adopt(struct catalog_store *store, struct catalog_charter *charter,
		       unsigned *ret_count)
{
	struct assembly assembly = {.charter = charter};
	int r;

	*ret_count = 0;
	while ((r = catalog_store_begin(store, &assembly.txn)) == 0) {
		assembly.bytes.len = 0;
		r = assemble(&assembly);
		catalog_store_end(assembly.txn);
		if (r != 1)
			break;
		r = catalog_charter_store_take(store, charter, catalog_buffer_span(&assembly.bytes),
					       NULL);
		if (r != 0)
			break;
		(*ret_count)++;
	}
	catalog_buffer_close(&assembly.bytes);
	return r;
}
