/* Each ballot rule alone, and councils that apply them under random delays.  ROUNDS_SEED selects
 * the first seed. */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/council/rounds.h"

#define SEATS_MAX 5
#define STEPS     60
#define RUNS      20000

/* "2a" is round 2 for amendment a; a following "f" means firm, "s" signed, "x" lapsed, "!" fatal,
 * and each "+" a larger reach.  "0-" is none. */
static struct catalog_rounds_ballot parse(const char **text)
{
	struct catalog_rounds_ballot ballot = {0};
	char *end;

	ballot.round = (uint32_t)strtoul(*text, &end, 10);
	ballot.amendment.bytes[0] = (uint8_t)*end;
	ballot.content = (struct catalog_span){(const uint8_t *)end, 1};
	for (end++; *end != ' ' && *end != '\0'; end++) {
		ballot.is_firm |= *end == 'f';
		ballot.is_signed |= *end == 's';
		ballot.is_lapsed |= *end == 'x';
		ballot.is_fatal |= *end == '!';
		ballot.reach += *end == '+';
	}
	*text = end;
	return ballot;
}

static const char *first_choice = "1m";

/* Apply one rule to the first of the ballots, whose seat would make first_choice in round 1. */
static const char *after(unsigned threshold, uint32_t waited_round, const char *ballots)
{
	static char text[32];
	const char *motion = first_choice;
	struct catalog_rounds_ballot others[SEATS_MAX], own = parse(&ballots);
	struct catalog_rounds_ballot approved = parse(&motion);
	struct catalog_rounds rounds = {others, 0, threshold, &approved, waited_round};
	enum catalog_rounds_result result;

	while (*ballots != '\0')
		others[rounds.other_count++] = parse(&ballots);
	result = catalog_rounds_apply(&rounds, &own);
	if (result != CATALOG_ROUNDS_CHANGED)
		return result == CATALOG_ROUNDS_WAIT ? "wait" : "unchanged";
	assert_int_equal(own.content.bytes[0], own.amendment.bytes[0]);
	(void)snprintf(text, sizeof text, "%u%c%s%s", own.round, own.amendment.bytes[0],
		       own.is_firm ? "f" : "", own.is_signed ? "s" : "");
	return text;
}

static void test_a_seat_copies_the_latest_round_without_its_signature(void **state)
{
	(void)state;
	assert_string_equal(after(2, 0, "0- 2b"), "2b");
	assert_string_equal(after(2, 0, "0- 2bx"), "2b");
	assert_string_equal(after(2, 0, "1a 1a 4bfs 3c"), "4bf");
	assert_string_equal(after(2, 0, "2af 3b"), "3b");
}

static void test_the_first_ballot_is_neither_firm_nor_signed(void **state)
{
	(void)state;
	assert_string_equal(after(2, 0, "0-"), "1m");
	assert_string_equal(after(2, 0, "0- 1bf"), "1m");
	assert_string_equal(after(2, 9, "1a"), "unchanged");
}

static void test_a_lapsed_motion_does_not_leave_the_first_round(void **state)
{
	(void)state;
	assert_string_equal(after(2, 9, "1ax 1ax"), "2m");
	assert_string_equal(after(2, 9, "1ax 1bf"), "2m");
	assert_string_equal(after(2, 9, "2ax 2ax"), "3af");
	assert_string_equal(after(2, 9, "1axs 1ax"), "2afs");
}

static void test_a_disagreement_prefers_an_open_motion_and_then_a_larger_cut_off(void **state)
{
	(void)state;
	assert_string_equal(after(2, 9, "2a 2b+"), "3b");
	assert_string_equal(after(2, 9, "2ax+ 2b"), "3b");
	assert_string_equal(after(2, 9, "2afx 2b+"), "3a");
}

static void test_a_seat_joins_round_2_with_its_own_larger_cut_off(void **state)
{
	(void)state;
	first_choice = "1m+";
	assert_string_equal(after(2, 0, "0- 2b"), "2m");
	assert_string_equal(after(2, 0, "1ax 2b"), "2m");
	assert_string_equal(after(2, 0, "1ax 2b+"), "2b");
	assert_string_equal(after(2, 0, "1ax 2bf"), "2bf");
	assert_string_equal(after(2, 0, "1ax 3b"), "3b");
	first_choice = "1m";
}

static void test_a_seat_does_not_sign_for_a_lost_key(void **state)
{
	(void)state;
	assert_string_equal(after(2, 9, "2af! 2afs!"), "unchanged");
}

static void test_a_seat_signs_only_with_enough_firm_ballots_of_its_round(void **state)
{
	(void)state;
	assert_string_equal(after(2, 0, "2af 2af"), "2afs");
	assert_string_equal(after(2, 0, "2afs 2af"), "unchanged");
	assert_string_equal(after(2, 0, "1a 1a"), "2af");
	assert_string_equal(after(2, 0, "2af 2a"), "3af");
	assert_string_equal(after(2, 0, "2a 2af 2af"), "3af");
	assert_string_equal(after(2, 0, "2af 2bf"), "wait");
	assert_string_equal(after(2, 9, "3af 2af"), "unchanged");
	assert_string_equal(after(3, 9, "2af 2af"), "unchanged");
}

