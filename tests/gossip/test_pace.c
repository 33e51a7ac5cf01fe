#include "tests/test.h"

#include <string.h>

#include "gossip/pace.h"
#include "gossip/score.h"
#include "tests/gossip/world.h"

#define TURN_MS ((uint64_t)GOSSIP_PACE_S * 1000)

static uint64_t heads_at(struct world *world, size_t node)
{
	struct gossip_totals totals;

	gossip_node_totals(world_node(world, node), &totals);
	return totals.heads_in;
}

/* How long a member's next checkpoint would wait at node 0. */
static uint64_t wait_ms(struct world *world, uint32_t member)
{
	static struct gossip_pace_waits waits; /* large */

	gossip_pace_list_waits(world_node(world, 0), world_now_ms(world), &waits);
	for (size_t i = 0; i < waits.count; i++)
		if (waits.items[i].member == member)
			return waits.items[i].ms;
	return 0;
}

static struct world *begin(uint64_t seed, size_t node_count)
{
	struct world_options options = {.seed = seed, .node_count = node_count};
	struct world *world = world_new(&options);

	world_pass(world, 1000); /* they are linked */
	return world;
}

static void test_what_comes_faster_is_gathered(void **state)
{
	struct world *world = begin(601, 2);
	const unsigned seconds = 180;
	struct gossip_score_entry out[4];
	uint64_t newest = 0;
	unsigned told = 0; /* checkpoints; a comparison of vectors may tell one again */

	(void)state;
	for (unsigned i = 0; i < seconds; i++) {
		world_publish(world, 0, i, 1);
		world_pass(world, 1000);
		/* All is signed and here at once, and a few turns go at once. */
		assert_int_equal(world_status(world, 0, 0).live, i + 1);
		if (i < GOSSIP_PACE_TURNS)
			assert_int_equal(world_status(world, 1, 0).live, i + 1);
		assert_in_range(world_status(world, 1, 0).live + GOSSIP_PACE_S, i + 1, seconds * 2);
		told += world_status(world, 1, 0).target_size != newest;
		newest = world_status(world, 1, 0).target_size;
	}
	assert_in_range(told, GOSSIP_PACE_TURNS + seconds / GOSSIP_PACE_S - 1,
			GOSSIP_PACE_TURNS + seconds / GOSSIP_PACE_S);
	assert_in_range(wait_ms(world, 0), 1, TURN_MS);
	/* The newest comes in its turn, and no other. */
	world_pass(world, TURN_MS);
	assert_int_equal(world_status(world, 1, 0).live, seconds);
	assert_int_equal(gossip_score_look(world_node(world, 1), world_now_ms(world), out, 4), 0);
	/* Who rests may hurry again. */
	world_pass(world, GOSSIP_PACE_TURNS * TURN_MS);
	for (unsigned i = 0; i < GOSSIP_PACE_TURNS; i++) {
		assert_int_equal(wait_ms(world, 0), 0);
		world_publish(world, 0, 1000 + i, 1);
		world_pass(world, 1000);
	}
	assert_int_equal(world_status(world, 1, 0).live, seconds + GOSSIP_PACE_TURNS);
	world_free(world);
}

static void test_what_ends_a_large_publishing_is_told_at_once(void **state)
{
	struct world *world = begin(602, 2);
	const unsigned batches = 60;

	(void)state;
	for (unsigned i = 0; i < batches; i++) {
		world_publish(world, 0, 10 * i, 10);
		if (i + 1 < batches)
			gossip_node_publishing(world_node(world, 0), world_now_ms(world));
		world_pass(world, 100);
	}
	world_pass(world, 1000);
	assert_int_equal(world_status(world, 1, 0).live, 10 * batches);
	/* The last is its turn, too; and our member has attested to one of them. */
	assert_in_range(heads_at(world, 1), 2, GOSSIP_PACE_RUN_TURNS + 2);
	world_free(world);
}

/* Node 0 hears of a new checkpoint of member 1 each second, whose own node is away. */
static void test_others_are_paced_where_they_are_passed_on(void **state)
{
	struct world *world = begin(603, 3);
	const unsigned seconds = 2 * GOSSIP_PACE_TURNS + 110;
	uint64_t size;

	(void)state;
	world_kill(world, 1);
	for (unsigned i = 0; i < seconds; i++) {
		world_publish_as(world, 0, 1, i, 1);
		gossip_node_moved(world_node(world, 0));
		world_pass(world, 1000);
	}
	size = world_status(world, 0, 1).target_size;
	assert_in_range(wait_ms(world, 1), 1, TURN_MS);
	assert_int_equal(wait_ms(world, 0), 0);
	assert_in_range(world_status(world, 2, 1).target_size, 1, size - 1);
	assert_in_range(heads_at(world, 2), 2 * GOSSIP_PACE_TURNS,
			2 * GOSSIP_PACE_TURNS + seconds / GOSSIP_PACE_S);
	/* The member itself, which has lost its store, hears all at once: it must not sign. */
	world_start(world, 1);
	world_pass(world, 2000);
	assert_int_equal(world_status(world, 1, 1).target_size, size);
	world_pass(world, TURN_MS);
	assert_int_equal(world_status(world, 2, 1).live, seconds);
	assert_int_equal(world_counts(world)->notices, 0);
	world_free(world);
}

static void test_what_was_gathered_while_apart_comes_at_once(void **state)
{
	struct world *world = begin(604, 6);

	(void)state;
	for (size_t a = 0; a < 3; a++)
		for (size_t b = 3; b < 6; b++)
			world_part(world, a, b, true);
	world_pass(world, 2 * TURN_MS); /* dead links are seen to be */
	for (unsigned minute = 0; minute < 30; minute++) {
		for (size_t node = 0; node < 6; node++)
			world_publish(world, node, minute, 1);
		world_pass(world, TURN_MS);
	}
	for (size_t a = 0; a < 3; a++)
		for (size_t b = 3; b < 6; b++)
			world_part(world, a, b, false);
	world_pass(world, 10 * TURN_MS); /* until they have dialled each other */
	for (size_t node = 0; node < 6; node++)
		for (uint32_t log = 0; log < 6; log++)
			assert_int_equal(world_status(world, node, log).live, 30);
	assert_null(strstr(world_counts(world)->reasons, "too many"));
	assert_null(strstr(world_counts(world)->reasons, "repeated"));
	world_free(world);
}

/* What others know already is not gathered: who has just started says at once that it is up to
 * date.
 */
static void test_who_starts_again_gathers_nothing(void **state)
{
	struct world *world = begin(605, 2);

	(void)state;
	world_publish(world, 0, 0, 1);
	world_pass(world, 10000);
	world_kill(world, 0);
	world_start(world, 0);
	world_pass(world, 10000);
	for (unsigned i = 0; i < 3; i++) {
		struct catalog_hash vector;
		size_t equal;

		world_publish(world, 1, i, 1);
		world_pass(world, 1000);
		gossip_node_vector(world_node(world, 1), &vector, &equal);
		assert_int_equal(equal, 1);
	}
	world_free(world);
}

TEST_MAIN("gossip/pace", cmocka_unit_test(test_what_comes_faster_is_gathered),
	  cmocka_unit_test(test_what_ends_a_large_publishing_is_told_at_once),
	  cmocka_unit_test(test_others_are_paced_where_they_are_passed_on),
	  cmocka_unit_test(test_what_was_gathered_while_apart_comes_at_once),
	  cmocka_unit_test(test_who_starts_again_gathers_nothing))
