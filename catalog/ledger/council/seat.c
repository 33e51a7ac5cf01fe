/* catalog/ledger/council/seat.c - decides which entries a council member's node signs without
 * asking a person.
 *
 * A person votes once for a motion, but adopting it can take several more signatures.  For
 * example, the motions X and Y are both proposed as amendment 7, and this member votes for both.
 * If both are approved, the node takes part in the ballots (rounds.c), which choose X.  Y is
 * then renumbered as amendment 8 (rebase.c).  That changes its hash, so the node repeats the
 * member's vote for the new hash, and the ballots start again for number 8.
 *
 * The seat has no state of its own, apart from a timer.  Its previous votes and its ballot are
 * read from its log, so it continues correctly after a restart.
 *
 * Invariants:
 * - A vote is repeated only if the member voted for the same motion under an earlier number, and
 *   the motion is still open, understood and valid.
 * - A ballot is not a vote.  A seat also takes part in the ballots for a motion that its member
 *   did not vote for, because the ballot contains the votes that approved it.
 * - A batch has either repeated votes or one ballot, so a ballot is based only on committed
 *   votes.
 * - A stored ballot that cannot be verified is replaced only once the charter has reached its
 *   number.
 */
#include "catalog/ledger/council/seat.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <sodium.h>

#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/log.h"

#define WAIT_MS_PER_ROUND UINT64_C(2000)
#define WAIT_MS_MAX       UINT64_C(60000)

int catalog_seat_add(struct catalog_seat_batch *batch, enum catalog_entry_kind kind, const char *id,
		     struct catalog_span body)
{
	struct catalog_seat_entry entry = {.kind = kind}, *entries;

	assert(strlen(id) < sizeof entry.id);
	for (size_t i = 0; i < batch->count; i++)
		if (batch->entries[i].kind == kind && strcmp(batch->entries[i].id, id) == 0)
			return 0; /* two members have proposed the same motion */
	entries = reallocarray(batch->entries, batch->count + 1, sizeof entry);
	if (entries == NULL)
		return -ENOMEM;
	batch->entries = entries;
	memcpy(entry.id, id, strlen(id) + 1);
	if (catalog_buffer_append(&entry.body, body.bytes, body.len) != 0)
		return -ENOMEM;
	entries[batch->count++] = entry;
	return 0;
}

void catalog_seat_close(struct catalog_seat_batch *batch)
{
	for (size_t i = 0; i < batch->count; i++)
		catalog_buffer_close(&batch->entries[i].body);
	free(batch->entries);
	*batch = (struct catalog_seat_batch){0};
}

/* --- votes ----------------------------------------------------------------------------------- */

int catalog_seat_vote(const struct catalog_seat *seat, const struct catalog_hash *hash,
		      enum catalog_seat_voter voter, struct catalog_seat_batch *batch)
{
	char id[CATALOG_MOTION_ID_BYTES], mark[CATALOG_SEAT_ID_BYTES];
	struct catalog_buffer body = {0};
	struct catalog_signature vote;
	enum catalog_entry_kind kind = catalog_votes_sign(seat->charter, hash, seat->secret, &vote);
	int r = catalog_motion_encode_vote(hash, &vote, &body);

	catalog_hash_to_hex(hash, id);
	if (r == 0)
		r = catalog_seat_add(batch, kind, id, catalog_buffer_span(&body));
	/* The mark is in the log, so that it returns with the vote after a restore. */
	(void)snprintf(mark, sizeof mark, "%s" CATALOG_MOTION_OFFICER, id); /* it fits */
	if (r == 0 && voter == CATALOG_SEAT_OFFICER)
		r = catalog_seat_add(batch, kind, mark, catalog_buffer_span(&body));
	catalog_buffer_close(&body);
	return r;
}

struct repetition {
	struct catalog_txn *txn;
	const struct catalog_seat *seat;
	const struct catalog_key *key;
	struct catalog_seat_batch *batch;
};

