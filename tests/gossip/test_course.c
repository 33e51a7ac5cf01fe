/* A council that signs two amendments of one number: nodes keep their branch until the other has a
 * successor. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/edition.h"
#include "gossip/pace.h"
#include "tests/gossip/amending.h"
#include "tests/gossip/world.h"

#define STEPS 3000000

static struct catalog_change change; /* large */

static void profile(const char *name)
{
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_PROFILE;
	(void)snprintf(change.as.profile.name, sizeof change.as.profile.name, "%s", name);
	change.as.profile.vocabulary_count = 32; /* so that it is long */
	for (size_t i = 0; i < change.as.profile.vocabulary_count; i++)
		(void)snprintf(change.as.profile.vocabularies[i],
			       sizeof change.as.profile.vocabularies[i],
			       "https://example.org/%0180zu", i);
}

/* A node amends by itself. */
static void amend(struct world *world, size_t node, int64_t time_s)
{
	struct catalog_buffer amendment = {0};
	struct catalog_hash hash;

	write_amendment(world, node, &change, time_s, &amendment, &hash);
	assert_int_equal(world_amend(world, node, catalog_buffer_span(&amendment)), 0);
	catalog_buffer_close(&amendment);
}

static void part_all(struct world *world, size_t count, bool is_parted)
{
	for (size_t i = 0; i < count; i++)
		for (size_t k = 0; k < i; k++)
			if (i % 2 != k % 2)
				world_part(world, i, k, is_parted);
}

static void assert_follows(struct world *world, size_t node, size_t other)
{
	assert_memory_equal(catalog_charter_head(world_charter_of(world, node)),
			    catalog_charter_head(world_charter_of(world, other)),
			    sizeof(struct catalog_hash));
}

/* Half of the federation goes one way for a while, half the other, and members publish. */
static void test_two_halves_come_together_again(void **state)
{
	size_t turns = 0;

	for (uint64_t seed = 1; seed <= 8; seed++) {
		struct world_options options = {.seed = seed,
						.node_count = 6,
						.founded = 4,
						.cut_percent = 1,
						.fail_percent = 5};
		struct world *world = world_new(&options);

		(void)state;
		print_message("seed %llu\n", (unsigned long long)seed);
		world_publish(world, 0, 0, 10);
		world_publish(world, 1, 0, 10);
		world_pass(world, 60000);
		part_all(world, 6, true);
		/* The even half admits member 4, the odd half member 5 under the same index. */
		memset(&change, 0, sizeof change);
		change.verb = CATALOG_CHANGE_ADMIT;
		world_member(world, 4, &change.as.admit);
		amend(world, 0, (int64_t)seed);
		world_member(world, 5, &change.as.admit);
		amend(world, 1, (int64_t)seed);
		profile("Odd");
		amend(world, 1, 2);
		world_pass(world, 3 * 60 * 1000);
		world_publish(world, 2, 0, 20);
		world_publish(world, 3, 0, 20);
		for (size_t i = 4; i < 6; i++) {
			world_kill(world, i);
			world_start(world, i);
		}
		world_publish(world,
			      catalog_charter_member(world_charter_of(world, 4), 4) != NULL ? 4 : 5,
			      0, 7);
		world_pass(world, 3 * 60 * 1000);
		part_all(world, 6, false);
		world_calm(world);
		if (seed % 2 == 0) {
			world_kill(world, 2);
			world_start(world, 2);
		}
		world_pass(world, 15 * 60 * 1000);
		/* Who is no member now may stay outside. */
		for (size_t i = 4; i < 6; i++)
			if (catalog_charter_member(world_charter_of(world, 0), (uint32_t)i) == NULL)
				world_kill(world, i);
		assert_true(world_settle(world, STEPS));
		assert_string_equal(catalog_charter_name(world_charter_of(world, 0)), "Odd");
		for (size_t i = 1; i < 4; i++)
			assert_follows(world, i, 0);
		for (size_t i = 0; i < 4; i++)
			for (uint32_t log = 0; log < 4; log++)
				assert_int_equal(world_status(world, i, log).live,
						 log < 2 ? 10 : 20);
		turns += world_counts(world)->turns;
		world_free(world);
	}
	assert_true(turns > 0);
}

