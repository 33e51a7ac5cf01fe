/* Approvals and ballots in the logs of an edition 4 council, whose seats share one store. */
#include "tests/scratch.h"
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/charter/founding.h"
#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/council/seat.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"

#define NOW         1795511520
#define EXPIRY      (NOW + 1000)
#define MOTIONS_MAX 16

enum { A, B, C, D, E, MEMBERS }; /* two of A, B and C decide */

static struct {
	char dir[SCRATCH_BYTES];
	struct catalog_store *store;
	struct catalog_charter *charter;
	struct catalog_secret secrets[MEMBERS];
	struct catalog_key keys[MEMBERS];
	struct catalog_seat seats[MEMBERS];
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	struct catalog_buffer changes, bodies[MOTIONS_MAX];
	struct catalog_amendment motions[MOTIONS_MAX];
	size_t change_count, motion_count;
	int64_t expiry_s; /* of the next motions */
} f;

#define OK(call) assert_int_equal(call, 0)

static int set_up(void **state)
{
	struct catalog_member members[MEMBERS];
	struct catalog_founding founding = {"Test", NOW, members, MEMBERS, f.keys, 3, 2, 4};
	struct catalog_buffer amendment = {0};

	(void)state;
	memset(&f, 0, sizeof f);
	f.expiry_s = EXPIRY;
	for (uint32_t i = 0; i < MEMBERS; i++) {
		OK(crypto_sign_seed_keypair(f.keys[i].bytes, f.secrets[i].bytes,
					    (uint8_t[32]){(uint8_t)i}));
		members[i] = (struct catalog_member){.index = i,
						     .name = {(char)('a' + i)},
						     .title = "Institute",
						     .key = f.keys[i],
						     .country = "KE",
						     .sector = "health"};
	}
	OK(catalog_founding_sign(&founding, f.secrets, 2, &amendment, NULL));
	OK(catalog_charter_new(catalog_buffer_span(&amendment), &f.charter));
	catalog_buffer_close(&amendment);
	for (uint32_t i = 0; i < MEMBERS; i++)
		f.seats[i] = (struct catalog_seat){
			.charter = f.charter, .member = i, .secret = &f.secrets[i], .now_s = NOW};
	f.store = scratch_store(f.dir, 1);
	return catalog_charter_store_open(f.store, f.charter, NULL);
}

static int tear_down(void **state)
{
	(void)state;
	for (size_t i = 0; i < f.motion_count; i++)
		catalog_buffer_close(&f.bodies[i]);
	catalog_buffer_close(&f.changes);
	catalog_charter_free(f.charter);
	scratch_end(f.dir, f.store);
	return 0;
}

static void commit(uint32_t member, struct catalog_seat_batch *batch)
{
	enum catalog_publisher_outcome outcome;
	struct catalog_publisher *publisher;

	f.salt[0]++;
	OK(catalog_publisher_new(f.store, f.charter, member, &f.secrets[member], &publisher));
	for (size_t i = 0; i < batch->count; i++)
		OK(catalog_publisher_append(publisher, batch->entries[i].kind, batch->entries[i].id,
					    catalog_buffer_span(&batch->entries[i].body), NOW,
					    f.salt, &outcome));
	OK(catalog_publisher_flush(publisher, NOW, f.salt));
	catalog_publisher_free(publisher);
	catalog_seat_close(batch);
}

/* Closes body. */
static void append(uint32_t member, enum catalog_entry_kind kind, const char *id,
		   struct catalog_buffer *body)
{
	struct catalog_seat_batch batch = {0};

	OK(catalog_seat_add(&batch, kind, id, catalog_buffer_span(body)));
	commit(member, &batch);
	catalog_buffer_close(body);
}

static void add_change(const struct catalog_change *change)
{
	OK(catalog_change_encode(change, &f.changes));
	f.change_count++;
}

/* A motion with the changes added since the last one. */
static struct catalog_amendment *draft(int64_t time_s)
{
	size_t i = f.motion_count++;

