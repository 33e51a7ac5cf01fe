/* tests/sim/test_replace.c - a node keeps a copy that it cannot extend until it has verified the
 * replacement. */
#include <errno.h>

#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/chunk/spool.h"
#include "tests/sim/liar.h"
#include "tests/sim/listings.h"
#include "tests/sim/relay.h"
#include "tests/test.h"

/* --- a relay pretends that everything is pruned ----------------------------------------------- */

static void prune_everything(size_t node, struct gossip_job *job)
{
	relay_push_nothing(job);
	if (!relay_is_response(job, job->log) || job->edge != NULL ||
	    (job->log != 0 && job->log < faulty.node_count))
		return;
	if (job->from == 0)
		job->outcome = -ENOENT;
	else
		liar_prune_all(net_store(faulty.net, node), job->log, job->size, &job->wire);
}

/* The relay goes on for longer than the nodes wait for other peers, and is then gone. */
static void assert_logs_survive(size_t relay, uint32_t first, uint32_t count)
{
	net_run(faulty.net, 40 * SECOND);
	net_kill(faulty.net, relay);
	net_run(faulty.net, 20 * MINUTE);
	for (size_t node = 1; node < relay; node++)
		for (uint32_t log = first; log < first + count; log++)
			assert_int_equal(listings_shown(node, log, 0, 11), 10);
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

static void test_a_relay_cannot_remove_a_log(void **state)
{
	(void)state;
	faulty_start((struct net_options){.seed = 1, .node_count = 8}, 1);
	faulty_isolate(0);
	faulty.tamper = prune_everything;
	listings_put(0, 0, 10, 1, 1);
	net_run(faulty.net, 3 * SECOND);
	net_kill(faulty.net, 0);
	assert_logs_survive(7, 0, 1);
}

static void test_a_host_cannot_remove_the_logs_of_its_members(void **state)
{
	const uint32_t host = 4, tenants = 20;

	(void)state;
	faulty_start((struct net_options){.seed = 2, .node_count = 5, .tenant_count = tenants}, 1);
	for (uint32_t i = 1; i <= tenants; i++)
		listings_put(host, host + i, 0, 10, 1);
	net_run(faulty.net, MINUTE);
	faulty.tamper = prune_everything;
	for (uint32_t i = 1; i <= tenants; i++)
		listings_put(host, host + i, 10, 1, 1);
	assert_logs_survive(host, host + 1, tenants);
}

/* The relay makes node 1 start a replacement, and leaves.  Node 2 has only a part of the new
 * import, which can extend the copy but never complete a replacement. */
static void test_a_stalled_replacement_gives_way_to_an_extension(void **state)
{
	const size_t relay = 3;
	const uint64_t part = 300;

	(void)state;
	faulty_start((struct net_options){.seed = 4, .node_count = 4}, 1);
	net_kill(faulty.net, 1);
	net_kill(faulty.net, 2);
	listings_put(0, 0, 0, 400, 2);
	net_run(faulty.net, 20 * SECOND);
	net_kill(faulty.net, relay);
	relay_interrupt(0, part);
	faulty_restart(2);
	net_run(faulty.net, MINUTE);
	net_kill(faulty.net, 0);
	net_kill(faulty.net, 2);
	faulty.tamper = prune_everything;
	faulty_restart(relay);
	faulty_restart(1);
	faulty_await_link(1, relay);
	net_run(faulty.net, 45 * SECOND);
	net_kill(faulty.net, relay);
	faulty_restart(2);
	faulty_await_link(1, 2);
	net_run(faulty.net, 2 * MINUTE);
	assert_int_equal(listings_status(1, 0).size, part);
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

/* --- a node returns after its peers have pruned around the end of its copy -------------------- */

/* Node 0 has the council's seat, and is off unless a test needs it. */
enum { MEMBER = 1, NODE = 2, RELAY = 3 };

#define LISTINGS 900
#define ERASED   5 /* the listing that OUTDATE_ERASING erases while the node is off */

enum outdate { OUTDATE_PLAINLY, OUTDATE_ERASING, OUTDATE_ROUGHLY };

static uint64_t old_size, new_size;
static uint64_t middle;                   /* an entry in the middle of the newest import */
static struct catalog_buffer erased_text; /* entry 0, which the node has erased */
static unsigned chunks_sent;              /* by the relay, from its last response for entry 0 on */

static void read_first_entry(void)
{
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(net_store(faulty.net, MEMBER), &txn), 0);
	assert_int_equal(catalog_log_read(txn, MEMBER, 0, &erased_text), 0);
	catalog_store_end(txn);
}

/* The node misses two imports, and then meets only the relay. */
static void outdate(enum outdate how, void (*tamper)(size_t node, struct gossip_job *job))
{
	faulty_start((struct net_options){.seed = 3,
					  .node_count = 4,
					  .is_rough = how == OUTDATE_ROUGHLY},
		     1);
	read_first_entry();
	listings_erase(MEMBER, 0);
	listings_put(MEMBER, MEMBER, 0, 1, 2);
	listings_put(MEMBER, MEMBER, 10, LISTINGS - 10, 2);
	net_run(faulty.net, MINUTE);
	old_size = listings_status(NODE, MEMBER).size;
	assert_int_equal(listings_shown(NODE, MEMBER, 0, LISTINGS), LISTINGS);
	net_kill(faulty.net, 0);
	net_kill(faulty.net, NODE);
	net_kill(faulty.net, MEMBER);
	net_keep(faulty.net, MEMBER);
	faulty_restart(MEMBER);
	faulty_await_link(MEMBER, RELAY);
	listings_put(MEMBER, MEMBER, 10, LISTINGS - 10, 3);
	if (how == OUTDATE_ERASING)
		listings_erase(MEMBER, ERASED);
	listings_put(MEMBER, MEMBER, 10, LISTINGS - 10, 4);
	new_size = listings_status(MEMBER, MEMBER).size;
	middle = new_size - LISTINGS / 2;
	net_run(faulty.net, MINUTE);
	listings_prune(MEMBER);
	listings_prune(RELAY);
	net_kill(faulty.net, MEMBER);
	chunks_sent = 0;
	faulty.tamper = tamper;
	faulty_restart(NODE);
}

/* Run, and check that the node shows at least so many listings all the time. */
static void watch(uint64_t ms, unsigned least)
{
	unsigned jobs = 0;

	for (uint64_t at_ms = 0; at_ms < ms; at_ms += 100) {
		relay_run(100);
		if (jobs != faulty.jobs)
			assert_in_range(listings_shown(NODE, MEMBER, 0, LISTINGS), least, LISTINGS);
		jobs = faulty.jobs;
	}
}

static void end(void)
{
	assert_false(listings_has_entry(NODE, MEMBER, 0));
	assert_true(listings_are_sound(NODE, MEMBER));
	assert_int_equal(faulty.honest_bans, 0);
	catalog_buffer_close(&erased_text);
	relay_forget();
	faulty_end();
}

static void end_with_member(unsigned listings)
{
	faulty_restart(MEMBER);
	faulty_await_link(MEMBER, NODE);
	watch(2 * MINUTE, listings);
	assert_int_equal(listings_status(NODE, MEMBER).settled, new_size);
	assert_int_equal(listings_shown(NODE, MEMBER, 0, LISTINGS), listings);
	end();
}

static void count_chunks(size_t node, struct gossip_job *job)
{
	(void)node; /* the relay */
	if (relay_is_response(job, MEMBER))
		chunks_sent = job->from == 0 ? 1 : chunks_sent + (chunks_sent > 0);
}

static void test_an_honest_relay_replaces_the_copy(void **state)
{
	(void)state;
	outdate(OUTDATE_PLAINLY, count_chunks);
	watch(2 * MINUTE, LISTINGS);
	assert_int_not_equal(chunks_sent, 0);
	assert_int_equal(listings_status(NODE, MEMBER).settled, new_size);
	end();
}

static void hide_one_listing(size_t node, struct gossip_job *job)
{
	relay_hide(node, job, MEMBER, middle, middle + 1);
}

static void test_a_replacement_that_hides_a_listing_is_rejected(void **state)
{
	(void)state;
	outdate(OUTDATE_PLAINLY, hide_one_listing);
	watch(5 * MINUTE, LISTINGS);
	assert_int_equal(listings_status(NODE, MEMBER).size, old_size);
	end_with_member(LISTINGS);
}

static void stop_halfway(size_t node, struct gossip_job *job)
{
	count_chunks(node, job);
	relay_serve_up_to(node, job, MEMBER, middle);
}

static void test_an_unfinished_replacement_changes_nothing(void **state)
{
	(void)state;
	outdate(OUTDATE_PLAINLY, stop_halfway);
	watch(5 * MINUTE, LISTINGS);
	assert_int_equal(listings_status(NODE, MEMBER).size, old_size);
	end_with_member(LISTINGS);
}

static void test_an_erasure_applies_although_the_replacement_is_unfinished(void **state)
{
	(void)state;
	outdate(OUTDATE_ERASING, stop_halfway);
	watch(5 * MINUTE, LISTINGS - 1);
	assert_int_equal(listings_status(NODE, MEMBER).size, old_size);
	assert_int_equal(listings_shown(NODE, MEMBER, ERASED, 1), 0);
	assert_false(listings_has_entry(NODE, MEMBER, ERASED));
	assert_true(listings_are_sound(NODE, MEMBER));
	end_with_member(LISTINGS - 1);
}

static uint64_t spool_size(void)
{
	struct catalog_txn *txn;
	uint64_t size = 0;

	assert_int_equal(catalog_store_begin(net_store(faulty.net, NODE), &txn), 0);
	assert_int_equal(catalog_spool_size(txn, MEMBER, &size), 0);
	catalog_store_end(txn);
	return size;
}

/* The relay fills half of the node's spool, and leaves. */
static void abandon_replacement(void)
{
	outdate(OUTDATE_ROUGHLY, stop_halfway);
	for (uint64_t ms = 0; spool_size() < middle; ms += 100) {
		assert_in_range(ms, 0, 5 * MINUTE);
		net_run(faulty.net, 100);
	}
	net_kill(faulty.net, RELAY);
}

static void end_with_old_copy(void)
{
	assert_int_equal(spool_size(), 0);
	assert_int_equal(listings_status(NODE, MEMBER).size, old_size);
	assert_int_equal(listings_shown(NODE, MEMBER, 0, LISTINGS), LISTINGS);
	end();
}

static void test_a_restart_drops_the_spool(void **state)
{
	(void)state;
	abandon_replacement();
	faulty_restart(NODE);
	end_with_old_copy();
}

static void test_a_cut_off_drops_the_spool(void **state)
{
	(void)state;
	abandon_replacement();
	faulty_restart(0);
	listings_cut_off(MEMBER, old_size);
	faulty_await_link(0, NODE);
	net_run(faulty.net, MINUTE);
	assert_int_equal(listings_status(NODE, MEMBER).target_size, old_size);
	end_with_old_copy();
}

static void test_a_fork_drops_the_spool(void **state)
{
	(void)state;
	abandon_replacement();
	net_restore(faulty.net, MEMBER);
	faulty_restart(MEMBER);
	listings_put(MEMBER, MEMBER, 10, LISTINGS - 10, 5);
	listings_put(MEMBER, MEMBER, 10, LISTINGS - 10, 6);
	relay_interrupt(MEMBER, 0);
	faulty_await_link(MEMBER, NODE);
	net_run(faulty.net, MINUTE);
	assert_int_equal(listings_status(NODE, MEMBER).health, CATALOG_LOG_FORKED);
	end_with_old_copy();
}

static void drip_second_half(size_t node, struct gossip_job *job)
{
	if (relay_is_response(job, MEMBER) && job->to > middle &&
	    relay_make_chunk(node, MEMBER, job->from, job->from + 1, job->size, &job->wire) == 0)
		relay_delay(node, job, 20 * SECOND);
}

static void test_a_dripping_relay_does_not_keep_out_the_member(void **state)
{
	(void)state;
	outdate(OUTDATE_PLAINLY, drip_second_half);
	watch(5 * MINUTE, LISTINGS);
	end_with_member(LISTINGS);
}

static void await_chunks(unsigned count)
{
	for (uint64_t ms = 0; chunks_sent < count; ms += 10) {
		assert_in_range(ms, 0, 5 * MINUTE);
		net_run(faulty.net, 10);
	}
}

static void test_restarts_during_a_replacement_lose_nothing(void **state)
{
	(void)state;
	outdate(OUTDATE_PLAINLY, count_chunks);
	for (unsigned count = 1; count <= 3; count++) {
		chunks_sent = 0;
		await_chunks(count);
		faulty_restart(NODE);
		assert_int_equal(listings_shown(NODE, MEMBER, 0, LISTINGS), LISTINGS);
	}
	watch(2 * MINUTE, LISTINGS);
	assert_int_equal(listings_status(NODE, MEMBER).settled, new_size);
	end();
}

/* Each attempt gets a few more writes than the last, until one is enough for the replacement. */
static void test_power_cuts_during_a_replacement_leave_one_whole_copy(void **state)
{
	unsigned cuts = 0;

	(void)state;
	outdate(OUTDATE_ROUGHLY, count_chunks);
	for (uint64_t writes = 0; listings_status(NODE, MEMBER).size == old_size;
	     writes += 1 + faulty_below(4 + writes / 4)) {
		chunks_sent = 0;
		await_chunks(1);
		net_crash(faulty.net, NODE, writes);
		net_run(faulty.net, 10 * SECOND);
		cuts += !net_is_up(faulty.net, NODE);
		faulty_restart(NODE);
		assert_int_equal(listings_shown(NODE, MEMBER, 0, LISTINGS), LISTINGS);
		assert_true(listings_are_sound(NODE, MEMBER));
	}
	assert_in_range(cuts, 3, 100);
	assert_int_equal(listings_status(NODE, MEMBER).settled, new_size);
	end();
}

static struct catalog_span restore_text(const void *arg, uint64_t index,
					const struct catalog_log_entry *entry)
{
	if (index == 0)
		return catalog_buffer_span(arg);
	return entry != NULL && entry->kind != CATALOG_ENTRY_WITHDRAW
		       ? entry->bytes
		       : (struct catalog_span){NULL, 0};
}

static void send_erased_text(size_t node, struct gossip_job *job)
{
	if (relay_is_response(job, MEMBER))
		liar_rewrite(catalog_store_codec(net_store(faulty.net, node)), restore_text,
			     &erased_text, &job->wire);
}

static void test_a_replacement_gives_an_archive_no_erased_text_back(void **state)
{
	(void)state;
	outdate(OUTDATE_PLAINLY, send_erased_text);
	catalog_store_keep_history(net_store(faulty.net, NODE), true);
	watch(2 * MINUTE, LISTINGS);
	assert_int_equal(listings_status(NODE, MEMBER).settled, new_size);
	end();
}

TEST_MAIN("replace", cmocka_unit_test(test_a_relay_cannot_remove_a_log),
	  cmocka_unit_test(test_a_host_cannot_remove_the_logs_of_its_members),
	  cmocka_unit_test(test_a_stalled_replacement_gives_way_to_an_extension),
	  cmocka_unit_test(test_an_honest_relay_replaces_the_copy),
	  cmocka_unit_test(test_a_replacement_that_hides_a_listing_is_rejected),
	  cmocka_unit_test(test_an_unfinished_replacement_changes_nothing),
	  cmocka_unit_test(test_an_erasure_applies_although_the_replacement_is_unfinished),
	  cmocka_unit_test(test_a_restart_drops_the_spool),
	  cmocka_unit_test(test_a_cut_off_drops_the_spool),
	  cmocka_unit_test(test_a_fork_drops_the_spool),
	  cmocka_unit_test(test_a_dripping_relay_does_not_keep_out_the_member),
	  cmocka_unit_test(test_restarts_during_a_replacement_lose_nothing),
	  cmocka_unit_test(test_power_cuts_during_a_replacement_leave_one_whole_copy),
	  cmocka_unit_test(test_a_replacement_gives_an_archive_no_erased_text_back))
