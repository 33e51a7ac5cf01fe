/* Members cosign what another has signed. */
#include "tests/test.h"

#include "catalog/ledger/log/attest.h"
#include "catalog/ledger/proof/cosignature.h"
#include "gossip/message.h"
#include "tests/gossip/speak.h"
#include "tests/gossip/world.h"

#define STEPS 2000000ul

static struct world_stranger *greet_as(struct world *world, uint32_t named_by, uint32_t member)
{
	return speak_hello(world, 0, named_by, member, 12345 + named_by);
}

static size_t witnesses_of(struct world *world, size_t node, uint32_t log)
{
	struct catalog_attest_witness witnesses[CATALOG_ATTEST_WITNESSES_MAX];
	struct catalog_buffer note = {0};
	int count;

	world_note(world, node, log, &note);
	count = catalog_attest_witnesses(world_charter(world), log, catalog_buffer_span(&note),
					 witnesses, CATALOG_ATTEST_WITNESSES_MAX);
	catalog_buffer_close(&note);
	assert_true(count >= 0);
	return (size_t)count;
}

static void test_witnesses_cosign_and_the_note_spreads(void **state)
{
	uint64_t seed = seed_of(31);

	(void)state;
	for (uint64_t i = 0; i < 4; i++) {
		struct world_options options = {.seed = seed + i, .node_count = 5};
		struct world *world = world_new(&options);

		assert_true(world_settle(world, STEPS));
		world_pass(world, 5000); /* until all have links */
		world_publish(world, 0, 0, 300);
		world_witness(world, 0, 3, 30000);
		world_pass(world, 1000);
		assert_true(world_settle(world, STEPS));
		assert_int_equal(world_counts(world)->witnessed, 1);
		assert_int_equal(world_counts(world)->witnesses, 3);
		world_pass(world, 1000);
		assert_true(world_settle(world, STEPS));
		for (size_t node = 0; node < 5; node++)
			assert_int_equal(witnesses_of(world, node, 0), 3);
		/* Again: they sign the same, and nothing is worse for it. */
		world_witness(world, 0, 4, 30000);
		world_pass(world, 10000);
		assert_int_equal(world_counts(world)->witnessed, 2);
		assert_int_equal(world_counts(world)->witnesses, 4);
		assert_int_equal(witnesses_of(world, 4, 0), 4);
		assert_int_equal(world_counts(world)->notices, 0);
		world_free(world);
	}
}

static void test_too_few_witnesses_are_told_in_time(void **state)
{
	struct world_options options = {.seed = seed_of(32), .node_count = 3};
	struct world *world = world_new(&options);

	(void)state;
	world_kill(world, 2);
	world_pass(world, 5000);
	world_publish(world, 0, 0, 3);
	world_witness(world, 0, 2, 15000);
	world_pass(world, 14000);
	assert_int_equal(world_counts(world)->witnessed, 0);
	world_pass(world, 2000);
	assert_int_equal(world_counts(world)->witnessed, 1);
	assert_int_equal(world_counts(world)->witnesses, 1);
	assert_int_equal(witnesses_of(world, 0, 0), 1);
	world_free(world);
}

static void test_a_false_cosignature_is_not_asked_for_twice(void **state)
{
	struct world_options options = {.seed = seed_of(33), .node_count = 1};
	struct world *world = world_new(&options);
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_COSIGN};
	struct world_stranger *stranger;

	(void)state;
	world_publish(world, 0, 0, 3);
	assert_true(world_settle(world, STEPS));
	stranger = greet_as(world, 0, GOSSIP_MESSAGE_MEMBER_NONE);
	/* Its own log, a log that is none, and an answer that nobody asked for: no harm. */
	message.as.cosign = (struct gossip_cosign){.log = 0, .size = 4};
	speak(stranger, &message);
	message.as.cosign.log = 77;
	speak(stranger, &message);
	message.kind = GOSSIP_MESSAGE_COSIGNED;
	message.as.cosign = (struct gossip_cosign){0, 4, {(const uint8_t *)"x", 1}};
	speak(stranger, &message);
	assert_true(world_settle(world, STEPS));
	assert_int_equal(world_counts(world)->closes, 0);
	assert_int_equal(witnesses_of(world, 0, 0), 0);
	world_free(world);
}

/* A member cosigns node 0's newest checkpoint, asked or not. */
static void cosign(struct world *world, struct world_stranger *stranger, uint32_t member)
{
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_COSIGNED};
	char origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1];
	struct catalog_buffer note = {0}, line = {0};

	world_note(world, 0, 0, &note);
	catalog_checkpoint_origin(catalog_charter_federation(world_charter(world)),
				  catalog_charter_member(world_charter(world), member)->name,
				  origin);
	assert_int_equal(catalog_cosignature_line(catalog_buffer_span(&note), origin,
						  world_secret(world, member), world_now_s(world),
						  &line),
			 0);
	message.as.cosign = (struct gossip_cosign){0, world_status(world, 0, 0).target_size,
						   catalog_buffer_span(&line)};
	speak(stranger, &message);
	world_pass(world, 10);
	assert_false(world_stranger_is_closed(stranger));
	catalog_buffer_close(&note);
	catalog_buffer_close(&line);
}

static void test_only_who_was_asked_is_a_witness(void **state)
{
	struct world_options options = {.seed = seed_of(34), .node_count = 4};
	struct world *world = world_new(&options);
	struct world_stranger *strangers[4];

	(void)state;
	for (size_t i = 1; i < 4; i++)
		world_kill(world, i);
	world_publish(world, 0, 0, 3);
	for (uint32_t i = 1; i <= 4; i++) { /* our own member's comes last */
		strangers[i % 4] = greet_as(world, i % 4, i % 4);
		world_pass(world, 10);
	}
	world_witness(world, 0, 2, 30000); /* which the first two are asked for */
	world_pass(world, 10);
	for (unsigned i = 0; i < 2; i++) {
		cosign(world, strangers[0], 0);
		cosign(world, strangers[3], 3);
		cosign(world, strangers[1], 1);
	}
	assert_int_equal(world_counts(world)->witnessed, 0);
	cosign(world, strangers[2], 2);
	world_pass(world, 10);
	assert_int_equal(world_counts(world)->witnessed, 1);
	assert_int_equal(world_counts(world)->witnesses, 2);
	assert_int_equal(witnesses_of(world, 0, 0), 2);
	world_free(world);
}

TEST_MAIN("gossip/witness", cmocka_unit_test(test_witnesses_cosign_and_the_note_spreads),
	  cmocka_unit_test(test_too_few_witnesses_are_told_in_time),
	  cmocka_unit_test(test_a_false_cosignature_is_not_asked_for_twice),
	  cmocka_unit_test(test_only_who_was_asked_is_a_witness))