	assert_true(i < MOTIONS_MAX);
	OK(catalog_amendment_write(catalog_charter_number(f.charter) + 1,
				   catalog_charter_head(f.charter), time_s,
				   catalog_buffer_span(&f.changes), f.change_count, &f.bodies[i]));
	OK(catalog_amendment_decode_body(catalog_buffer_span(&f.bodies[i]), &f.motions[i]));
	f.changes.len = f.change_count = 0;
	return &f.motions[i];
}

static struct catalog_amendment *renaming(uint32_t member, int64_t time_s)
{
	add_change(
		&(struct catalog_change){CATALOG_CHANGE_RENAME, .as.rename = {member, "New", ""}});
	return draft(time_s);
}

static void add_council(uint32_t first, uint32_t second)
{
	add_change(&(struct catalog_change){CATALOG_CHANGE_COUNCIL,
					    .as.council = {2, {f.keys[first], f.keys[second]}, 2}});
}

/* Add a change with the current end of the member's log as its cut-off. */
static void add_cut_off(enum catalog_change_verb verb, uint32_t member)
{
	struct catalog_buffer note = {0};
	struct catalog_log_status log;
	struct catalog_txn *txn;

	OK(catalog_store_begin(f.store, &txn));
	OK(catalog_log_status(txn, member, &log));
	if (log.size > 0)
		OK(catalog_log_checkpoint(txn, member, &note));
	catalog_store_end(txn);
	add_change(&(struct catalog_change){
		verb,
		.as.move = {member, {{1}}, {log.size, log.root, catalog_buffer_span(&note)}}});
	catalog_buffer_close(&note);
}

static void vote(uint32_t member, const struct catalog_amendment *motion)
{
	struct catalog_seat_batch batch = {0};

	OK(catalog_seat_vote(&f.seats[member], &motion->hash, CATALOG_SEAT_OPERATOR, &batch));
	commit(member, &batch);
}

/* Extend a log by two entries. */
static void grow(uint32_t member)
{
	vote(member, &(struct catalog_amendment){.hash = {{f.salt[0]}}});
}

static struct catalog_amendment *propose(uint32_t member, struct catalog_amendment *motion)
{
	struct catalog_buffer body = {0};

	OK(catalog_motion_encode(motion->body, f.expiry_s, &body));
	append(member, CATALOG_ENTRY_MOTION, "0", &body);
	vote(member, motion);
	return motion;
}

/* Commit a seat's next batch, and return its number of entries. */
static size_t act(uint32_t member)
{
	struct catalog_seat_batch batch = {0};
	struct catalog_txn *txn;
	size_t count;

	OK(catalog_store_begin(f.store, &txn));
	OK(catalog_seat_next(txn, &f.seats[member], &batch));
	catalog_store_end(txn);
	count = batch.count;
	if (count > 0)
		commit(member, &batch);
	return count;
}

static unsigned adopt(void)
{
	unsigned count;

	OK(catalog_poll_adopt(f.store, f.charter, &count));
	return count;
}

/* Let two seats finish their ballots, and return the number of adopted amendments. */
static unsigned decide(uint32_t first, uint32_t second)
{
	while (act(first) > 0 || act(second) > 0)
		continue;
	return adopt();
}

/* Give a motion the votes of the members named in voters, without writing to a log. */
static struct catalog_amendment *with_votes(struct catalog_amendment *motion, const char *voters)
{
	motion->signature_count = strlen(voters);
	for (size_t i = 0; i < motion->signature_count; i++)
		(void)catalog_votes_sign(f.charter, &motion->hash, &f.secrets[voters[i] - 'a'],
					 &motion->signatures[i]);
	return motion;
}

/* later and signer may be NULL. */
static void encode(const struct catalog_amendment *motion, const struct catalog_amendment *later,
		   const struct catalog_secret *signer, struct catalog_buffer *body)
{
	struct catalog_rounds_ballot state = {.round = 1,
					      .is_signed = signer != NULL,
					      .amendment = (later ? later : motion)->hash};
	struct catalog_buffer content = {0};

	OK(catalog_ballot_write_content(motion, later ? later->body : (struct catalog_span){0},
					&content));
	state.content = catalog_buffer_span(&content);
	OK(catalog_ballot_encode(&state, signer, body));
	catalog_buffer_close(&content);
}

