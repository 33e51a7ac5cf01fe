/* tests/sim/test_holes.c - a cut-off may cost a text, but never a log (catalog/ledger/log/hole.h).
 */
#include <errno.h>

#include "tests/sim/liar.h"
#include "tests/sim/listings.h"
#include "tests/sim/relay.h"
#include "tests/test.h"

/* The hub has the council's seat, and the relay is faulty. */
enum { HUB, MEMBER, NODE, RELAY };

static constexpr unsigned LISTINGS = 600; /* in several chunks */
static constexpr unsigned ERASED = 3;     /* listings 0 to 9 are the log's first entries */

static uint64_t cut_off;
static unsigned probes, replacements; /* by NODE */

static void watch(size_t node, struct gossip_job *job)
{
	probes += node == HUB && job->kind == GOSSIP_JOB_READ && job->log == MEMBER &&
		  job->to_max == job->from + 1 && job->packing == GOSSIP_MESSAGE_ZSTD;
	for (size_t i = 0; node == NODE && job->kind == GOSSIP_JOB_COMMIT && i < job->chunk_count;
	     i++)
		replacements += job->replaces[i] && job->outcomes[i] == 0 &&
				catalog_chunk_to(job->chunks[i]) == cut_off;
}

/* NODE is down, and has lost its store, when the member erases a listing.  If the member changes
 * it first, the erasure names that version, so NODE cannot infer which entry was current before. */
static void erase_after(uint64_t seed, bool changes)
{
	faulty_start((struct net_options){.seed = seed, .node_count = 4, .is_rough = true}, 1);
	listings_put(MEMBER, MEMBER, 10, LISTINGS - 10, 1);
	net_run(faulty.net, MINUTE);
	cut_off = listings_status(HUB, MEMBER).size;
	net_kill(faulty.net, NODE);
	net_wipe(faulty.net, NODE);
	if (changes)
		listings_put(MEMBER, MEMBER, ERASED, 1, 2);
	listings_erase(MEMBER, ERASED);
	net_run(faulty.net, MINUTE);
	net_kill(faulty.net, MEMBER);
	probes = replacements = 0;
	faulty.accident = watch;
}

static void erase(uint64_t seed)
{
	erase_after(seed, false);
}

static void revoke_erasure(void)
{
	listings_cut_off(MEMBER, cut_off);
	net_run(faulty.net, MINUTE);
}

static void start_node(size_t peer)
{
	faulty_restart(NODE);
	faulty_await_link(NODE, peer);
	net_run(faulty.net, 10 * SECOND);
}

static unsigned shown(void)
{
	return listings_shown(NODE, MEMBER, 0, LISTINGS);
}