#define MINUTE_MS UINT64_C(60000)

static void edition(unsigned number)
{
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_EDITION;
	change.as.edition = number;
}

static struct world *begin(struct world_options options, unsigned number)
{
	struct world *world;

	options.edition = 1;
	world = world_new(&options);
	print_message("seed %llu\n", (unsigned long long)options.seed);
	edition(number);
	for (size_t i = 0; i < options.node_count; i++)
		amend(world, i, 1);
	world_pass(world, MINUTE_MS);
	return world;
}

/* Write `change` as a node's next amendment, with a hash in the lower or upper half. */
static void write_ranked(struct world *world, size_t node, bool is_small,
			 struct catalog_buffer *amendment)
{
	struct catalog_hash hash;
	int64_t time_s = 0;

	do
		write_amendment(world, node, &change, ++time_s, amendment, &hash);
	while ((hash.bytes[0] < 128) != is_small);
}

static void amend_ranked(struct world *world, size_t node, bool is_small)
{
	struct catalog_buffer amendment = {0};

	write_ranked(world, node, is_small, &amendment);
	assert_int_equal(world_amend(world, node, catalog_buffer_span(&amendment)), 0);
	catalog_buffer_close(&amendment);
}

static uint64_t rival_of_peer(struct world *world, size_t node)
{
	struct gossip_peer_status peer;

	assert_int_equal(gossip_node_peers(world_node(world, node), &peer, 1), 1);
	return peer.rival;
}

static void test_a_successor_ends_a_tie_on_open_connections(void **state)
{
	(void)state;
	for (uint64_t seed = 1; seed <= 8; seed++) {
		struct world *world = begin((struct world_options){.seed = seed, .node_count = 5},
					    CATALOG_EDITION_BALLOTS);

		profile("Outdated");
		amend_ranked(world, 1, true);
		profile("Council");
		amend_ranked(world, 2, false);
		world_pass(world, seed % 2 * MINUTE_MS);
		assert_int_equal(world_counts(world)->turns, 0);
		profile("Successor");
		amend(world, 2, 1);
		world_pass(world, MINUTE_MS);
		for (size_t i = 0; i < 5; i++)
			assert_string_equal(catalog_charter_name(world_charter_of(world, i)),
					    "Successor");
		world_free(world);
	}
}

static void test_a_new_node_gets_no_rival(void **state)
{
	(void)state;
	/* In edition 3, it is the rival that has edition 4. */
	for (unsigned number = 3; number <= 4; number++) {
		struct world *world =
			begin((struct world_options){.seed = 1, .node_count = 2}, number);
		struct catalog_buffer rival = {0};
		size_t count;

		world_kill(world, 1);
		world_wipe(world, 1);
		profile("Rival");
		if (number == 3)
			edition(4);
		write_ranked(world, 0, true, &rival);
		profile("Council");
		amend_ranked(world, 0, false);
		assert_int_equal(world_amend(world, 0, catalog_buffer_span(&rival)), -ENOTUNIQ);
		world_start(world, 1);
		world_pass(world, 5 * MINUTE_MS);
		assert_string_equal(catalog_charter_name(world_charter_of(world, 1)), "Council");
		(void)catalog_charter_conflicts(world_charter_of(world, 1), &count);
		assert_int_equal(count, 0);
		catalog_buffer_close(&rival);
		world_free(world);
	}
}