/* Put a first-round ballot into a seat's log, and return whether nodes accept it. */
static bool show(uint32_t member, const struct catalog_amendment *motion,
		 const struct catalog_amendment *later, const struct catalog_secret *signer)
{
	struct catalog_buffer body = {0};
	struct catalog_poll poll;
	struct catalog_txn *txn;
	bool is_valid = false;

	encode(motion, later, signer, &body);
	append(member, CATALOG_ENTRY_BALLOT, CATALOG_BALLOT_ID, &body);
	OK(catalog_store_begin(f.store, &txn));
	OK(catalog_poll_read(txn, f.charter, &poll));
	for (size_t i = 0; i < poll.count; i++)
		is_valid |= poll.seats[i].member->index == member && poll.seats[i].ballot != NULL;
	catalog_poll_close(&poll);
	catalog_store_end(txn);
	return is_valid;
}

static void test_votes_alone_adopt_nothing(void **state)
{
	struct catalog_amendment *motion = propose(A, renaming(D, NOW));

	(void)state;
	assert_int_equal(act(A), 0);
	vote(B, motion);
	assert_int_equal(decide(B, B), 0);
	assert_int_equal(catalog_amendment_keep(with_votes(motion, "ab"), f.keys, 3), 0);
	assert_int_equal(decide(B, C), 1); /* C signs without having voted */
	assert_true(catalog_hash_equal(catalog_charter_head(f.charter), &motion->hash));
	assert_int_equal(act(A) + act(B) + act(C), 0);
}

static void test_the_oldest_motion_is_first_and_votes_are_repeated_together(void **state)
{
	const struct catalog_amendment *motions[] = {propose(A, renaming(A, NOW)),
						     propose(B, renaming(B, NOW - 2)),
						     propose(C, renaming(C, NOW - 1))};

	(void)state;
	for (size_t i = 0; i < 3; i++) {
		vote(A, motions[i]);
		vote(B, motions[i]);
	}
	assert_int_equal(decide(A, B), 1);
	assert_true(catalog_motion_is_adopted(f.charter, motions[1]->body));
	assert_int_equal(act(A), 2);
	assert_int_equal(decide(A, B), 1);
	assert_true(catalog_motion_is_adopted(f.charter, motions[2]->body));
	assert_false(catalog_motion_is_adopted(f.charter, motions[0]->body));
}

static void test_expiry_ends_the_first_round(void **state)
{
	const struct catalog_amendment *next;

	(void)state;
	vote(B, propose(A, renaming(D, NOW)));
	f.seats[B].now_s = f.seats[C].now_s = EXPIRY + 1;
	assert_int_equal(decide(B, C), 0);
	assert_int_equal(act(A), 1);
	assert_int_equal(act(B) + act(C), 0);
	assert_true(show(B, with_votes(&f.motions[0], "ab"), NULL, NULL));
	f.seats[A].now_s = EXPIRY + 1;
	assert_int_equal(act(A) + act(B), 0);
	/* Those two ballots do not block the next motion. */
	f.expiry_s += 1000;
	next = propose(B, renaming(E, NOW));
	vote(A, next);
	assert_int_equal(decide(A, B), 1);
	assert_true(catalog_hash_equal(catalog_charter_head(f.charter), &next->hash));
}

static void test_expiry_does_not_end_later_rounds(void **state)
{
	(void)state;
	vote(B, propose(A, renaming(D, NOW)));
	assert_int_equal(act(A) + act(B), 2);
	f.seats[B].now_s = f.seats[C].now_s = EXPIRY + 1;
	assert_int_equal(decide(B, C), 1);
}

static void test_a_replaced_motion_is_not_joined(void **state)
{
	(void)state;
	vote(B, propose(A, renaming(D, NOW)));
	assert_int_equal(act(B), 1);
	(void)propose(A, renaming(E, NOW));
	assert_int_equal(act(A) + act(C), 0);
}