static void assert_only_the_erased_text_is_lost(void)
{
	assert_int_equal(listings_status(NODE, MEMBER).settled, cut_off);
	assert_int_equal(listings_status(NODE, MEMBER).health, CATALOG_LOG_GOOD);
	assert_int_equal(shown(), LISTINGS - 1);
	assert_false(listings_has_entry(NODE, MEMBER, ERASED));
	assert_true(listings_are_sound(NODE, MEMBER));
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

/* --- true holes ------------------------------------------------------------------------------- */

static void test_a_true_hole_costs_one_small_request_for_each_round(void **state)
{
	(void)state;
	erase(1);
	revoke_erasure();
	listings_prune(HUB);
	net_kill(faulty.net, RELAY);
	start_node(HUB);
	assert_int_equal(shown(), LISTINGS - 1);
	net_run(faulty.net, 40 * MINUTE);
	assert_int_equal(probes, 7); /* at once, and after 30, 60, ... 960 seconds */
	assert_int_equal(replacements, 0);
	assert_only_the_erased_text_is_lost();
}

/* It never had the erased text, so it must infer the hole or replace its copy. */
static void test_a_node_that_joined_after_the_erasure_keeps_its_listings(void **state)
{
	(void)state;
	for (unsigned changes = 0; changes < 2; changes++) {
		erase_after(2, changes);
		start_node(HUB);
		listings_cut_off(MEMBER, cut_off);
		for (unsigned step = 0; step < 1000; step++) {
			net_run(faulty.net, 10);
			assert_int_equal(listings_shown(NODE, MEMBER, 0, 10), 9);
		}
		assert_int_equal(replacements, changes);
		assert_only_the_erased_text_is_lost();
	}
}

static void test_a_second_cut_off_during_a_replacement(void **state)
{
	(void)state;
	erase_after(3, true);
	start_node(HUB);
	listings_cut_off(MEMBER, cut_off);
	for (uint64_t ms = 0; net_gossip(faulty.net, NODE)->logs[MEMBER].replacement.spooled == 0;
	     ms++) {
		assert_true(ms < MINUTE);
		net_run(faulty.net, 1);
	}
	cut_off = 11; /* the first batch */
	listings_cut_off(MEMBER, cut_off);
	net_run(faulty.net, MINUTE);
	assert_int_equal(listings_status(NODE, MEMBER).settled, cut_off);
	assert_int_equal(shown(), 9);
	assert_true(listings_are_sound(NODE, MEMBER));
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

/* A node of 0.11.0 never allows holes, and would ban their sender. */
static void test_no_hole_is_sent_unless_it_is_allowed(void **state)
{
	const uint64_t allowed[] = {0, ERASED, ERASED + 1};

	(void)state;
	erase(4);
	revoke_erasure();
	for (size_t i = 0; i < 3; i++) {
		struct gossip_job *job = gossip_job_new(GOSSIP_JOB_READ);

		job->log = MEMBER;
		job->to_max = job->size = cut_off;
		job->bytes = CATALOG_CHUNK_BYTES_MAX;
		job->holes_end = allowed[i];
		gossip_job_run(job, net_store(faulty.net, HUB), net_charter(faulty.net, HUB),
			       &(struct gossip_signer){0});
		assert_int_equal(job->outcome, allowed[i] > ERASED ? 0 : -ENOENT);
		gossip_job_free(job);
	}
	faulty_end();
}

/* --- false holes ------------------------------------------------------------------------------ */

static const char *every_hundredth(void *arg, uint64_t index, const struct catalog_entry *entry)
{
	(void)arg; /* there is none */
	return index % 100 == 5 ? entry->id : NULL;
}

static void invent(size_t node, struct gossip_job *job)
{
	if (relay_is_response(job, MEMBER))
		liar_invent_holes(catalog_store_codec(net_store(faulty.net, node)), every_hundredth,
				  NULL, &job->wire);
}

/* It sends each text that is requested alone, but none during the replacement. */
static void tease(size_t node, struct gossip_job *job)
{
	if (job->to_max != job->from + 1)
		invent(node, job);
}

static void deceive(uint64_t seed, void (*tamper)(size_t node, struct gossip_job *job))
{
	erase(seed);
	revoke_erasure();
	faulty.tamper = tamper;
	faulty_separate(NODE, HUB, true);
	start_node(RELAY);
	assert_int_equal(shown(), LISTINGS - 7);
	assert_int_equal(listings_status(NODE, MEMBER).settled, cut_off);
}

static void meet_hub(void)
{
	faulty_separate(NODE, HUB, false);
	faulty_await_link(NODE, HUB);
	net_run(faulty.net, 20 * MINUTE);
}

static void test_one_replacement_fills_the_false_holes_beside_a_true_one(void **state)
{
	(void)state;
	deceive(5, invent);
	assert_int_equal(replacements, 0);
	meet_hub();
	assert_int_equal(replacements, 1);
	assert_only_the_erased_text_is_lost();
}

static void test_a_relay_causes_one_replacement_for_each_round(void **state)
{
	(void)state;
	deceive(6, tease);
	net_run(faulty.net, 2 * MINUTE);
	assert_int_equal(replacements, 3); /* at once, and after 30 and 60 seconds */
	meet_hub();
	assert_only_the_erased_text_is_lost();
}

static void test_power_cuts_during_a_fill_lose_no_listing(void **state)
{
	unsigned cuts = 0;

	(void)state;
	deceive(7, invent);
	net_kill(faulty.net, RELAY);
	faulty_separate(NODE, HUB, false);
	for (unsigned long writes = 1; shown() < LISTINGS - 1; writes += 1 + writes / 2) {
		faulty_restart(NODE);
		net_crash(faulty.net, NODE, writes);
		net_run(faulty.net, 2 * MINUTE);
		cuts += !net_is_up(faulty.net, NODE);
		faulty_restart(NODE);
		assert_true(shown() == LISTINGS - 7 || shown() == LISTINGS - 1);
		assert_true(listings_are_sound(NODE, MEMBER));
		assert_true(writes < 100000);
	}
	assert_true(cuts > 3);
	assert_only_the_erased_text_is_lost();
}

static const char *misname(void *arg, uint64_t index, const struct catalog_entry *entry)
{
	(void)arg; /* there is none */
	(void)entry;
	return index == 5 ? "dataset-400" : NULL;
}

static void contradict(size_t node, struct gossip_job *job)
{
	if (relay_is_response(job, MEMBER))
		liar_invent_holes(catalog_store_codec(net_store(faulty.net, node)), misname, NULL,
				  &job->wire);
}

static void test_a_hole_with_another_id_does_not_break_the_log(void **state)
{
	(void)state;
	erase(8);
	revoke_erasure();
	faulty.tamper = contradict;
	faulty_separate(NODE, HUB, true);
	start_node(RELAY);
	assert_int_equal(listings_status(NODE, MEMBER).settled, 0);
	assert_int_equal(listings_status(NODE, MEMBER).health, CATALOG_LOG_GOOD);
	meet_hub();
	assert_only_the_erased_text_is_lost();
}

static void test_a_hole_after_the_cut_off_is_an_offence(void **state)
{
	(void)state;
	erase(9);
	faulty.tamper = invent;
	faulty_separate(NODE, HUB, true);
	start_node(RELAY);
	assert_int_equal(listings_status(NODE, MEMBER).size, 0);
	assert_true(faulty.bans > 0);
	faulty_end();
}

TEST_MAIN("holes", cmocka_unit_test(test_a_true_hole_costs_one_small_request_for_each_round),
	  cmocka_unit_test(test_a_node_that_joined_after_the_erasure_keeps_its_listings),
	  cmocka_unit_test(test_a_second_cut_off_during_a_replacement),
	  cmocka_unit_test(test_no_hole_is_sent_unless_it_is_allowed),
	  cmocka_unit_test(test_one_replacement_fills_the_false_holes_beside_a_true_one),
	  cmocka_unit_test(test_a_relay_causes_one_replacement_for_each_round),
	  cmocka_unit_test(test_power_cuts_during_a_fill_lose_no_listing),
	  cmocka_unit_test(test_a_hole_with_another_id_does_not_break_the_log),
	  cmocka_unit_test(test_a_hole_after_the_cut_off_is_an_offence))