static void test_divided_nodes_stay_connected_and_quiet(void **state)
{
	struct world *world =
		begin((struct world_options){.seed = 1, .node_count = 2, .has_one_address = true},
		      CATALOG_EDITION_BALLOTS);
	uint64_t bytes;

	(void)state;
	/* Node 1 can never accept the checkpoints of member 0. */
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_ROTATE;
	(void)crypto_sign_seed_keypair(change.as.move.key.bytes, (uint8_t[64]){0},
				       (uint8_t[32]){99});
	catalog_hash_of(NULL, 0, &change.as.move.line.root);
	amend(world, 1, 1);
	profile("Long");
	amend(world, 1, 1);
	amend(world, 0, 1);
	amend(world, 0, 1);
	world_pass(world, MINUTE_MS);
	world_publish(world, 0, 0, 3);
	world_publish(world, 1, 0, 5);
	world_pass(world, 10 * MINUTE_MS);
	assert_int_equal(world_status(world, 0, 1).live, 5);
	assert_int_equal(rival_of_peer(world, 0), 2);
	bytes = world_counts(world)->bytes;
	world_pass(world, 600 * MINUTE_MS);
	assert_in_range((world_counts(world)->bytes - bytes) / 600, 0, 1000);
	/* Only the node on the shorter branch keeps reporting the other. */
	amend(world, 0, 1);
	world_pass(world, MINUTE_MS);
	assert_int_equal(rival_of_peer(world, 0), 0);
	assert_int_equal(rival_of_peer(world, 1), 2);
	assert_int_equal(world_counts(world)->closes, 0);
	world_free(world);
}

/* Its hello names an index that the other branch does not give it. */
static void test_a_member_admitted_on_a_discarded_branch_recovers(void **state)
{
	(void)state;
	for (unsigned number = 3; number <= 4; number++) {
		struct world_options options = {
			.seed = 1, .node_count = 2, .founded = 1, .has_one_address = true};
		struct world *world = begin(options, number);

		world_kill(world, 1);
		profile("Larger than the send queue");
		for (size_t i = 0; i < 100; i++)
			amend(world, i % 2, 1);
		memset(&change, 0, sizeof change);
		change.verb = CATALOG_CHANGE_ADMIT;
		world_member(world, 1, &change.as.admit);
		amend_ranked(world, 1, false);
		change.as.admit.index = 2;
		amend_ranked(world, 0, true);
		profile("Successor");
		amend(world, 0, 1);
		world_start(world, 1);
		world_pass(world, MINUTE_MS);
		assert_follows(world, 1, 0);
		world_free(world);
	}
}

/* Node 0 has the only seat. */
static void test_an_amendment_refills_the_burst_of_seats(void **state)
{
	struct world *world =
		begin((struct world_options){.seed = 1, .node_count = 3}, CATALOG_EDITION_BALLOTS);
	const unsigned seconds = 2 * GOSSIP_PACE_TURNS + 30;

	(void)state;
	world_part(world, 0, 2, true); /* node 1 is the relay */
	profile("Next");
	for (unsigned i = 0; i < seconds; i++) {
		if (i % (GOSSIP_PACE_TURNS - 2) == 0)
			amend(world, 0, 1);
		world_publish(world, 0, i, 1);
		world_publish(world, 1, i, 1);
		world_pass(world, 1000);
		assert_int_equal(world_status(world, 2, 0).live, i + 1);
	}
	/* The other member was last announced in the second minute. */
	assert_in_range(world_status(world, 2, 1).live, 2 * GOSSIP_PACE_S, 2 * GOSSIP_PACE_S + 1);
	world_free(world);
}

TEST_MAIN("gossip/course", cmocka_unit_test(test_a_successor_ends_a_tie_on_open_connections),
	  cmocka_unit_test(test_a_new_node_gets_no_rival),
	  cmocka_unit_test(test_divided_nodes_stay_connected_and_quiet),
	  cmocka_unit_test(test_a_member_admitted_on_a_discarded_branch_recovers),
	  cmocka_unit_test(test_an_amendment_refills_the_burst_of_seats),
	  cmocka_unit_test(test_two_halves_come_together_again))