static void test_a_seat_does_not_help_to_adopt_its_lost_key(void **state)
{
	struct catalog_amendment *motion;

	(void)state;
	add_cut_off(CATALOG_CHANGE_ROTATE, A);
	motion = propose(B, draft(NOW));
	vote(C, motion);
	f.seats[A].lost_key = &(struct catalog_key){{1}};
	assert_int_equal(act(A), 0);
	assert_int_equal(act(B), 1);
	assert_int_equal(act(A), 0);
	assert_int_equal(act(C), 1);
	assert_int_equal(decide(A, C), 0);
	f.seats[A].lost_key = &(struct catalog_key){{2}};
	assert_int_equal(decide(A, C), 1);
}

static void test_a_ballot_needs_valid_votes_and_its_seats_signature(void **state)
{
	struct catalog_amendment *motion = renaming(D, NOW);

	(void)state;
	assert_true(show(A, with_votes(motion, "ab"), NULL, &f.secrets[A]));
	assert_false(show(C, motion, NULL, &f.secrets[B]));
	assert_false(show(D, motion, NULL, &f.secrets[D]));
	assert_false(show(C, with_votes(motion, "c"), NULL, NULL));
	assert_false(show(C, with_votes(motion, "cc"), NULL, NULL));
	assert_false(show(C, with_votes(motion, "cd"), NULL, NULL));
	with_votes(motion, "abc")->signatures[0].bytes[0] ^= 1;
	assert_false(show(C, motion, NULL, NULL));
	assert_true(show(B, with_votes(renaming(E, NOW), "ab"), NULL, &f.secrets[B]));
	assert_int_equal(adopt(), 0); /* the two signed ballots disagree */
}

static void test_a_ballot_needs_a_valid_and_understood_amendment(void **state)
{
	static const uint8_t empty_map[] = {0x80};

	(void)state;
	add_cut_off(CATALOG_CHANGE_READMIT, D);
	assert_false(show(C, with_votes(draft(NOW), "ab"), NULL, NULL));
	add_change(&(struct catalog_change){CATALOG_CHANGE_OTHER,
					    .as.other = {false, "future", {empty_map, 1}}});
	assert_false(show(C, with_votes(draft(NOW), "ab"), NULL, NULL));
}

static void test_the_vote_of_an_older_version_is_only_an_approval(void **state)
{
	struct catalog_amendment *motion = with_votes(propose(A, renaming(D, NOW)), "ab");

	(void)state;
	catalog_amendment_sign(&motion->hash, &f.secrets[B], &motion->signatures[1]);
	assert_true(show(A, motion, NULL, &f.secrets[A]));
	assert_int_equal(adopt(), 0);
	assert_int_equal(decide(A, C), 1);
}

static void test_a_new_council_must_sign_before_the_ballots(void **state)
{
	uint8_t approval[19 + 32] = "fedcat-approval-v1";
	struct catalog_amendment *motion;

	(void)state;
	add_council(A, D);
	motion = propose(A, draft(NOW));
	vote(B, motion);
	assert_int_equal(act(A), 0);
	assert_false(show(C, with_votes(motion, "ab"), NULL, NULL));
	memcpy(approval + 19, motion->hash.bytes, 32);
	OK(crypto_sign_verify_detached(motion->signatures[0].bytes, approval, sizeof approval,
				       f.keys[A].bytes));
	OK(crypto_sign_detached(with_votes(motion, "abd")->signatures[2].bytes, NULL, approval,
				sizeof approval, f.secrets[D].bytes));
	assert_false(show(C, motion, NULL, NULL));
	assert_true(show(C, with_votes(motion, "abd"), NULL, NULL));
	assert_int_equal(decide(B, C), 0); /* the new council needs A's signature too */
	assert_int_equal(decide(A, A), 1);
	assert_true(catalog_votes_has_seat(catalog_charter_council(f.charter), &f.keys[D]));
}

static void test_a_seat_keeps_a_ballot_that_is_ahead_of_its_charter(void **state)
{
	struct catalog_charter *restored;

	(void)state;
	vote(B, propose(A, renaming(D, NOW)));
	assert_int_equal(decide(A, B), 1);
	assert_true(show(C, with_votes(renaming(E, NOW), "ab"), NULL, NULL));
	OK(catalog_charter_as_of(f.charter, 0, &restored));
	f.seats[C].charter = restored;
	assert_int_equal(act(C), 0);
	catalog_charter_free(restored);
	assert_false(show(A, with_votes(renaming(A, NOW), "a"), NULL, NULL));
	assert_int_equal(act(A), 0); /* nor is it replaced by one for the same number */
}