/* Whether an earlier vote may be given for the renumbered motion.  Returns 1, 0, -ENOMEM, -EIO. */
static int may_repeat(const struct repetition *repetition, const struct catalog_motion *motion,
		      enum catalog_seat_voter *ret_voter)
{
	const struct catalog_seat *seat = repetition->seat;
	char why[CATALOG_CHANGE_WHY_BYTES];
	struct catalog_amendment amendment;
	struct catalog_charter_tally tally;
	int r;

	if (catalog_amendment_decode_body(motion->body, &amendment) != 0 ||
	    !catalog_votes_is_asked(seat->charter, &amendment, repetition->key) ||
	    !catalog_amendment_is_understood(&amendment, why))
		return 0;
	r = catalog_charter_judge(seat->charter, &amendment, &tally, NULL);
	if (r != 0)
		return r == -ENOMEM ? r : 0;
	r = catalog_motion_is_officer_vote(repetition->txn, seat->charter, motion, seat->member);
	*ret_voter = r == 1 ? CATALOG_SEAT_OFFICER : CATALOG_SEAT_OPERATOR;
	if (r == 1 && seat->may_repeat != NULL)
		return seat->may_repeat(repetition->txn, seat->charter, motion);
	return r < 0 ? r : 1;
}

static int repeat_vote(void *arg, const struct catalog_motion *motion)
{
	struct repetition *repetition = arg;
	const struct catalog_seat *seat = repetition->seat;
	enum catalog_seat_voter voter = CATALOG_SEAT_OPERATOR;
	enum catalog_motion_vote vote;
	int64_t time_s;
	int r;

	if (motion->number == motion->first_number ||
	    catalog_motion_state(seat->charter, motion, seat->now_s) != CATALOG_MOTION_OPEN)
		return 0;
	r = catalog_motion_find_vote(repetition->txn, seat->charter, motion, seat->member, &vote,
				     &time_s);
	if (r != 0 || vote != CATALOG_MOTION_VOTED_BEFORE ||
	    (r = may_repeat(repetition, motion, &voter)) != 1)
		return r;
	return catalog_seat_vote(seat, &motion->hash, voter, repetition->batch);
}

/* --- ballots --------------------------------------------------------------------------------- */

/* The search for the seat's choice in round 1. */
struct opening {
	struct catalog_txn *txn;
	const struct catalog_seat *seat;
	const struct catalog_poll *poll;
	struct catalog_buffer bytes;  /* empty until one is found */
	struct catalog_ballot ballot; /* borrows from bytes */
};

/* The changes of a valid ballot's amendment; borrowed from the ballot. */
static struct catalog_span changes_of(const struct catalog_ballot *ballot)
{
	struct catalog_amendment amendment;

	return catalog_amendment_decode_body(ballot->amendment, &amendment) == 0
		       ? amendment.changes
		       : ballot->motion.changes;
}

/* Keep a ballot with this content if other nodes would accept it.  Returns 1, 0, -ENOMEM. */
static int try_ballot(struct opening *opening, const struct catalog_amendment *motion,
		      struct catalog_span amendment)
{
	struct catalog_buffer content = {0}, bytes = {0};
	struct catalog_ballot ballot;
	int r = catalog_ballot_write_content(motion, amendment, &content);
	struct catalog_rounds_ballot state = {.round = 1, .content = catalog_buffer_span(&content)};

	if (r == 0 && (r = catalog_ballot_encode(&state, NULL, &bytes)) == 0 &&
	    (r = catalog_ballot_decode(catalog_buffer_span(&bytes), &ballot)) == 0)
		r = catalog_ballot_verify(opening->seat->charter, &ballot);
	catalog_buffer_close(&content);
	if (r != 0) {
		catalog_buffer_close(&bytes);
		return r == -ENOMEM ? r : 0;
	}
	catalog_buffer_close(&opening->bytes);
	opening->bytes = bytes;
	opening->ballot = ballot;
	opening->ballot.state.reach =
		catalog_latest_reach(opening->seat->charter, motion, changes_of(&ballot));
	return 1;
}

static bool is_older(const struct catalog_amendment *a, const struct catalog_amendment *b)
{
	return a->time_s != b->time_s ? a->time_s < b->time_s
				      : memcmp(&a->hash, &b->hash, sizeof a->hash) < 0;
}

