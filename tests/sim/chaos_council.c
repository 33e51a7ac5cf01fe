/* tests/sim/chaos_council.c - motions, the officers' votes, and the steps that fedcatd performs for
 * a seat.  Checks invariant 2. */
#include <errno.h>
#include <stdio.h>

#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/council/votes.h"
#include "tests/sim/chaos_state.h"
#include "tests/sim/writer.h"

#define STEP_MS      350
#define VOTE_MS_MAX  20000  /* between two visits by an officer */
#define VOTE_PERCENT 60     /* of the open motions, at each visit */
#define LAST_VOTE_MS 15000  /* from the disconnection to the vote, in PLAN_LAST */
#define STATE_MS     600000 /* fedcatd looks hourly, which would make each run much longer */
#define LONG_LIFE_S  1209600
#define SHORT_LIFE_S 20

static struct catalog_seat seat_of(struct chaos *chaos, size_t node)
{
	return (struct catalog_seat){.charter = net_charter(chaos->net, node),
				     .member = (uint32_t)node,
				     .secret = net_secret(chaos->net, node),
				     .now_s = net_clock_s(chaos->net, node),
				     .now_ms = net_now_ms(chaos->net),
				     .random = (uint32_t)gossip_random_next(&chaos->random),
				     .timer = &chaos->members[node].timer};
}

static void check_ballot(struct chaos *chaos, size_t node, struct catalog_span bytes)
{
	struct catalog_ballot ballot;

	CHAOS_MUST(chaos, catalog_ballot_decode(bytes, &ballot) == 0);
	chaos_trace(chaos, node, "ballot %02x%02x of motion %02x%02x: round %u%s%s",
		    ballot.state.amendment.bytes[0], ballot.state.amendment.bytes[1],
		    ballot.motion.hash.bytes[0], ballot.motion.hash.bytes[1], ballot.state.round,
		    ballot.state.is_firm ? ", firm" : "", ballot.state.is_signed ? ", signed" : "");
	if (ballot.state.is_signed)
		chaos_check_cut_off(chaos, node, &ballot);
}

/* Commit and close a batch.  Returns false if the write failed. */
static bool commit(struct chaos *chaos, size_t node, struct catalog_seat_batch *batch)
{
	bool ok = true;

	for (size_t i = 0; i < batch->count; i++) {
		if (batch->entries[i].kind == CATALOG_ENTRY_BALLOT)
			check_ballot(chaos, node, catalog_buffer_span(&batch->entries[i].body));
		chaos_trace(chaos, node, "appends kind %d, %.8s", (int)batch->entries[i].kind,
			    batch->entries[i].id);
		chaos->result->counts[CHAOS_BALLOTS] +=
			batch->entries[i].kind == CATALOG_ENTRY_BALLOT;
	}
	if (batch->count > 0)
		ok = chaos_committed(chaos, node,
				     writer_append(chaos->net, node, batch, &chaos->random));
	catalog_seat_close(batch);
	return ok;
}

/* --- people ----------------------------------------------------------------------------------- */

static void add_new_key_vote(struct chaos *chaos, const struct chaos_draft *draft,
			     struct catalog_seat_batch *batch)
{
	char hex[CATALOG_HASH_HEX_BYTES], id[CATALOG_SEAT_ID_BYTES];
	struct catalog_signature signature;
	struct catalog_buffer body = {0};

	catalog_hash_to_hex(&draft->hash, hex);
	snprintf(id, sizeof id, "%s" CATALOG_MOTION_NEW, hex);
	catalog_amendment_sign(&draft->hash, &draft->new_key->secret, &signature);
	CHAOS_MUST(chaos, catalog_motion_encode_vote(&draft->hash, &signature, &body) == 0);
	CHAOS_MUST(chaos, catalog_seat_add(batch, CATALOG_ENTRY_VOTE, id,
					   catalog_buffer_span(&body)) == 0);
	catalog_buffer_close(&body);
}