static void test_a_disagreement_waits_for_the_timer(void **state)
{
	struct catalog_seat_timer timer = {0};

	(void)state;
	assert_true(show(A, with_votes(propose(A, renaming(D, NOW)), "ab"), NULL, NULL));
	assert_true(show(B, with_votes(propose(B, renaming(E, NOW)), "ab"), NULL, NULL));
	f.seats[A].timer = &timer;
	f.seats[A].random = 2499;
	assert_int_equal(act(A), 0);
	f.seats[A].now_ms = 499;
	assert_int_equal(act(A), 0);
	assert_int_equal(timer.due_ms, 500);
	f.seats[A].now_ms = 500;
	assert_int_equal(act(A), 1);
	assert_int_equal(timer.due_ms, 0);
	assert_int_equal(decide(A, B), 1);
}

static struct catalog_amendment *suspension(void)
{
	add_cut_off(CATALOG_CHANGE_SUSPEND, D);
	OK(catalog_latest_append(f.charter, &f.changes, &f.change_count));
	return draft(NOW);
}

static void test_a_renumbered_suspension_keeps_later_entries(void **state)
{
	const struct catalog_amendment *motion = propose(A, suspension());

	(void)state;
	vote(A, propose(B, renaming(E, NOW)));
	assert_int_equal(decide(A, B), 1);
	grow(D);
	vote(B, motion);
	assert_int_equal(decide(A, B), 1);
	assert_int_equal(catalog_charter_end(f.charter, D), 2);
	assert_true(catalog_motion_is_adopted(f.charter, motion->body));
	assert_int_equal(decide(A, B), 0);
}

static int mark_forked(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return catalog_log_mark(txn, D, CATALOG_LOG_FORKED);
}

static void test_a_faulty_log_keeps_the_proposed_cut_off(void **state)
{
	(void)state;
	vote(B, propose(A, suspension()));
	grow(D);
	OK(catalog_store_write(f.store, mark_forked, NULL));
	assert_int_equal(decide(A, B), 1);
	assert_int_equal(catalog_charter_end(f.charter, D), 0);
}

static void test_a_seat_raises_the_cut_off_of_the_first_ballot(void **state)
{
	(void)state;
	vote(B, propose(A, suspension()));
	assert_int_equal(act(B), 1);
	grow(D);
	assert_int_equal(decide(A, B), 1);
	assert_int_equal(catalog_charter_end(f.charter, D), 2);
}

static void test_a_seat_raises_the_cut_off_after_an_expired_first_round(void **state)
{
	(void)state;
	vote(B, propose(A, renaming(E, NOW)));
	assert_int_equal(act(A), 1);
	assert_true(show(B, with_votes(&f.motions[0], "ab"), NULL, NULL));
	f.seats[A].now_s = f.seats[B].now_s = f.seats[C].now_s = EXPIRY + 1;
	f.expiry_s += 1000;
	vote(A, propose(B, suspension()));
	assert_int_equal(act(B), 1); /* the two expired ballots let it leave round 1 alone */
	grow(D);
	assert_int_equal(decide(A, B), 1);
	assert_int_equal(catalog_charter_end(f.charter, D), 2);
}

static void test_a_seat_keeps_a_cut_off_that_it_cannot_raise(void **state)
{
	(void)state;
	vote(B, propose(A, suspension()));
	assert_int_equal(act(B), 1);
	grow(D);
	f.seats[A].timer = &(struct catalog_seat_timer){0};
	assert_int_equal(act(A), 1);
	OK(catalog_store_write(f.store, mark_forked, NULL));
	assert_int_equal(decide(B, C), 1);
	assert_int_equal(catalog_charter_end(f.charter, D), 2);
}

static struct catalog_amendment *cut_off(enum catalog_change_verb verb, uint32_t member,
					 int64_t time_s)
{
	add_cut_off(verb, member);
	return draft(time_s);
}