static void test_a_seat_follows_an_agreement_of_others(void **state)
{
	(void)state;
	assert_string_equal(after(2, 0, "1a 1b 1b"), "2bf");
}

static void test_a_disagreement_prefers_a_firm_ballot_after_a_wait(void **state)
{
	(void)state;
	assert_string_equal(after(2, 1, "2b 2a"), "wait");
	assert_string_equal(after(2, 2, "2b 2a 2c"), "3a");
	assert_string_equal(after(2, 2, "2a 2cf"), "3c");
	assert_string_equal(after(3, 2, "2b 2a"), "unchanged");
}

static void test_a_seat_signs_once(void **state)
{
	(void)state;
	assert_string_equal(after(2, 9, "2bfs 5af 5af"), "unchanged");
	assert_string_equal(after(2, 9, "2bfs 2a 2a"), "unchanged");
	assert_string_equal(after(2, 9, "2bfs 5a 4b"), "4bs");
}

static void test_the_last_round_has_no_successor(void **state)
{
	(void)state;
	assert_string_equal(after(2, UINT32_MAX, "4294967295a 4294967295a"), "unchanged");
	assert_string_equal(after(2, UINT32_MAX, "4294967295a 4294967295b"), "unchanged");
	assert_string_equal(after(2, 0, "4294967295af 4294967295af"), "4294967295afs");
}

struct council {
	unsigned seed, count, threshold;
	struct catalog_rounds_ballot logs[SEATS_MAX][2 * STEPS];
	unsigned newest[SEATS_MAX];
	uint8_t decided; /* the amendment that a seat has signed, or 0 */
};

static unsigned below(struct council *council, unsigned limit)
{
	return (unsigned)rand_r(&council->seed) % limit;
}

/* Let a seat read the first `connected` logs, each of which may lack up to `delay` ballots. */
static void act(struct council *council, unsigned seat, unsigned connected, unsigned delay)
{
	struct catalog_rounds_ballot others[SEATS_MAX];
	struct catalog_rounds_ballot own = council->logs[seat][council->newest[seat]];
	struct catalog_rounds_ballot approved = {.amendment = {{(uint8_t)(1 + below(council, 3))}}};
	struct catalog_rounds rounds = {others, 0, council->threshold, &approved, UINT32_MAX};

	for (unsigned i = 0; i < connected; i++) {
		unsigned missing = below(council, delay + 1);

		if (i != seat && council->newest[i] > missing)
			others[rounds.other_count++] =
				council->logs[i][council->newest[i] - missing];
	}
	if (catalog_rounds_apply(&rounds, &own) == CATALOG_ROUNDS_CHANGED)
		council->logs[seat][++council->newest[seat]] = own;
	if (own.is_signed && council->decided == 0)
		council->decided = own.amendment.bytes[0];
	if (own.is_signed)
		assert_int_equal(own.amendment.bytes[0], council->decided);
}

static void test_any_majority_signs_one_amendment_after_any_delays(void **state)
{
	const char *text = getenv("ROUNDS_SEED");
	unsigned first = text != NULL ? (unsigned)strtoul(text, NULL, 10) : 1;

	(void)state;
	print_message("ROUNDS_SEED=%u\n", first);
	for (unsigned seed = first; seed < first + RUNS; seed++) {
		struct council council = {.seed = seed, .count = 3 + seed % 3};
		unsigned majority = council.count / 2 + 1;

		council.threshold = majority;
		for (unsigned step = below(&council, STEPS); step > 0; step--)
			act(&council, below(&council, council.count), council.count, 2);
		for (unsigned step = 0; step < 10 * majority; step++)
			act(&council, step % majority, majority, 0);
		for (unsigned seat = 0; seat < majority; seat++)
			assert_true(council.logs[seat][council.newest[seat]].is_signed);
	}
}

TEST_MAIN("rounds", cmocka_unit_test(test_a_seat_copies_the_latest_round_without_its_signature),
	  cmocka_unit_test(test_the_first_ballot_is_neither_firm_nor_signed),
	  cmocka_unit_test(test_a_seat_signs_only_with_enough_firm_ballots_of_its_round),
	  cmocka_unit_test(test_a_seat_follows_an_agreement_of_others),
	  cmocka_unit_test(test_a_disagreement_prefers_a_firm_ballot_after_a_wait),
	  cmocka_unit_test(test_a_lapsed_motion_does_not_leave_the_first_round),
	  cmocka_unit_test(test_a_disagreement_prefers_an_open_motion_and_then_a_larger_cut_off),
	  cmocka_unit_test(test_a_seat_joins_round_2_with_its_own_larger_cut_off),
	  cmocka_unit_test(test_a_seat_does_not_sign_for_a_lost_key),
	  cmocka_unit_test(test_a_seat_signs_once),
	  cmocka_unit_test(test_the_last_round_has_no_successor),
	  cmocka_unit_test(test_any_majority_signs_one_amendment_after_any_delays))
