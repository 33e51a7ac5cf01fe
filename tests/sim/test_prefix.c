/* tests/sim/test_prefix.c - a member is lost during a transfer.  The nodes keep the part that they
 * have verified, and pass it on, also after a restart. */
#include <errno.h>
#include <sys/param.h>

#include "catalog/ledger/chunk/edge.h"
#include "catalog/ledger/proof/note_pack.h"
#include "tests/sim/liar.h"
#include "tests/sim/listings.h"
#include "tests/sim/net_state.h"
#include "tests/sim/relay.h"
#include "tests/test.h"

#define LISTINGS 900
#define IMPORT   2000
#define CHAIN    5 /* nodes */

/* --- accidents -------------------------------------------------------------------------------- */

/* Node 1 has the first of two imports.  Node 2 was off, so it knows only the second checkpoint, and
 * gets half of the second import.  Node 3 is new. */
static void lose_member_during_second_import(bool erases)
{
	struct catalog_publisher *publisher;
	uint64_t longest;

	faulty_start((struct net_options){.seed = 1, .node_count = 4}, 0);
	net_kill(faulty.net, 3);
	net_wipe(faulty.net, 3);
	net_kill(faulty.net, 2);
	listings_put(0, 0, 0, LISTINGS, 2);
	net_run(faulty.net, 20 * SECOND);
	longest = listings_status(1, 0).size + LISTINGS / 2;
	net_kill(faulty.net, 1);
	publisher = faulty_publisher(0);
	listings_add(publisher, 0, LISTINGS - erases, 3);
	if (erases)
		faulty_erase(0, publisher, LISTINGS - 1);
	faulty_commit(0, publisher);
	relay_interrupt(0, longest);
	faulty_restart(2);
	net_run(faulty.net, 30 * SECOND);
	net_kill(faulty.net, 0);
	assert_int_equal(listings_status(2, 0).size, longest);
	faulty_restart(2);
	faulty_restart(1);
	net_run(faulty.net, 30 * SECOND);
	faulty_restart(3);
	net_run(faulty.net, 2 * MINUTE);
	for (size_t node = 1; node <= 3; node++) {
		assert_int_equal(listings_status(node, 0).size, longest);
		assert_int_equal(listings_shown(node, 0, 0, LISTINGS - 1), LISTINGS - 1);
	}
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

static void test_a_restarted_node_passes_on_its_part(void **state)
{
	(void)state;
	lose_member_during_second_import(false);
}

static void test_a_restarted_node_passes_on_a_part_with_an_erased_entry(void **state)
{
	(void)state;
	lose_member_during_second_import(true);
}

/* The member changes its listings, and a node that was off gets a random part of the log.  It may
 * then learn of more checkpoints than it keeps.  Returns the size of its part. */
static uint64_t give_part(size_t node, unsigned count)
{
	unsigned version = 100 * (unsigned)node;
	uint64_t size;

	listings_put(0, 0, 0, count, version);
	if (faulty_below(3) == 0)
		listings_erase(0, 3);
	relay_interrupt(0, 12 + faulty_below(listings_status(0, 0).size - 13));
	faulty_restart(node);
	net_run(faulty.net, 30 * SECOND);
	relay_interrupt(0, 0);
	for (unsigned i = faulty_below(3) == 0 ? CATALOG_LOG_AHEAD_MAX + 8 : 0; i > 0; i--) {
		listings_put(0, 0, 1000, 1, version + i);
		net_run(faulty.net, 20 * SECOND);
	}
	size = listings_status(node, 0).size;
	net_kill(faulty.net, node);
	return size;
}

/* Start the nodes from 1 on in a random order.  Each can connect only with its two neighbours. */
static void start_chain(uint64_t pause_ms_max)
{
	size_t order[CHAIN] = {0};

	for (size_t i = 0; i < CHAIN; i++) {
		size_t other = faulty_below(i + 1);

		order[i] = order[other];
		order[other] = i + 1;
	}
	for (size_t i = 0; i < CHAIN; i++)
		for (size_t k = i + 2; k < CHAIN; k++)
			faulty_separate(order[i], order[k], true);
	for (size_t i = 0; i < CHAIN; i++) {
		faulty_restart(order[i]);
		net_run(faulty.net, faulty_below(pause_ms_max));
	}
	for (size_t i = 1; i < CHAIN; i++)
		faulty_await_link(order[i - 1], order[i]);
}

/* Four nodes have different parts under different checkpoints, and the fifth is empty. */
static void converge_in_a_chain(uint64_t seed, uint64_t pause_ms_max)
{
	uint64_t longest = 0;
	unsigned count;

	faulty_start((struct net_options){.seed = seed, .node_count = CHAIN + 1}, 0);
	count = faulty_below(2) == 0 ? 20 : 500;
	for (size_t node = 1; node <= CHAIN; node++)
		net_kill(faulty.net, node);
	net_wipe(faulty.net, CHAIN);
	for (size_t node = 1; node < CHAIN; node++) {
		uint64_t size = give_part(node, count);

		longest = MAX(longest, size);
	}
	net_kill(faulty.net, 0);
	start_chain(pause_ms_max);
	net_run(faulty.net, 2 * MINUTE);
	for (size_t node = 1; node <= CHAIN; node++) {
		assert_int_equal(listings_status(node, 0).size, longest);
		assert_true(listings_are_sound(node, 0));
	}
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

static void test_a_chain_of_nodes_converges_on_the_longest_part(void **state)
{
	(void)state;
	for (uint64_t seed = 1; seed <= 4; seed++)
		converge_in_a_chain(seed, MINUTE);
}

static void test_a_chain_converges_although_its_nodes_start_far_apart(void **state)
{
	(void)state;
	converge_in_a_chain(5, 15 * MINUTE);
}

/* --- cut-offs and forks ----------------------------------------------------------------------- */

static bool has_edge(size_t node, uint32_t log)
{
	struct catalog_chunk_edge edge;
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_begin(net_store(faulty.net, node), &txn), 0);
	r = catalog_chunk_edge_read(txn, log, &edge);
	catalog_store_end(txn);
	assert_true(r == 0 || r == -ENOENT);
	return r == 0;
}

/* Nodes 0 and 2 get a part of an import of member 1, which is then lost.  Its backup lacks the
 * import, and node 3 is empty.  Returns the size of the log before the import. */
static uint64_t interrupt_import(void)
{
	uint64_t before;

	faulty_start((struct net_options){.seed = 6, .node_count = 4, .is_rough = true}, 0);
	net_kill(faulty.net, 3);
	net_wipe(faulty.net, 3);
	net_kill(faulty.net, 1);
	net_keep(faulty.net, 1);
	faulty_restart(1);
	before = listings_status(1, 1).size;
	relay_interrupt(1, 300);
	listings_put(1, 1, 0, 400, 2);
	net_run(faulty.net, MINUTE);
	net_kill(faulty.net, 1);
	assert_int_equal(listings_status(2, 1).size, 300);
	assert_true(has_edge(2, 1));
	return before;
}

static void test_a_revoked_part_is_not_passed_on(void **state)
{
	uint64_t before = interrupt_import();

	(void)state;
	listings_cut_off(1, before);
	net_run(faulty.net, MINUTE);
	assert_false(has_edge(2, 1));
	net_kill(faulty.net, 0);
	faulty_restart(2);
	faulty_restart(3);
	net_run(faulty.net, 3 * MINUTE);
	for (size_t node = 2; node <= 3; node++) {
		assert_int_equal(listings_status(node, 1).target_size, before);
		assert_int_equal(listings_status(node, 1).settled, before);
		assert_int_equal(listings_shown(node, 1, 0, 400), 10);
		assert_true(listings_are_sound(node, 1));
	}
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

static void test_a_part_of_a_forked_log_is_kept_but_not_passed_on(void **state)
{
	(void)state;
	(void)interrupt_import(); /* the size does not matter */
	net_restore(faulty.net, 1);
	faulty_restart(1);
	listings_put(1, 1, 0, 400, 3);
	net_run(faulty.net, MINUTE);
	net_kill(faulty.net, 1);
	assert_int_equal(listings_status(2, 1).health, CATALOG_LOG_FORKED);
	assert_false(has_edge(2, 1));
	faulty_restart(2);
	faulty_restart(3);
	net_run(faulty.net, 3 * MINUTE);
	assert_int_equal(listings_status(2, 1).size, 300);
	assert_int_equal(listings_status(3, 1).health, CATALOG_LOG_FORKED);
	assert_int_equal(listings_status(3, 1).size, 0);
	assert_true(listings_are_sound(2, 1));
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

/* --- a relay that has the whole import, and lies ---------------------------------------------- */

#define RELAY 4
#define HALF  1024 /* entries */

/* Only the relay gets the member's import.  The other nodes are off. */
static void import_through_relay(uint64_t seed)
{
	faulty_start((struct net_options){.seed = seed, .node_count = RELAY + 1}, 1);
	for (size_t node = 1; node < RELAY; node++)
		net_kill(faulty.net, node);
	listings_put(0, 0, 0, IMPORT, 2);
	net_run(faulty.net, 20 * SECOND);
	net_kill(faulty.net, 0);
}

static void serve_half(size_t node, struct gossip_job *job)
{
	relay_serve_up_to(node, job, 0, HALF);
}

/* The nodes from 1 to `last` get half of the import.  Returns the number of its listings. */
static unsigned share_half(size_t last)
{
	import_through_relay(1);
	faulty.tamper = serve_half;
	for (size_t node = 1; node <= last; node++)
		faulty_restart(node);
	net_run(faulty.net, 40 * SECOND);
	assert_int_equal(listings_status(1, 0).size, HALF);
	return listings_shown(1, 0, 0, IMPORT);
}

static void assert_shown(size_t node, unsigned least)
{
	assert_in_range(listings_shown(node, 0, 0, IMPORT), least, IMPORT);
	assert_true(listings_are_sound(node, 0));
	assert_int_equal(faulty.honest_bans, 0);
}

static void hide_one_listing(size_t node, struct gossip_job *job)
{
	relay_push_nothing(job);
	relay_hide(node, job, 0, 1300, 1301);
}

static void test_a_failed_check_keeps_the_entries_before_the_gap(void **state)
{
	unsigned half = share_half(3);

	(void)state;
	faulty.tamper = hide_one_listing;
	net_run(faulty.net, 5 * MINUTE);
	assert_int_not_equal(faulty.bans, 0);
	for (size_t node = 1; node < RELAY; node++)
		assert_shown(node, half);
	faulty_end();
}

static void test_a_copy_that_was_rolled_back_is_passed_on(void **state)
{
	uint64_t size = 0;

	(void)state;
	(void)share_half(1); /* the node gets more than the half */
	faulty.tamper = hide_one_listing;
	for (uint64_t ms = 0; listings_status(1, 0).size >= size; ms++) {
		assert_in_range(ms, 0, 5 * MINUTE);
		size = listings_status(1, 0).size;
		net_run(faulty.net, 1);
	}
	net_kill(faulty.net, RELAY);
	faulty_restart(1);
	faulty_restart(2);
	net_run(faulty.net, 2 * MINUTE);
	assert_int_equal(listings_status(2, 0).size, 1300);
	assert_true(listings_are_sound(2, 0));
	faulty_end();
}

/* The relay offers `held` entries under the checkpoint of this size. */
static void offer(uint64_t size, uint64_t held)
{
	struct gossip_node *gossip = net_gossip(faulty.net, RELAY);
	struct catalog_buffer note = {0}, packed = {0};
	char origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1];
	struct catalog_checkpoint checkpoint;
	struct gossip_head head;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(net_store(faulty.net, RELAY), &txn), 0);
	assert_int_equal(catalog_log_checkpoint_at(txn, 0, size, &note), 0);
	catalog_store_end(txn);
	assert_int_equal(
		catalog_charter_verify(gossip->charter, 0, catalog_buffer_span(&note), &checkpoint),
		0);
	catalog_checkpoint_origin(catalog_charter_federation(gossip->charter),
				  catalog_charter_member(gossip->charter, 0)->name, origin);
	assert_int_equal(catalog_note_pack_make(catalog_buffer_span(&note), origin, size, &packed),
			 0);
	head = (struct gossip_head){.size = size,
				    .held = held,
				    .attested_s = (uint64_t)checkpoint.attested_s,
				    .note = catalog_buffer_span(&packed)};
	for (size_t i = 0; i < gossip->link_count; i++)
		relay_say(RELAY, gossip->links[i]->id,
			  &(struct gossip_message){.kind = GOSSIP_MESSAGE_HEADS,
						   .as.heads = {1, &head}});
	net_drain(faulty.net, RELAY);
	catalog_buffer_close(&note);
	catalog_buffer_close(&packed);
}

/* Nodes 1 and 2 have half of the import, and are off.  The relay learns of a newer checkpoint,
 * without its entries.  Node 3 then meets only the relay for 50 s, before the others return.
 * Returns the number of listings in the half. */
static unsigned meet_relay_first(void (*lie)(size_t node, struct gossip_job *job), bool offers)
{
	unsigned half = share_half(2);
	uint64_t size = listings_status(RELAY, 0).size;

	net_kill(faulty.net, 1);
	net_kill(faulty.net, 2);
	relay_interrupt(0, HALF);
	faulty_restart(0);
	listings_put(0, 0, 3000, 20, 2);
	net_run(faulty.net, MINUTE);
	net_kill(faulty.net, 0);
	faulty.tamper = lie;
	faulty_restart(3);
	for (unsigned i = 0; i < 600; i++) {
		if (i == 100) {
			faulty_restart(1);
			faulty_restart(2);
		}
		if (offers)
			offer(size, size - 1 - i % 2);
		net_run(faulty.net, 500);
	}
	assert_shown(1, half);
	assert_shown(2, half);
	return half;
}

static void hide_all_but_the_last_entry(size_t node, struct gossip_job *job)
{
	relay_serve_up_to(node, job, 0, job->size - 1);
	relay_hide(node, job, 0, 0, UINT64_MAX);
}

/* No honest node has a complete checkpoint, so the relay can withhold the new listings from node 3
 * (docs/security.md).  That node keeps the ten that it had. */
static void test_hashes_instead_of_an_import_remove_no_listing(void **state)
{
	(void)state;
	(void)meet_relay_first(hide_all_but_the_last_entry, false); /* node 3 may lack the half */
	assert_int_equal(listings_shown(3, 0, 0, 10), 10);
	assert_shown(3, 10);
	faulty_end();
}

static void refuse(size_t node, struct gossip_job *job)
{
	relay_serve_up_to(node, job, 0, 0);
}

static void stay_silent(size_t node, struct gossip_job *job)
{
	(void)node; /* the relay */
	relay_push_nothing(job);
	if (relay_is_response(job, 0))
		gossip_job_drop(job);
}

static void send_wrong_entries(size_t node, struct gossip_job *job)
{
	relay_push_nothing(job);
	if (relay_is_response(job, 0))
		liar_change(LIAR_REPLACE, &faulty.random,
			    catalog_store_codec(net_store(faulty.net, node)), &job->wire, NULL);
}

static void test_a_refused_offer_does_not_keep_out_an_honest_part(void **state)
{
	(void)state;
	assert_shown(3, meet_relay_first(refuse, true));
	faulty_end();
}

static void test_an_unanswered_offer_does_not_keep_out_an_honest_part(void **state)
{
	(void)state;
	assert_shown(3, meet_relay_first(stay_silent, true));
	faulty_end();
}

static void test_an_offer_with_bad_proofs_does_not_keep_out_an_honest_part(void **state)
{
	(void)state;
	assert_shown(3, meet_relay_first(send_wrong_entries, true));
	faulty_end();
}

static void serve_part_with_a_gap(size_t node, struct gossip_job *job)
{
	relay_serve_up_to(node, job, 0, 1500);
	relay_hide(node, job, 0, 1000, 1001);
}

static bool is_complete(size_t node)
{
	return listings_status(node, 0).settled == listings_status(0, 0).size;
}

/* The relay gives node 1 a part that hides a current listing, and leaves.  Node 1 is then off. */
static void taint(uint64_t seed)
{
	import_through_relay(seed);
	faulty.tamper = serve_part_with_a_gap;
	faulty_restart(1);
	net_run(faulty.net, 30 * SECOND);
	net_kill(faulty.net, RELAY);
	assert_true(listings_status(1, 0).has_gap);
	net_kill(faulty.net, 1);
}

/* A peer is banned only for its second failed check, so look for the first. */
static bool has_blamed(size_t node, size_t peer)
{
	return net_gossip(faulty.net, node)->logs[peer].withheld_ms != 0;
}

/* Node 1 cannot store anything for so long, and reports its progress, as after every chunk. */
static void stall_holder(uint64_t ms)
{
	struct gossip_node *holder = net_gossip(faulty.net, 1);

	gossip_pull_pause(holder->pull, net_time_of(faulty.net, 1) + ms);
	holder->logs[0].reported_target = 0;
	holder->has_reports = true;
	net_drain(faulty.net, 1);
}

/* The member's response has a gap too, and the restarted node no longer knows who sent the first.
 */
static void test_the_member_is_not_blamed_for_a_gap_from_before_a_restart(void **state)
{
	(void)state;
	taint(1);
	faulty_restart(0);
	listings_erase(0, IMPORT - 1);
	faulty_restart(1);
	net_run(faulty.net, 2 * MINUTE);
	assert_true(is_complete(1));
	assert_false(has_blamed(1, 0));
	assert_shown(1, IMPORT - 1);
	faulty_end();
}

/* Node 3 gets the part from node 1, which then cannot store anything.  The member is much slower
 * than node 1, but after one failed check node 3 must fetch from the member. */
static void test_a_complete_holder_is_preferred_after_a_failed_check(void **state)
{
	uint64_t size = 0;
	unsigned rollbacks = 0;

	(void)state;
	taint(1);
	faulty_restart(1);
	faulty_restart(3);
	net_run(faulty.net, 2 * MINUTE);
	assert_true(listings_status(3, 0).has_gap);
	stall_holder(10 * MINUTE);
	faulty_separate(0, 1, true);
	net_thin(faulty.net, 0, 2000);
	faulty_restart(0);
	for (uint64_t ms = 0; ms < 5 * MINUTE && !is_complete(3); ms += 5) {
		net_run(faulty.net, 5);
		rollbacks += faulty_status(3, 0).size < size;
		size = faulty_status(3, 0).size;
	}
	assert_int_equal(rollbacks, 1);
	assert_false(has_blamed(3, 1));
	assert_shown(3, IMPORT);
	faulty_end();
}

/* Node 1 passes the part
 * on to node 3, and cannot store anything for two minutes.  The member returns on a slow
 * connection, and reaches only node 3, whose check then fails.  Returns whether node 3 took the
 * gap. */
static bool pass_on_a_gap(uint64_t seed)
{
	bool has_taken_gap = false;

	taint(seed);
	faulty_separate(0, 1, true);
	net_thin(faulty.net, 0, 2000);
	faulty_restart(0);
	faulty_restart(3);
	net_run(faulty.net, 4 * SECOND);
	faulty_restart(1);
	faulty_await_link(1, 3);
	stall_holder(2 * MINUTE);
	for (unsigned s = 0; s < 300 && !(is_complete(1) && is_complete(3)); s++) {
		net_run(faulty.net, SECOND);
		has_taken_gap |= listings_status(3, 0).has_gap;
	}
	for (size_t node = 1; node <= 3; node += 2) {
		assert_true(is_complete(node));
		assert_shown(node, IMPORT);
	}
	faulty_end();
	return has_taken_gap;
}

static void test_the_holder_of_a_part_is_not_banned_for_its_gaps(void **state)
{
	unsigned gaps = 0;

	(void)state;
	for (uint64_t seed = 1; seed <= 3; seed++)
		gaps += pass_on_a_gap(seed);
	assert_true(gaps > 0 || getenv("SIM_SEED") != NULL);
}

TEST_MAIN("prefix", cmocka_unit_test(test_a_restarted_node_passes_on_its_part),
	  cmocka_unit_test(test_a_restarted_node_passes_on_a_part_with_an_erased_entry),
	  cmocka_unit_test(test_a_chain_of_nodes_converges_on_the_longest_part),
	  cmocka_unit_test(test_a_chain_converges_although_its_nodes_start_far_apart),
	  cmocka_unit_test(test_a_revoked_part_is_not_passed_on),
	  cmocka_unit_test(test_a_part_of_a_forked_log_is_kept_but_not_passed_on),
	  cmocka_unit_test(test_a_failed_check_keeps_the_entries_before_the_gap),
	  cmocka_unit_test(test_a_copy_that_was_rolled_back_is_passed_on),
	  cmocka_unit_test(test_hashes_instead_of_an_import_remove_no_listing),
	  cmocka_unit_test(test_a_refused_offer_does_not_keep_out_an_honest_part),
	  cmocka_unit_test(test_an_unanswered_offer_does_not_keep_out_an_honest_part),
	  cmocka_unit_test(test_an_offer_with_bad_proofs_does_not_keep_out_an_honest_part),
	  cmocka_unit_test(test_the_member_is_not_blamed_for_a_gap_from_before_a_restart),
	  cmocka_unit_test(test_a_complete_holder_is_preferred_after_a_failed_check),
	  cmocka_unit_test(test_the_holder_of_a_part_is_not_banned_for_its_gaps))