void chaos_propose(struct chaos *chaos, size_t node, const struct chaos_draft *draft)
{
	struct catalog_seat seat = seat_of(chaos, node);
	int64_t expires_s = seat.now_s + (seat.random % 8 == 0 ? SHORT_LIFE_S : LONG_LIFE_S);
	struct catalog_txn *txn = chaos_read(chaos, node);
	struct catalog_seat_batch batch = {0};
	struct catalog_buffer body = {0};
	unsigned place;
	char id[12];
	int r = catalog_motion_place(txn, seat.charter, seat.member, seat.now_s, &place);

	catalog_store_end(txn);
	if (r == -ENOSPC)
		return;
	CHAOS_MUST(chaos, r == 0);
	snprintf(id, sizeof id, "%u", place);
	CHAOS_MUST(chaos,
		   catalog_motion_encode(catalog_buffer_span(&draft->body), expires_s, &body) == 0);
	CHAOS_MUST(chaos, catalog_seat_add(&batch, CATALOG_ENTRY_MOTION, id,
					   catalog_buffer_span(&body)) == 0);
	catalog_buffer_close(&body);
	if (chaos_has_seat(seat.charter, node)) {
		chaos_note_vote(chaos, node, catalog_buffer_span(&draft->body));
		CHAOS_MUST(chaos, catalog_seat_vote(&seat, &draft->hash, CATALOG_SEAT_OPERATOR,
						    &batch) == 0);
		if (draft->new_key != NULL && draft->member == node)
			add_new_key_vote(chaos, draft, &batch);
	}
	chaos->result->counts[CHAOS_MOTIONS] += commit(chaos, node, &batch);
}

struct visit {
	struct chaos *chaos;
	struct catalog_txn *txn;
	struct catalog_seat seat;
	unsigned percent;
	const struct plan_fault *delay; /* that has kept the officer from a vote */
	struct catalog_seat_batch batch;
};

static int consider(void *arg, const struct catalog_motion *motion)
{
	struct visit *visit = arg;
	const struct catalog_seat *seat = &visit->seat;
	enum catalog_motion_vote vote;
	int64_t time_s;
	int r;

	if (catalog_motion_state(seat->charter, motion, seat->now_s) != CATALOG_MOTION_OPEN ||
	    gossip_random_below(&visit->chaos->random, 100) >= visit->percent)
		return 0;
	r = catalog_motion_find_vote(visit->txn, seat->charter, motion, seat->member, &vote,
				     &time_s);
	if (r != 0 || vote != CATALOG_MOTION_NOT_VOTED ||
	    !chaos_accepts(visit->chaos, seat->member, motion->body))
		return r;
	if (chaos_has_seat(seat->charter, seat->member)) {
		const struct plan_fault *delay =
			chaos_delays_vote(visit->chaos, seat->member, motion->body);

		if (delay != NULL) {
			visit->delay = delay;
			return 0;
		}
		chaos_note_vote(visit->chaos, seat->member, motion->body);
	}
	return catalog_seat_vote(seat, &motion->hash, CATALOG_SEAT_OPERATOR, &visit->batch);
}

static void set_isolation(struct chaos *chaos, size_t node, const struct plan_fault *fault)
{
	chaos->members[node].isolation = fault;
	chaos->members[node].return_ms = 0;
	for (size_t other = 0; other < chaos->plan->node_count; other++) {
		net_block(chaos->net, node, other, fault != NULL);
		net_block(chaos->net, other, node, fault != NULL);
	}
}

static void isolate_last_voter(struct chaos *chaos, size_t node, const struct plan_fault *fault)
{
	if (node == fault->node || chaos->members[fault->node].has_last_voter)
		return;
	chaos->members[fault->node].has_last_voter = true;
	net_cut(chaos->net, node, NET_CUT_ALL);
	set_isolation(chaos, node, fault);
	chaos->members[node].return_ms = net_now_ms(chaos->net) + LAST_VOTE_MS;
	chaos_publish(chaos, fault->node, 3);
}

/* Vote for this share of the open motions.  Returns the number of votes. */
static unsigned vote(struct chaos *chaos, size_t node, unsigned percent)
{
	struct visit visit = {.chaos = chaos, .percent = percent};
	unsigned count;

	if (!chaos_prepare(chaos, node))
		return 0;
	visit.seat = seat_of(chaos, node);
	visit.txn = chaos_read(chaos, node);
	CHAOS_MUST(chaos, catalog_motion_walk(visit.txn, visit.seat.charter, visit.seat.now_s,
					      consider, &visit) == 0);
	catalog_store_end(visit.txn);
	count = (unsigned)visit.batch.count;
	if (!commit(chaos, node, &visit.batch))
		return 0;
	if (visit.delay != NULL)
		isolate_last_voter(chaos, node, visit.delay);
	return count;
}

/* Replace the member's own open rotation with an expired copy. */
static int cancel(void *arg, const struct catalog_motion *motion)
{
	struct visit *visit = arg;
	const struct catalog_seat *seat = &visit->seat;
	struct catalog_buffer body = {0};
	struct catalog_amendment amendment;
	struct catalog_change change;
	char id[12];
	int r;

	if (motion->member != seat->member ||
	    catalog_motion_state(seat->charter, motion, seat->now_s) != CATALOG_MOTION_OPEN ||
	    catalog_amendment_decode_body(motion->body, &amendment) != 0 ||
	    catalog_amendment_next(&amendment.changes, &change, NULL) != 0 ||
	    change.verb != CATALOG_CHANGE_ROTATE)
		return 0;
	snprintf(id, sizeof id, "%u", motion->place);
	r = catalog_motion_encode(motion->body, 0, &body);
	if (r == 0)
		r = catalog_seat_add(&visit->batch, CATALOG_ENTRY_MOTION, id,
				     catalog_buffer_span(&body));
	catalog_buffer_close(&body);
	return r;
}