static void test_a_ballot_can_only_raise_a_permitted_cut_off(void **state)
{
	struct catalog_amendment *earlier = cut_off(CATALOG_CHANGE_SUSPEND, D, NOW), *motion,
				 *later;

	(void)state;
	grow(D);
	motion = with_votes(suspension(), "ab");
	grow(D);
	grow(E);
	grow(E);
	later = cut_off(CATALOG_CHANGE_SUSPEND, D, NOW);
	assert_true(show(C, motion, later, NULL));
	assert_false(show(C, motion, earlier, NULL));
	assert_false(show(C, with_votes(earlier, "ab"), later, NULL));
	assert_false(show(C, motion, cut_off(CATALOG_CHANGE_SUSPEND, E, NOW), NULL));
	assert_false(show(C, motion, cut_off(CATALOG_CHANGE_EXPEL, D, NOW), NULL));
	assert_false(show(C, motion, cut_off(CATALOG_CHANGE_SUSPEND, D, NOW + 1), NULL));
	add_cut_off(CATALOG_CHANGE_SUSPEND, D);
	assert_false(show(C, motion, renaming(E, NOW), NULL));
	add_cut_off(CATALOG_CHANGE_SUSPEND, D);
	/* The checkpoint's last signature must stay Base64, because a malformed line is ignored. */
	f.changes.bytes[f.changes.len - 10] =
		f.changes.bytes[f.changes.len - 10] == 'A' ? 'B' : 'A';
	assert_false(show(C, motion, draft(NOW), NULL));
}

static void test_a_rotation_or_an_incoming_key_fixes_the_cut_off(void **state)
{
	struct catalog_amendment *motion;

	(void)state;
	add_cut_off(CATALOG_CHANGE_ROTATE, E);
	assert_int_equal(suspension()->change_count, 2);
	add_council(A, B);
	assert_int_equal(suspension()->change_count, 3);
	add_council(A, E);
	add_cut_off(CATALOG_CHANGE_SUSPEND, D);
	add_change(&(struct catalog_change){.verb = CATALOG_CHANGE_LATEST});
	motion = with_votes(draft(NOW), "abe");
	assert_true(show(C, motion, NULL, NULL));
	add_council(A, E);
	assert_false(show(C, motion, suspension(), NULL));
}

static void test_a_damaged_ballot_is_never_valid_for_another_amendment(void **state)
{
	const struct catalog_amendment *motion = with_votes(renaming(D, NOW), "ab");
	struct catalog_buffer body = {0};
	struct catalog_ballot ballot;
	unsigned seed = 1, valid_count = 0;

	(void)state;
	print_message("seed %u\n", seed);
	encode(motion, NULL, &f.secrets[A], &body);
	for (size_t i = 0; i < body.len; i++) {
		uint8_t mask = (uint8_t)(1 + rand_r(&seed) % 255);

		assert_int_equal(
			catalog_ballot_decode((struct catalog_span){body.bytes, i}, &ballot),
			-EBADMSG);
		body.bytes[i] ^= mask;
		if (catalog_ballot_decode(catalog_buffer_span(&body), &ballot) == 0 &&
		    catalog_ballot_verify(f.charter, &ballot) == 0) {
			assert_true(catalog_hash_equal(&ballot.state.amendment, &motion->hash));
			valid_count++;
		}
		body.bytes[i] ^= mask;
	}
	assert_in_range(valid_count, 64, 66); /* the seat's signature, the round and firm */
	body.bytes[1] = 0;                    /* the round */
	assert_int_equal(catalog_ballot_decode(catalog_buffer_span(&body), &ballot), -EBADMSG);
	catalog_buffer_close(&body);
}

static void test_an_oversized_motion_does_not_block_others(void **state)
{
	struct catalog_amendment *large;

	(void)state;
	while (f.changes.len <= CATALOG_BALLOT_BODIES_BYTES_MAX)
		add_cut_off(CATALOG_CHANGE_SUSPEND, D);
	large = propose(A, draft(NOW - 1));
	vote(B, large);
	assert_false(show(C, with_votes(large, "ab"), NULL, NULL));
	vote(A, propose(B, renaming(E, NOW)));
	assert_int_equal(decide(A, B), 1);
	assert_string_equal(catalog_charter_member(f.charter, E)->title, "New");
}

