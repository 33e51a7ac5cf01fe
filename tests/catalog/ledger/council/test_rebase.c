/* What becomes of a motion when another amendment takes its number. */
#include "tests/test.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/charter/founding.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/ledger/council/rebase.h"
#include "tests/scratch.h"

#define MEMBERS 4 /* the first two are the council, and one of them decides */
#define NOW     1795511520

struct fixture {
	struct catalog_secret secrets[MEMBERS];
	struct catalog_charter *charter;
	struct catalog_change change;
	int64_t time_s; /* of the amendment that was made last */
};

static struct catalog_key key_of(uint8_t seed, struct catalog_secret *ret_secret)
{
	uint8_t bytes[32] = {seed, 7};
	struct catalog_secret secret;
	struct catalog_key key;

	(void)crypto_sign_seed_keypair(key.bytes, secret.bytes, bytes);
	if (ret_secret != NULL)
		*ret_secret = secret;
	return key;
}

static struct catalog_member member_of(uint32_t index, uint8_t seed)
{
	struct catalog_member member = {.index = index, .country = "KE", .sector = "health"};

	(void)snprintf(member.name, sizeof member.name, "m%u", seed);
	(void)snprintf(member.title, sizeof member.title, "Institute %u", seed);
	member.key = key_of(seed, NULL);
	return member;
}

static int set_up(void **state)
{
	struct fixture *f = calloc(1, sizeof *f);
	struct catalog_member *members = calloc(MEMBERS, sizeof *members);
	struct catalog_key council[2];
	struct catalog_founding founding = {.name = "Test",
					    .members = members,
					    .member_count = MEMBERS,
					    .council = council,
					    .council_count = 2,
					    .threshold = 1};
	struct catalog_buffer amendment = {0};

	assert_non_null(f);
	assert_non_null(members);
	for (uint8_t i = 0; i < MEMBERS; i++) {
		members[i] = member_of(i, i);
		(void)key_of(i, &f->secrets[i]);
	}
	council[0] = members[0].key;
	council[1] = members[1].key;
	assert_int_equal(catalog_founding_sign(&founding, f->secrets, 1, &amendment, NULL), 0);
	assert_int_equal(catalog_charter_new(catalog_buffer_span(&amendment), &f->charter), 0);
	catalog_buffer_close(&amendment);
	free(members);
	f->time_s = NOW;
	*state = f;
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;

	catalog_charter_free(f->charter);
	free(f);
	return 0;
}

/* What an amendment does, in a word: p (profile), e (edition), aN (admit), rN (rotate), sN
 * (suspend), xN (expel), cN (a council of members 0 and N), kN (the council as it is, with member
 * N's rotated key in the place of its old one), dN (delist), lN (relist), nN (rename);
 * several one after the other.  RN and KN are like rN and kN, with the other seat's rotated key.
 * AN admits a member with the last index. */