static bool gives_lost_key(const struct catalog_seat *seat, struct catalog_span changes)
{
	struct catalog_change change;

	while (seat->lost_key != NULL && catalog_amendment_next(&changes, &change, NULL) == 0)
		if (change.verb == CATALOG_CHANGE_ROTATE && change.as.move.member == seat->member &&
		    memcmp(&change.as.move.key, seat->lost_key, sizeof *seat->lost_key) == 0)
			return true;
	return false;
}

/* Choose a motion, with cut-offs that are at least those in changes.  fallback is the amendment to
 * use if they cannot be raised.  Returns 0, -ENOMEM, -EIO. */
static int choose(struct opening *opening, const struct catalog_amendment *motion,
		  struct catalog_span changes, struct catalog_span fallback)
{
	const struct catalog_charter *charter = opening->seat->charter;
	struct catalog_buffer later = {0};
	int r = 0;

	if (catalog_latest_applies(charter, motion) &&
	    (r = catalog_latest_write(opening->txn, charter, motion, changes, &later)) == 0)
		r = try_ballot(opening, motion, catalog_buffer_span(&later));
	if (r == 0)
		r = try_ballot(opening, motion, fallback);
	catalog_buffer_close(&later);
	return MIN(r, 0);
}

static int consider(void *arg, const struct catalog_motion *motion)
{
	struct opening *opening = arg;
	struct catalog_amendment approved;
	int r = catalog_votes_approve(opening->txn, opening->seat->charter, motion,
				      opening->seat->now_s, &approved);

	if (r != 1 || gives_lost_key(opening->seat, approved.changes) ||
	    (opening->bytes.len > 0 && !is_older(&approved, &opening->ballot.motion)))
		return MIN(r, 0);
	return choose(opening, &approved, approved.changes, (struct catalog_span){NULL, 0});
}

static int mark_open(void *arg, const struct catalog_motion *motion)
{
	const struct opening *opening = arg;

	if (catalog_motion_state(opening->seat->charter, motion, opening->seat->now_s) !=
	    CATALOG_MOTION_OPEN)
		return 0;
	for (size_t i = 0; i < opening->poll->count; i++) {
		struct catalog_ballot *ballot = opening->poll->seats[i].ballot;

		if (ballot != NULL && catalog_hash_equal(&ballot->motion.hash, &motion->hash))
			ballot->state.is_lapsed = ballot->state.is_fatal;
	}
	return 0;
}

/* Add the seat's judgement to the ballots of the poll.  Unless round 2 is over, choose the best of
 * them, or else the oldest approved motion.  Returns 0, -ENOMEM, -EIO. */
static int judge(struct opening *opening)
{
	const struct catalog_seat *seat = opening->seat;
	const struct catalog_poll *poll = opening->poll;
	const struct catalog_ballot *best = NULL;
	uint32_t round = 0;
	int r = 0;

	for (size_t i = 0; i < poll->count; i++) {
		struct catalog_ballot *ballot = poll->seats[i].ballot;

		if (ballot == NULL)
			continue;
		round = MAX(round, ballot->state.round);
		ballot->state.reach =
			catalog_latest_reach(seat->charter, &ballot->motion, changes_of(ballot));
		ballot->state.is_fatal = gives_lost_key(seat, ballot->motion.changes);
		ballot->state.is_lapsed = true;
	}
	if (round > 0)
		r = catalog_motion_walk(opening->txn, seat->charter, seat->now_s, mark_open,
					opening);
	if (r != 0 || round > 2)
		return r;
	for (size_t i = 0; i < poll->count; i++) {
		const struct catalog_ballot *ballot = poll->seats[i].ballot;

		if (ballot != NULL &&
		    (best == NULL || catalog_rounds_prefers(&ballot->state, &best->state)))
			best = ballot;
	}
	if (best == NULL || best->state.is_lapsed)
		return catalog_motion_walk(opening->txn, seat->charter, seat->now_s, consider,
					   opening);
	return choose(opening, &best->motion, changes_of(best),
		      best->has_later_cut_offs ? best->amendment : (struct catalog_span){NULL, 0});
}

/* Apply the rules until nothing changes.  timer is the state before this call.  Returns whether the
 * ballot has changed. */