void chaos_cancel_rotation(struct chaos *chaos, size_t node)
{
	struct visit visit = {.chaos = chaos};

	if (!chaos_prepare(chaos, node))
		return;
	visit.seat = seat_of(chaos, node);
	visit.txn = chaos_read(chaos, node);
	CHAOS_MUST(chaos, catalog_motion_walk(visit.txn, visit.seat.charter, visit.seat.now_s,
					      cancel, &visit) == 0);
	catalog_store_end(visit.txn);
	chaos->result->counts[CHAOS_CANCELLATIONS] += visit.batch.count > 0;
	(void)commit(chaos, node, &visit.batch); /* the rotation may go ahead */
}

/* --- nodes ------------------------------------------------------------------------------------ */

static void adopt(struct chaos *chaos, size_t node)
{
	struct chaos_member *member = &chaos->members[node];
	unsigned count;
	int r = catalog_poll_adopt(net_store(chaos->net, node), net_charter(chaos->net, node),
				   &count);

	if ((count > 0 ? chaos_amended(chaos, node) : chaos_is_alive(chaos, node)) && r != 0 &&
	    r != -ENOSPC)
		chaos_fail(chaos, "node %zu cannot count the ballots (%d)", node, r);
	member->must_adopt = r != 0;
	member->must_respond = true;
}

static void respond(struct chaos *chaos, size_t node)
{
	struct catalog_seat seat = seat_of(chaos, node);
	struct catalog_txn *txn = chaos_read(chaos, node);
	struct catalog_seat_batch batch = {0};
	int r = catalog_seat_next(txn, &seat, &batch);

	catalog_store_end(txn);
	CHAOS_MUST(chaos, r == 0);
	chaos->members[node].must_respond = !commit(chaos, node, &batch);
}

static void step(struct chaos *chaos, size_t node)
{
	struct chaos_member *member = &chaos->members[node];
	uint64_t now_ms = net_now_ms(chaos->net);
	bool is_due = member->timer.due_ms != 0 && now_ms >= member->timer.due_ms;

	if (!chaos->has_ended && member->isolation == NULL && now_ms >= member->vote_ms) {
		member->vote_ms = now_ms + gossip_random_below(&chaos->random, VOTE_MS_MAX);
		(void)vote(chaos, node, VOTE_PERCENT); /* only late votes are counted */
	}
	if (member->isolation != NULL && member->return_ms != 0 && now_ms >= member->return_ms)
		chaos_vote_late(chaos, member->isolation);
	if (now_ms >= member->state_ms + STATE_MS && net_is_up(chaos->net, node)) {
		member->state_ms = now_ms;
		chaos_correct_time(chaos, node);
	}
	if (member->must_adopt && net_is_up(chaos->net, node))
		adopt(chaos, node);
	if ((member->must_respond || is_due) && chaos_prepare(chaos, node))
		respond(chaos, node);
}

void chaos_pass(struct chaos *chaos, uint64_t ms)
{
	for (uint64_t at_ms = 0; at_ms < ms; at_ms += STEP_MS) {
		net_run(chaos->net, ms - at_ms < STEP_MS ? ms - at_ms : STEP_MS);
		for (size_t node = 0; node < chaos->plan->node_count; node++)
			if (plan_is_tenant(chaos->plan, node))
				chaos_tenant_step(chaos, (uint32_t)node);
			else
				step(chaos, node);
		chaos_check_reach(chaos);
	}
}

/* --- late votes ------------------------------------------------------------------------------- */

void chaos_isolate_seat(struct chaos *chaos, const struct plan_fault *fault)
{
	size_t node = chaos_pick_seat(chaos);

	if (node == SIZE_MAX)
		return;
	net_cut(chaos->net, node, NET_CUT_ALL);
	set_isolation(chaos, node, fault);
}