static void change_by(struct fixture *f, const char *word)
{
	uint8_t n = word[0] == 'p' || word[0] == 'e' ? 0 : (uint8_t)(word[1] - '0');
	uint8_t rotated = (uint8_t)(word[0] == 'R' || word[0] == 'K' ? 101 - n : 100 + n);
	struct catalog_change *change = &f->change;

	memset(change, 0, sizeof *change);
	change->as.move.member = n;
	catalog_hash_of(NULL, 0, &change->as.move.line.root);
	switch (word[0]) {
	case 'p':
		memset(change, 0, sizeof *change);
		(void)snprintf(change->as.profile.name, sizeof change->as.profile.name, "Other");
		break;
	case 'e':
		change->verb = CATALOG_CHANGE_EDITION;
		change->as.edition = 5;
		break;
	case 'a':
		change->verb = CATALOG_CHANGE_ADMIT;
		change->as.admit = member_of((uint32_t)catalog_charter_member_count(f->charter),
					     (uint8_t)(n + 10));
		break;
	case 'A':
		change->verb = CATALOG_CHANGE_ADMIT;
		change->as.admit = member_of(UINT32_MAX - 1, (uint8_t)(n + 10));
		break;
	case 'r':
	case 'R':
		change->verb = CATALOG_CHANGE_ROTATE;
		change->as.move.key = key_of(rotated, NULL);
		break;
	case 'd':
	case 'l':
		memset(change, 0, sizeof *change);
		change->verb = word[0] == 'd' ? CATALOG_CHANGE_DELIST : CATALOG_CHANGE_RELIST;
		change->as.delist.member = n;
		if (word[0] == 'd')
			memcpy(change->as.delist.reason, "legal", sizeof "legal");
		break;
	case 'n':
		memset(change, 0, sizeof *change);
		change->verb = CATALOG_CHANGE_RENAME;
		change->as.rename.member = n;
		change->as.rename.title[0] = 'T';
		break;
	case 's': change->verb = CATALOG_CHANGE_SUSPEND; break;
	case 'x': change->verb = CATALOG_CHANGE_EXPEL; break;
	case 'c':
		change->verb = CATALOG_CHANGE_COUNCIL;
		change->as.council = (struct catalog_council){.count = 2, .threshold = 1};
		change->as.council.keys[0] = key_of(0, NULL);
		change->as.council.keys[1] = key_of(n, NULL);
		break;
	case 'k':
	case 'K':
		change->verb = CATALOG_CHANGE_COUNCIL;
		change->as.council = *catalog_charter_council(f->charter);
		change->as.council.keys[n] = key_of(rotated, NULL);
		break;
	default: fail_msg("no change %s", word);
	}
}

/* The body of the amendment that comes next and does this. */
static struct catalog_buffer body_of(struct fixture *f, const char *words)
{
	struct catalog_buffer changes = {0}, body = {0};
	size_t count = 0;

	for (; *words != '\0'; words += *words == 'p' || *words == 'e' ? 1 : 2, count++) {
		change_by(f, words);
		assert_null(catalog_change_wrong(&f->change));
		assert_int_equal(catalog_change_encode(&f->change, &changes), 0);
	}
	assert_int_equal(catalog_amendment_write(catalog_charter_number(f->charter) + 1,
						 catalog_charter_head(f->charter), ++f->time_s,
						 catalog_buffer_span(&changes), count, &body),
			 0);
	catalog_buffer_close(&changes);
	return body;
}

static void adopt(struct fixture *f, const struct catalog_buffer *body)
{
	struct catalog_buffer amendment = {0};
	struct catalog_charter *amended;
	struct catalog_signature signature;
	struct catalog_hash hash;
	char why[CATALOG_CHANGE_WHY_BYTES] = "";

	catalog_hash_of(body->bytes, body->len, &hash);
	catalog_amendment_sign(&hash, &f->secrets[0], &signature);
	assert_int_equal(
		catalog_amendment_encode(catalog_buffer_span(body), &signature, 1, &amendment), 0);
	if (catalog_charter_amend(f->charter, catalog_buffer_span(&amendment), &amended, why) != 0)
		fail_msg("%s", why);
	catalog_charter_replace(f->charter, amended);
	catalog_buffer_close(&amendment);
}

/* Carry a motion on behind an amendment. */
static int carry(struct fixture *f, const char *motion, const char *amendment,
		 struct catalog_buffer *ret_body)
{
	struct catalog_buffer ours = body_of(f, motion), theirs = body_of(f, amendment);
	int r;

	adopt(f, &theirs);
	r = catalog_rebase_on(f->charter, catalog_buffer_span(&ours), ret_body);
	catalog_buffer_close(&ours);
	catalog_buffer_close(&theirs);
	return r;
}

