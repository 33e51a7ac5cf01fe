/* tests/sim/test_slots.c - whatever some peers do with requests, the changes of honest members
 * reach all honest nodes within seconds. */
#include <errno.h>

#include "gossip/pull_state.h"
#include "tests/sim/liar.h"
#include "tests/sim/listings.h"
#include "tests/sim/relay.h"
#include "tests/test.h"

#define BOUND_MS    (20 * SECOND)
#define STEP_MS     100
#define CHANGES_MAX 64

static struct change {
	size_t log;
	uint64_t size, at_ms;
} changes[CHANGES_MAX];
static size_t change_count;

static void start(struct net_options options, size_t faulty_count)
{
	change_count = 0;
	relay_forget(); /* an earlier test may have failed */
	faulty_start(options, faulty_count);
}

static void publish(size_t member, unsigned listings)
{
	assert_in_range(change_count, 0, CHANGES_MAX - 1);
	changes[change_count++] = (struct change){
		member, net_publish_many(faulty.net, member, listings), net_now_ms(faulty.net)};
}

/* Run for one step, and check that no change is late. */
static void step(void)
{
	relay_run(STEP_MS);
	for (const struct change *change = changes; change < changes + change_count; change++)
		for (size_t node = 0; node < faulty.honest_count; node++)
			if (faulty_status(node, change->log).size < change->size)
				assert_in_range(net_now_ms(faulty.net) - change->at_ms, 0,
						BOUND_MS);
}

static void end(void)
{
	assert_int_equal(faulty.honest_bans, 0);
	assert_int_equal(faulty.discards, 0);
	relay_forget();
	faulty_end();
}

/* --- slow hosts ------------------------------------------------------------------------------- */

/* A host answers every request correctly, but gives only one entry, after two seconds, when a node
 * asks for the next ones.  The later ranges wait in the node's slots, and no log is overdue. */
static void drip(size_t node, struct gossip_job *job)
{
	const struct gossip_link *link = gossip_node_link(net_gossip(faulty.net, node), job->link);

	if (!relay_is_response(job, job->log) || job->log < faulty.node_count ||
	    job->edge != NULL || link == NULL || link->member >= faulty.honest_count ||
	    job->from > faulty_status(link->member, job->log).size)
		return;
	if (relay_make_chunk(node, job->log, job->from, job->from + 1, job->size, &job->wire) == 0)
		relay_delay(node, job, 2 * SECOND);
}

static void import_on_hosts(size_t hosts, void (*tamper)(size_t node, struct gossip_job *job))
{
	const size_t honest = 4, tenants = 40;

	start((struct net_options){.seed = 1,
				   .node_count = honest + hosts,
				   .tenant_count = tenants},
	      hosts);
	faulty.tamper = tamper;
	for (size_t i = 0; i < tenants; i++)
		listings_put(honest + i % hosts, (uint32_t)(faulty.node_count + i), 0, 200, 1);
	for (uint64_t ms = 0; ms < 2 * MINUTE; ms += STEP_MS) {
		if (ms % MINUTE == 30 * SECOND)
			publish(change_count, 300);
		step();
	}
	end();
}

static void test_a_dripping_host_delays_no_other_log(void **state)
{
	(void)state;
	import_on_hosts(1, drip);
}

static void test_two_dripping_hosts_delay_no_other_log(void **state)
{
	(void)state;
	import_on_hosts(2, drip);
}

static void test_the_imports_of_a_fast_host_delay_no_other_log(void **state)
{
	(void)state;
	import_on_hosts(1, NULL);
}

/* --- a peer that never advances --------------------------------------------------------------- */

/* A member on a thin connection sends each range once, and lets its other peers wait for the copy.
 * Its first peer reports that it is fetching the log, and requests the same range for ever. */
static void test_a_peer_that_repeats_a_request_does_not_keep_the_turn(void **state)
{
	const size_t peer = 2;
	struct gossip_message request = {.kind = GOSSIP_MESSAGE_PULL, .as.pull.from = 11};
	struct gossip_node *gossip;
	uint64_t ms = 0;

	(void)state;
	start((struct net_options){.seed = 3, .node_count = 3}, 1);
	gossip = net_gossip(faulty.net, peer);
	gossip_pull_pause(gossip->pull, UINT64_MAX);
	net_kill(faulty.net, 1);
	net_thin(faulty.net, 0, 50000);
	request.as.pull.size = net_publish_many(faulty.net, 0, 600);
	request.as.pull.to = 256;
	request.as.pull.bytes = 400000;
	request.as.pull.request = gossip->pull->next_request - 1; /* so it ignores the responses */
	for (; ms < 3 * MINUTE &&
	       (ms <= 10 * SECOND || faulty_status(1, 0).size < request.as.pull.size);
	     ms += 5 * SECOND) {
		for (size_t i = 0; i < gossip->link_count; i++)
			if (gossip->links[i]->member == 0)
				relay_say(peer, gossip->links[i]->id, &request);
		if (ms == 10 * SECOND)
			faulty_restart(1);
		relay_run(5 * SECOND);
	}
	assert_in_range(ms, 0, MINUTE);
	assert_true(net_is_linked(faulty.net, 0, peer));
	end();
}

/* --- a random mix of well-formed but wrong messages ------------------------------------------- */

#define TENANTS 60