void chaos_vote_late(struct chaos *chaos, const struct plan_fault *fault)
{
	if (chaos->members[fault->node].last_vote == fault)
		chaos->members[fault->node].last_vote = NULL;
	for (size_t node = 0; node < chaos->plan->node_count; node++) {
		if (chaos->members[node].isolation != fault)
			continue;
		chaos->members[node].return_ms = 0; /* or step() would come back here */
		chaos->result->counts[CHAOS_LATE_VOTES] += vote(chaos, node, 100);
		step(chaos, node);
		if (fault->kind == PLAN_LAST && fault->number > 0) {
			chaos_trace(chaos, node, "is away for %d days", (int)fault->number);
			chaos->result->counts[CHAOS_ABSENCES]++;
			net_age(chaos->net, fault->number * PLAN_DAY_S);
		}
		set_isolation(chaos, node, NULL);
	}
}

/* --- invariant 2 ------------------------------------------------------------------------------ */

struct review {
	struct chaos *chaos;
	struct catalog_txn *txn;
	uint64_t working; /* the seats that may sign, one bit for each node */
	bool has_undecided;
	bool lacks_seats; /* too few working seats remain for a proposed council's threshold */
};

/* Whether the working seats and the incoming keys' votes can meet both thresholds. */
static bool can_sign(const struct review *review, struct catalog_amendment *motion)
{
	const struct catalog_charter *charter = review->chaos->charter;
	struct catalog_charter_tally tally;
	size_t count = 0;

	for (size_t i = 0; i < motion->signature_count; i++)
		if (!catalog_votes_has_seat(catalog_charter_council(charter),
					    &motion->signatures[i].key))
			motion->signatures[count++] = motion->signatures[i];
	for (size_t node = 0; node < review->chaos->plan->node_count; node++)
		if (review->working >> node & 1)
			catalog_amendment_sign(&motion->hash, net_secret(review->chaos->net, node),
					       &motion->signatures[count++]);
	motion->signature_count = count;
	return catalog_charter_judge(charter, motion, &tally, NULL) == 0 &&
	       catalog_charter_tally_is_full(&tally);
}

/* Whether t working seats voted for a motion under any number, so that their nodes must repeat the
 * votes. */
static bool is_supported(const struct review *review, const struct catalog_motion *motion)
{
	struct review voters = *review;
	struct catalog_amendment amendment;

	for (uint32_t node = 0; node < review->chaos->plan->node_count; node++) {
		enum catalog_motion_vote vote;
		int64_t time_s;

		if ((review->working >> node & 1) == 0)
			continue;
		CHAOS_MUST(review->chaos,
			   catalog_motion_find_vote(review->txn, review->chaos->charter, motion,
						    node, &vote, &time_s) == 0);
		if (vote == CATALOG_MOTION_NOT_VOTED)
			voters.working &= ~((uint64_t)1 << node);
	}
	return catalog_amendment_decode_body(motion->body, &amendment) == 0 &&
	       can_sign(&voters, &amendment);
}

static int review_motion(void *arg, const struct catalog_motion *motion)
{
	struct review *review = arg;
	const struct catalog_charter *charter = review->chaos->charter;
	int64_t now_s = net_clock_s(review->chaos->net, 0);
	struct catalog_amendment votes;
	int r;

	if (catalog_motion_state(charter, motion, now_s) != CATALOG_MOTION_OPEN)
		return 0;
	r = catalog_votes_approve(review->txn, charter, motion, now_s, &votes);
	if (r == 1 && !can_sign(review, &votes))
		review->lacks_seats = true;
	if (r == 1 || is_supported(review, motion))
		review->has_undecided = true;
	return r < 0 ? r : 0;
}

bool chaos_has_blocked_seat(struct chaos *chaos)
{
	struct catalog_txn *txn = chaos_read(chaos, 0);
	struct catalog_poll poll;
	bool has = false;

	CHAOS_MUST(chaos, catalog_poll_read(txn, chaos->charter, &poll) == 0);
	for (size_t i = 0; i < poll.count; i++) {
		const struct catalog_poll_seat *seat = &poll.seats[i];

		has |= seat->ballot == NULL &&
		       seat->number > catalog_charter_number(chaos->charter) &&
		       (chaos->faulty >> seat->member->index & 1) != 0;
	}
	catalog_poll_close(&poll);
	catalog_store_end(txn);
	return has;
}

bool chaos_has_undecided(struct chaos *chaos)
{
	struct review review = {.chaos = chaos};

	for (size_t node = 0; node < chaos->plan->node_count; node++)
		if (chaos_has_seat(chaos->charter, node) && net_is_up(chaos->net, node) &&
		    chaos_is_current(chaos, node) && chaos_may_sign(chaos, node))
			review.working |= (uint64_t)1 << node;
	review.txn = chaos_read(chaos, 0);
	CHAOS_MUST(chaos,
		   catalog_motion_walk(review.txn, chaos->charter, net_clock_s(chaos->net, 0),
				       review_motion, &review) == 0);
	catalog_store_end(review.txn);
	return review.has_undecided && !review.lacks_seats;
}