static void test_a_motion_goes_on_unless_it_contradicts_what_is_in_force(void **state)
{
	static const struct {
		const char *motion, *amendment;
		int expected;
	} cases[] = {
		{"x3", "r2", 0},       {"x3", "r1c9", 0},
		{"x3", "p", 0},        {"x3", "a1", 0},
		{"x3", "e", -ESTALE},  {"p", "r2", 0},
		{"r2", "r3", 0},       {"r2", "c3", 0},
		{"c3", "r2", 0},       {"a1", "a2", 0},
		{"a1a2", "a3", 0},     {"x3", "r3", -ESTALE},
		{"s3", "x3", -ESTALE}, {"p", "p", -ESTALE},
		{"c2", "c3", -ESTALE}, {"c3", "r3", -ESTALE},
		{"r3", "c3", -ESTALE}, {"a1", "a1x3", -ESTALE},
		{"e", "e", -ESTALE},   {"r0k0", "r1k1", 0},
		{"r0k0", "p", 0},      {"r0k0", "r3", 0},
		{"r3", "r1k1", 0},     {"r0k0", "c3", -ESTALE},
		{"c3", "r1k1", 0},     {"r1k1", "r1k1x3", -ESTALE},
		{"d3", "x3", 0},       {"x3", "d3", 0},
		{"d3", "d2", 0},       {"d3", "l3", -ESTALE},
		{"n3", "d3", 0},       {"n3", "n3", -ESTALE},
		{"d3", "e", -ESTALE},  {"p", "n3", 0},
	};

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_buffer body = {0};
		struct catalog_amendment *amendment = malloc(sizeof *amendment);
		struct catalog_charter_tally tally;
		char why[CATALOG_CHANGE_WHY_BYTES] = "";
		void *fresh = NULL;
		struct fixture *f;
		int r;

		(void)state;
		assert_non_null(amendment);
		assert_int_equal(set_up(&fresh), 0);
		f = fresh;
		r = carry(f, cases[i].motion, cases[i].amendment, &body);
		if (r != cases[i].expected)
			fail_msg("%s behind %s: %d", cases[i].motion, cases[i].amendment, r);
		if (r == 0) { /* it can be decided next */
			assert_int_equal(catalog_amendment_decode_body(catalog_buffer_span(&body),
								       amendment),
					 0);
			assert_int_equal(amendment->number, 2);
			if (catalog_charter_judge(f->charter, amendment, &tally, why) != 0)
				fail_msg("%s behind %s: %s", cases[i].motion, cases[i].amendment,
					 why);
		}
		catalog_buffer_close(&body);
		free(amendment);
		(void)tear_down(&fresh);
	}
}

static void test_a_motion_that_is_in_force_is_found_under_its_later_number(void **state)
{
	struct fixture *f = *state;
	struct catalog_buffer motion = body_of(f, "a1"), next = {0}, found = {0};

	assert_int_equal(carry(f, "x3", "a2", &found), 0);
	found.len = 0;
	assert_int_equal(catalog_rebase_on(f->charter, catalog_buffer_span(&motion), &next), 0);
	adopt(f, &next);
	assert_int_equal(carry(f, "p", "r2", &found), 0); /* others may follow */
	found.len = 0;
	assert_int_equal(catalog_rebase_on(f->charter, catalog_buffer_span(&motion), &found), 0);
	assert_int_equal(found.len, next.len);
	assert_memory_equal(found.bytes, next.bytes, next.len);
	assert_int_equal(catalog_charter_member_named(f->charter, "m11")->index, MEMBERS + 1);
	catalog_buffer_close(&motion);
	catalog_buffer_close(&next);
	catalog_buffer_close(&found);
}

static void test_a_motion_that_followed_another_amendment_is_overtaken(void **state)
{
	struct fixture *f = *state;
	struct catalog_buffer other = body_of(f, "p"), motion, found = {0};
	void *elsewhere = NULL;

	assert_int_equal(set_up(&elsewhere), 0);
	adopt(elsewhere, &other);
	motion = body_of(elsewhere, "x3");
	assert_int_equal(carry(f, "s2", "r2", &found), -ESTALE);
	assert_int_equal(carry(f, "s2", "r3", &found), 0);
	found.len = 0;
	assert_int_equal(catalog_rebase_on(f->charter, catalog_buffer_span(&motion), &found),
			 -ESTALE);
	catalog_buffer_close(&other);
	catalog_buffer_close(&motion);
	catalog_buffer_close(&found);
	(void)tear_down(&elsewhere);
}