static bool apply_rules(const struct catalog_seat *seat, struct catalog_seat_timer timer,
			struct catalog_rounds *rounds, struct catalog_rounds_ballot *own)
{
	uint64_t number = catalog_charter_number(seat->charter) + 1;
	enum catalog_rounds_result result;
	bool is_changed = false;

	if (seat->timer == NULL)
		rounds->waited_round = CATALOG_ROUNDS_LAST;
	else if (timer.number == number && timer.due_ms <= seat->now_ms)
		rounds->waited_round = timer.round;
	while ((result = catalog_rounds_apply(rounds, own)) == CATALOG_ROUNDS_CHANGED)
		is_changed = true;
	if (result != CATALOG_ROUNDS_WAIT)
		return is_changed;
	if (timer.number != number || timer.round != own->round) {
		uint64_t wait_ms =
			1 + seat->random % MIN(WAIT_MS_PER_ROUND * own->round, WAIT_MS_MAX);

		timer = (struct catalog_seat_timer){seat->now_ms + wait_ms, number, own->round};
	}
	assert(seat->timer != NULL);
	*seat->timer = timer;
	return is_changed;
}

static int add_ballot(struct catalog_txn *txn, const struct catalog_seat *seat,
		      struct catalog_seat_timer timer, struct catalog_seat_batch *batch)
{
	struct catalog_rounds_ballot others[CATALOG_CHARTER_COUNCIL_MAX], own = {0};
	struct catalog_rounds rounds = {
		.others = others, .threshold = catalog_charter_council(seat->charter)->threshold};
	struct catalog_poll poll;
	struct opening opening = {.txn = txn, .seat = seat, .poll = &poll};
	struct catalog_buffer body = {0};
	bool may_write = false;
	int r = catalog_poll_read(txn, seat->charter, &poll);

	if (r == 0)
		r = judge(&opening);
	for (size_t i = 0; r == 0 && i < poll.count; i++) {
		const struct catalog_poll_seat *each = &poll.seats[i];
		bool is_own = each->member != NULL && each->member->index == seat->member;

		if (each->ballot != NULL)
			*(is_own ? &own : &others[rounds.other_count++]) = each->ballot->state;
		/* After a restore, the charter can be behind the log.  The stored ballot then looks
		 * invalid, but replacing it would let the seat contradict it later. */
		if (is_own)
			may_write = each->ballot != NULL ||
				    each->number <= catalog_charter_number(seat->charter);
	}
	if (opening.bytes.len > 0)
		rounds.first = &opening.ballot.state;
	if (r == 0 && may_write && apply_rules(seat, timer, &rounds, &own) &&
	    (r = catalog_ballot_encode(&own, seat->secret, &body)) == 0)
		r = catalog_seat_add(batch, CATALOG_ENTRY_BALLOT, CATALOG_BALLOT_ID,
				     catalog_buffer_span(&body));
	catalog_buffer_close(&body);
	catalog_buffer_close(&opening.bytes);
	catalog_poll_close(&poll);
	return r;
}

int catalog_seat_next(struct catalog_txn *txn, const struct catalog_seat *seat,
		      struct catalog_seat_batch *batch)
{
	const struct catalog_member *member = catalog_charter_member(seat->charter, seat->member);
	struct catalog_seat_timer timer = {0};
	struct catalog_key key;
	struct repetition repetition = {.txn = txn, .seat = seat, .key = &key, .batch = batch};
	int r;

	assert(batch->count == 0);
	if (seat->timer != NULL) { /* it continues only if rule 5 still matches */
		timer = *seat->timer;
		*seat->timer = (struct catalog_seat_timer){0};
	}
	(void)crypto_sign_ed25519_sk_to_pk(key.bytes, seat->secret->bytes); /* always 0 */
	if (member == NULL || member->standing != CATALOG_STANDING_MEMBER ||
	    memcmp(&member->key, &key, sizeof key) != 0)
		return 0;
	r = catalog_motion_walk(txn, seat->charter, seat->now_s, repeat_vote, &repetition);
	if (r != 0 || batch->count > 0 || !catalog_motion_is_voter(seat->charter, member))
		return r;
	return add_ballot(txn, seat, timer, batch);
}