static int count_state(void *counts, const struct catalog_motion *motion)
{
	((unsigned *)counts)[catalog_motion_state(f.charter, motion, NOW)]++;
	return 0;
}

static unsigned count_motions(enum catalog_motion_state state)
{
	unsigned counts[CATALOG_MOTION_OVERTAKEN + 1] = {0};
	struct catalog_txn *txn;

	OK(catalog_store_begin(f.store, &txn));
	OK(catalog_motion_walk(txn, f.charter, NOW, count_state, counts));
	catalog_store_end(txn);
	return counts[state];
}

static void test_the_motion_of_a_former_seat_is_overtaken(void **state)
{
	(void)state;
	propose(C, renaming(E, NOW));
	propose(D, renaming(D, NOW)); /* D never had a seat */
	add_council(A, B);
	vote(B, propose(A, draft(NOW)));
	assert_int_equal(decide(A, B), 1);
	assert_int_equal(count_motions(CATALOG_MOTION_OPEN), 0);
	assert_int_equal(count_motions(CATALOG_MOTION_OVERTAKEN), 1);
}

static void test_a_vote_without_a_seat_invalidates_a_ballot_with_enough_votes(void **state)
{
	struct catalog_amendment *motion = renaming(D, NOW);

	(void)state;
	assert_true(show(C, with_votes(motion, "abc"), NULL, NULL));
	assert_false(show(C, with_votes(motion, "abd"), NULL, NULL));
}

static void test_only_the_ballot_of_an_active_member_is_awaited(void **state)
{
	const struct catalog_member active = {.standing = CATALOG_STANDING_MEMBER};
	const struct catalog_member suspended = {.standing = CATALOG_STANDING_SUSPENDED};
	const struct catalog_poll poll = {3, {{.member = &active}, {.member = &suspended}}};

	(void)state;
	assert_true(catalog_poll_awaits(&poll, &poll.seats[0]));
	assert_false(catalog_poll_awaits(&poll, &poll.seats[1]));
	assert_false(catalog_poll_awaits(&poll, &poll.seats[2]));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("seat", TEST(test_votes_alone_adopt_nothing),
	  TEST(test_the_oldest_motion_is_first_and_votes_are_repeated_together),
	  TEST(test_expiry_ends_the_first_round), TEST(test_expiry_does_not_end_later_rounds),
	  TEST(test_a_replaced_motion_is_not_joined),
	  TEST(test_the_motion_of_a_former_seat_is_overtaken),
	  TEST(test_a_seat_does_not_help_to_adopt_its_lost_key),
	  TEST(test_a_seat_raises_the_cut_off_of_the_first_ballot),
	  TEST(test_a_seat_raises_the_cut_off_after_an_expired_first_round),
	  TEST(test_a_seat_keeps_a_cut_off_that_it_cannot_raise),
	  TEST(test_a_ballot_needs_valid_votes_and_its_seats_signature),
	  TEST(test_a_ballot_needs_a_valid_and_understood_amendment),
	  TEST(test_the_vote_of_an_older_version_is_only_an_approval),
	  TEST(test_a_new_council_must_sign_before_the_ballots),
	  TEST(test_a_seat_keeps_a_ballot_that_is_ahead_of_its_charter),
	  TEST(test_a_disagreement_waits_for_the_timer),
	  TEST(test_a_renumbered_suspension_keeps_later_entries),
	  TEST(test_a_faulty_log_keeps_the_proposed_cut_off),
	  TEST(test_a_ballot_can_only_raise_a_permitted_cut_off),
	  TEST(test_a_rotation_or_an_incoming_key_fixes_the_cut_off),
	  TEST(test_a_damaged_ballot_is_never_valid_for_another_amendment),
	  TEST(test_an_oversized_motion_does_not_block_others),
	  TEST(test_a_vote_without_a_seat_invalidates_a_ballot_with_enough_votes),
	  TEST(test_only_the_ballot_of_an_active_member_is_awaited))