/* Any member can propose this afterwards, and every node renumbers its motion. */
static void test_a_motion_may_give_a_seat_the_key_that_another_has_taken(void **state)
{
	struct fixture *f = *state;
	struct catalog_buffer body = body_of(f, "R0K0"), next = {0}, found = {0};
	struct catalog_motion motion = {.number = 3, .first_number = 1};
	enum catalog_motion_vote vote = CATALOG_MOTION_VOTED;
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_txn *txn;
	int64_t time_s;

	assert_int_equal(carry(f, "R0K0", "r1k1", &found), -EBADMSG);
	assert_int_equal(found.len, 0);
	/* After another rotation it can be renumbered, although it was invalid as number 2. */
	next = body_of(f, "R1K1");
	adopt(f, &next);
	assert_int_equal(catalog_rebase_on(f->charter, catalog_buffer_span(&body), &found), 0);
	motion.body = catalog_buffer_span(&found);
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_motion_find_vote(txn, f->charter, &motion, 1, &vote, &time_s), 0);
	assert_int_equal(vote, CATALOG_MOTION_NOT_VOTED);
	catalog_store_end(txn);
	scratch_end(dir, store);
	catalog_buffer_close(&body);
	catalog_buffer_close(&next);
	catalog_buffer_close(&found);
}

static void test_an_admission_is_not_renumbered_beyond_the_last_index(void **state)
{
	struct fixture *f = *state;
	struct catalog_buffer found = {0};

	assert_int_equal(carry(f, "a1", "A2", &found), -EBADMSG);
	assert_int_equal(found.len, 0);
}

/* The council of member 1 and member 3, while member 1 rotates its key. */
static int carry_new_council(struct fixture *f, const char *rotation,
			     struct catalog_buffer *ret_body)
{
	struct catalog_buffer changes = {0}, motion = {0}, other = body_of(f, rotation);
	int r;

	change_by(f, "c3");
	f->change.as.council.keys[0] = key_of(1, NULL);
	assert_int_equal(catalog_change_encode(&f->change, &changes), 0);
	assert_int_equal(catalog_amendment_write(catalog_charter_number(f->charter) + 1,
						 catalog_charter_head(f->charter), NOW,
						 catalog_buffer_span(&changes), 1, &motion),
			 0);
	adopt(f, &other);
	r = catalog_rebase_on(f->charter, catalog_buffer_span(&motion), ret_body);
	catalog_buffer_close(&changes);
	catalog_buffer_close(&motion);
	catalog_buffer_close(&other);
	return r;
}

static void test_a_new_council_follows_the_rotation_of_a_seat(void **state)
{
	struct fixture *f = *state;
	struct catalog_key rotated = key_of(101, NULL);
	struct catalog_buffer found = {0};
	struct catalog_amendment amendment;

	assert_int_equal(carry_new_council(f, "r1k1", &found), 0);
	assert_int_equal(catalog_amendment_decode_body(catalog_buffer_span(&found), &amendment), 0);
	assert_int_equal(catalog_amendment_next(&amendment.changes, &f->change, NULL), 0);
	assert_memory_equal(&f->change.as.council.keys[0], &rotated, sizeof rotated);
	catalog_buffer_close(&found);
}

static void test_a_new_council_does_not_follow_an_incoming_member(void **state)
{
	assert_int_equal(carry_new_council(*state, "r1k1r3", &(struct catalog_buffer){0}), -ESTALE);
}

#define CARRY_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/carry", CARRY_TEST(test_a_motion_goes_on_unless_it_contradicts_what_is_in_force),
	  CARRY_TEST(test_a_motion_that_is_in_force_is_found_under_its_later_number),
	  CARRY_TEST(test_a_motion_may_give_a_seat_the_key_that_another_has_taken),
	  CARRY_TEST(test_a_new_council_follows_the_rotation_of_a_seat),
	  CARRY_TEST(test_a_new_council_does_not_follow_an_incoming_member),
	  CARRY_TEST(test_an_admission_is_not_renumbered_beyond_the_last_index),
	  CARRY_TEST(test_a_motion_that_followed_another_amendment_is_overtaken))