static void answer_badly(size_t node, struct gossip_job *job)
{
	if (!relay_is_response(job, job->log))
		return;
	if (job->edge == NULL && faulty_below(2) == 0)
		job->outcome = relay_make_chunk(node, job->log, job->from, job->from + 1, job->size,
						&job->wire);
	if (faulty_below(6) == 0)
		job->outcome = -ENOENT;
	else if (job->outcome == 0)
		relay_delay(node, job, faulty_below(faulty_below(3) == 0 ? MINUTE : 3 * SECOND));
}

/* Push some of the last entries of a log, and rarely wrong ones. */
static void push_any_range(size_t node, uint64_t link, uint32_t log)
{
	uint64_t size = faulty_status(node, log).size, from = size - 1 - faulty_below(8);
	struct catalog_buffer wire = {0};

	if (size >= 8 &&
	    relay_make_chunk(node, log, from, from + 1 + faulty_below(size - from), size, &wire) ==
		    0 &&
	    wire.len <= GOSSIP_MESSAGE_PUSH_MAX) {
		if (faulty_below(40) == 0)
			liar_change(LIAR_REPLACE, &faulty.random, NULL, &wire, NULL);
		relay_say(node, link,
			  &(struct gossip_message){
				  .kind = GOSSIP_MESSAGE_PUSH,
				  .as.push = {log, from, size, catalog_buffer_span(&wire)}});
	}
	catalog_buffer_close(&wire);
}

/* Claim a checkpoint that may not exist, and all or some of its entries. */
static void claim_anything(size_t node, const struct gossip_link *link, uint32_t log)
{
	struct gossip_place place = {.log = log, .target = faulty_status(node, log).target_size};

	if (faulty_below(2) == 0)
		place.target += faulty_below(500);
	place.held = faulty_below(2) == 0 ? place.target : faulty_below(place.target + 1);
	if (link->member != log && place.target > 0)
		relay_say(node, link->id,
			  &(struct gossip_message){
				  .kind = GOSSIP_MESSAGE_VECTOR,
				  .as.vector = {.is_answer = true, .count = 1, .places = &place}});
}

static void lie_once(size_t node, struct gossip_link *link)
{
	size_t logs = faulty_below(2) == 0 ? faulty.honest_count : faulty.node_count + TENANTS;
	uint32_t log = (uint32_t)faulty_below(logs);
	uint32_t next_request = net_gossip(faulty.net, link->member)->pull->next_request;
	struct gossip_message message = {0};

	switch (faulty_below(10)) {
	case 0:
		message.kind = GOSSIP_MESSAGE_EAGER;
		message.as.eager = faulty_below(2) == 0 ? net_gossip(faulty.net, node)->packing
							: (uint32_t)faulty_below(3);
		break;
	case 1:
	case 2: push_any_range(node, link->id, log); break;
	case 3: /* a refusal with a guessed number */
		message.kind = GOSSIP_MESSAGE_NONE;
		message.as.none = next_request - 1 - (uint32_t)faulty_below(40);
		break;
	case 4: /* a response to a request that has long ended */
		message.kind = next_request > 440 ? GOSSIP_MESSAGE_CHUNK : 0;
		message.as.chunk.wire =
			(struct catalog_span){net_salt(faulty.net), CATALOG_ENTRY_SALT_BYTES};
		break;
	case 5:
	case 6: claim_anything(node, link, log); break;
	default:
		if (faulty_below(180) == 0)
			gossip_link_close(link, GOSSIP_BOOK_CLOSED, "restarting");
	}
	if (message.kind != 0)
		relay_say(node, link->id, &message);
}

static void lie(size_t node)
{
	const struct gossip_node *gossip = net_gossip(faulty.net, node);

	for (int i = 0; i < 4 && gossip->link_count > 0; i++) {
		struct gossip_link *link = gossip->links[faulty_below(gossip->link_count)];

		if (link->state == GOSSIP_LINK_GREETED && link->member < faulty.honest_count)
			lie_once(node, link);
	}
}

static unsigned any_size(void)
{
	static const unsigned sizes[] = {1, 1, 1, 3, 7, 20};

	return sizes[faulty_below(sizeof sizes / sizeof *sizes)];
}

static void test_three_nodes_that_mix_wrong_messages_delay_nothing(void **state)
{
	const size_t host = 7;

	(void)state;
	start((struct net_options){.seed = 2, .node_count = 8, .tenant_count = TENANTS}, 3);
	faulty.tamper = answer_badly;
	for (uint64_t ms = 0; ms <= 2 * MINUTE + BOUND_MS; ms += STEP_MS) {
		if (ms % (3 * SECOND) == 0 && ms < 2 * MINUTE) {
			size_t member = faulty_below(faulty.honest_count);

			publish(member, any_size());
		}
		for (uint32_t i = 1; i <= TENANTS && (ms == 0 || ms == MINUTE); i++)
			listings_put(host, host + i, ms == 0 ? 0 : 20, any_size(), 1);
		for (size_t node = faulty.honest_count; node < faulty.node_count; node++)
			lie(node);
		step();
	}
	end();
}

TEST_MAIN("slots", cmocka_unit_test(test_a_dripping_host_delays_no_other_log),
	  cmocka_unit_test(test_two_dripping_hosts_delay_no_other_log),
	  cmocka_unit_test(test_the_imports_of_a_fast_host_delay_no_other_log),
	  cmocka_unit_test(test_a_peer_that_repeats_a_request_does_not_keep_the_turn),
	  cmocka_unit_test(test_three_nodes_that_mix_wrong_messages_delay_nothing))
