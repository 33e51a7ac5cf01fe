/* tests/sim/test_push.c - small changes arrive without a request, and a push can do no harm. */
#include "gossip/pull_state.h"
#include "gossip/thin.h"
#include "tests/sim/faulty.h"
#include "tests/sim/liar.h"
#include "tests/sim/net_state.h"
#include "tests/test.h"

enum { RECEIVER, SENDER };

static unsigned responses;

static struct gossip_node *node_of(size_t node)
{
	return net_gossip(faulty.net, node);
}

static struct gossip_link *link_of(size_t node)
{
	assert_int_equal(node_of(node)->link_count, 1);
	return node_of(node)->links[0];
}

static void count_responses(size_t node, struct gossip_job *job)
{
	(void)node; /* the sender */
	responses += job->kind == GOSSIP_JOB_READ;
}

/* The sender only announces, so that the test decides what is pushed. */
static void send_nothing(size_t node, struct gossip_job *job)
{
	(void)node; /* the sender */
	if (job->kind == GOSSIP_JOB_READ)
		gossip_job_drop(job);
	for (size_t i = 0; i < job->place_count; i++)
		catalog_buffer_close(&job->places[i].fresh);
}

static void start(struct net_options options, void (*tamper)(size_t, struct gossip_job *))
{
	options.node_count = 2;
	options.seed = 1;
	faulty_start(options, 1);
	faulty.tamper = tamper;
	responses = 0;
}

static void say(size_t node, struct gossip_message message)
{
	gossip_link_say(link_of(node), &message);
	net_drain(faulty.net, node);
}

static void limit(size_t node, uint64_t bytes_s)
{
	gossip_thin_limit(node_of(node), &(struct gossip_thin_limits){.all_bytes_s = bytes_s},
			  net_now_ms(faulty.net));
	net_drain(faulty.net, node);
	net_run(faulty.net, SECOND);
}

/* Publish one short listing, and return whether it arrived without a response to a request. */
static bool is_pushed(void)
{
	unsigned before = responses;

	net_publish(faulty.net, SENDER);
	assert_in_range(faulty_spread_ms(SENDER, NULL), 1, MINUTE + SECOND);
	net_run(faulty.net, SECOND);
	return responses == before;
}

/* Publish so many batches of two entries.  Returns the log's size before them. */
static uint64_t announce(unsigned batches)
{
	uint64_t from = faulty_status(SENDER, SENDER).size;

	for (unsigned i = 0; i < batches; i++)
		net_publish(faulty.net, SENDER);
	net_run(faulty.net, SECOND);
	assert_int_equal(faulty_status(RECEIVER, SENDER).size, from);
	return from;
}

/* The true push of the sender's entries from there on.  The caller closes *wire. */
static struct gossip_message make_push(uint64_t from, struct catalog_buffer *wire)
{
	uint64_t size = faulty.net->nodes[SENDER].held[SENDER], to;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(net_store(faulty.net, SENDER), &txn), 0);
	assert_int_equal(catalog_chunk_make(txn, SENDER, from, size, size, wire, &to), 0);
	catalog_store_end(txn);
	assert_int_equal(to, size);
	return (struct gossip_message){.kind = GOSSIP_MESSAGE_PUSH,
				       .as.push = {SENDER, from, size, catalog_buffer_span(wire)}};
}

/* Send a push, and return whether the receiver has its entries afterwards. */
static bool is_taken(struct gossip_message push, struct catalog_buffer *wire)
{
	push.as.push.wire = catalog_buffer_span(wire);
	say(SENDER, push);
	net_run(faulty.net, SECOND);
	catalog_buffer_close(wire);
	return faulty_status(RECEIVER, SENDER).size == push.as.push.size;
}

static bool is_true_push_taken(uint64_t from)
{
	struct catalog_buffer wire = {0};

	return is_taken(make_push(from, &wire), &wire);
}

/* --- offers ----------------------------------------------------------------------------------- */

static void test_a_small_change_is_pushed_and_a_larger_one_requested(void **state)
{
	(void)state;
	start((struct net_options){0}, count_responses);
	assert_true(is_pushed());
	net_publish_many(faulty.net, SENDER, GOSSIP_JOB_FRESH_MAX);
	assert_in_range(faulty_spread_ms(SENDER, NULL), 1, SECOND);
	assert_true(responses > 0);
	faulty_end();
}

static void test_a_leaf_neither_offers_nor_pushes(void **state)
{
	(void)state;
	start((struct net_options){.leaf = SENDER}, count_responses);
	assert_int_equal(link_of(RECEIVER)->push.packing, 0);
	assert_false(is_pushed());
	faulty_end();
}

static void test_a_traffic_limit_withdraws_the_offer_and_stops_pushes(void **state)
{
	(void)state;
	start((struct net_options){0}, count_responses);
	for (size_t node = 0; node < 2; node++) {
		limit(node, 1000000);
		assert_int_equal(link_of(1 - node)->push.packing, 0);
		assert_false(is_pushed());
		limit(node, 0);
		assert_true(is_pushed());
	}
	faulty_end();
}

static void test_a_request_that_crosses_its_push_is_refused_once(void **state)
{
	(void)state;
	start((struct net_options){0}, count_responses);
	assert_true(is_pushed());
	for (unsigned i = 0; i < 2; i++) {
		uint64_t size = faulty_status(SENDER, SENDER).size;

		say(RECEIVER, (struct gossip_message){.kind = GOSSIP_MESSAGE_PULL,
						      .as.pull = {0, SENDER, size - 2, size, size,
								  4096, 1, false}});
		net_run(faulty.net, SECOND);
		assert_int_equal(responses, i);
	}
	faulty_end();
}

/* --- guards ----------------------------------------------------------------------------------- */

static void test_a_push_without_an_offer_is_ignored(void **state)
{
	uint64_t from;

	(void)state;
	start((struct net_options){0}, send_nothing);
	limit(RECEIVER, 1000000); /* it withdraws its offer */
	from = announce(1);
	assert_false(is_true_push_taken(from));
	assert_int_equal(faulty.bans, 0);
	faulty_end();
}

static void test_a_push_of_more_than_eight_entries_is_ignored(void **state)
{
	(void)state;
	start((struct net_options){0}, send_nothing);
	for (unsigned batches = 4; batches <= 5; batches++) {
		while (faulty_status(SENDER, SENDER).size % 32 > 16) /* keep them in one subtree */
			assert_true(is_true_push_taken(announce(1)));
		assert_int_equal(is_true_push_taken(announce(batches)), batches == 4);
	}
	assert_int_equal(faulty.bans, 0);
	faulty_end();
}

static void test_a_push_with_pruned_parts_is_ignored(void **state)
{
	(void)state;
	for (unsigned is_span = 0; is_span < 2; is_span++) {
		struct catalog_store *store;
		struct catalog_buffer wire = {0};
		struct gossip_message push;

		start((struct net_options){0}, send_nothing);
		store = net_store(faulty.net, SENDER);
		push = make_push(announce(1), &wire);
		if (is_span)
			liar_prune_all(store, SENDER, push.as.push.size, &wire);
		else
			liar_hide_kind(catalog_store_codec(store), CATALOG_ENTRY_PUT, &wire);
		assert_false(is_taken(push, &wire));
		assert_int_equal(faulty.commits, 0);
		assert_int_equal(faulty_status(RECEIVER, SENDER).size, push.as.push.from);
		assert_false(is_true_push_taken(push.as.push.from)); /* it has had its try */
		faulty_end();
	}
}

/* One of them might show that the sender follows another history. */
static void test_a_push_waits_for_the_announcements_of_its_sender(void **state)
{
	uint64_t from;

	(void)state;
	start((struct net_options){0}, send_nothing);
	from = announce(1);
	link_of(RECEIVER)->heads_pending++;
	assert_false(is_true_push_taken(from));
	link_of(RECEIVER)->heads_pending--;
	net_drain(faulty.net, RECEIVER);
	assert_in_range(faulty_spread_ms(SENDER, NULL), 1, SECOND);
	faulty_end();
}

static void test_a_push_under_another_charter_is_ignored(void **state)
{
	uint64_t from;

	(void)state;
	start((struct net_options){0}, send_nothing);
	from = announce(1);
	link_of(RECEIVER)->amendment++;
	assert_false(is_true_push_taken(from));
	link_of(RECEIVER)->amendment--;
	assert_true(is_true_push_taken(from));
	faulty_end();
}

static void test_a_useless_push_cancels_no_request(void **state)
{
	struct catalog_buffer wire = {0};
	struct gossip_message push;
	uint32_t request;
	size_t ask;

	(void)state;
	start((struct net_options){0}, send_nothing);
	push = make_push(announce(1), &wire);
	request = node_of(RECEIVER)->pull->next_request - 1;
	liar_prune_all(net_store(faulty.net, SENDER), SENDER, push.as.push.size, &wire);
	assert_false(is_taken(push, &wire));
	assert_int_equal(gossip_pull_slot_of(node_of(RECEIVER)->pull, request, &ask)->state,
			 GOSSIP_PULL_ASKED);
	faulty_end();
}

static void test_a_false_or_oversized_push_is_an_offence(void **state)
{
	static const uint8_t padding[GOSSIP_MESSAGE_PUSH_MAX];

	(void)state;
	for (unsigned is_large = 0; is_large < 2; is_large++) {
		struct catalog_buffer wire = {0};
		struct gossip_message push;

		start((struct net_options){0}, send_nothing);
		push = make_push(announce(1), &wire);
		if (is_large)
			assert_int_equal(catalog_buffer_append(&wire, padding, sizeof padding), 0);
		else
			wire.len--;
		assert_false(is_taken(push, &wire));
		assert_int_equal(faulty.bans, 1);
		faulty_end();
	}
}

static void test_a_flood_of_pushes_costs_one_chunk_and_no_job(void **state)
{
	static const uint8_t junk[GOSSIP_MESSAGE_PUSH_MAX];

	(void)state;
	start((struct net_options){0}, send_nothing);
	faulty.jobs = 0;
	for (uint32_t i = 0; i < 2000; i++) {
		say(SENDER, (struct gossip_message){
				    .kind = GOSSIP_MESSAGE_PUSH,
				    .as.push = {i % 3, i % 50, i % 50 + 2, {junk, sizeof junk}}});
		net_run(faulty.net, 1);
		assert_in_range(link_of(RECEIVER)->push.wire.room, 0, 2 * sizeof junk);
	}
	assert_int_equal(faulty.jobs, 0);
	faulty_end();
}

/* --- in a federation -------------------------------------------------------------------------- */

static void push_spans(size_t node, struct gossip_job *job)
{
	for (size_t i = 0; i < job->place_count; i++) {
		struct gossip_job_place *place = &job->places[i];

		if (place->fresh.len == 0)
			continue;
		liar_prune_all(net_store(faulty.net, node), place->log, place->status.size,
			       &place->fresh);
		responses++;
	}
}

static void test_pushed_spans_discard_no_log(void **state)
{
	(void)state;
	faulty_start((struct net_options){.seed = 2, .node_count = 12}, 2);
	faulty.tamper = push_spans;
	responses = 0;
	for (size_t member = 0; member < faulty.honest_count; member++) {
		net_publish(faulty.net, member);
		assert_in_range(faulty_spread_ms(member, NULL), 1, 3 * SECOND);
	}
	assert_true(responses > 0);
	assert_int_equal(faulty.discards + faulty.honest_bans, 0);
	faulty_end();
}

TEST_MAIN("push", cmocka_unit_test(test_a_small_change_is_pushed_and_a_larger_one_requested),
	  cmocka_unit_test(test_a_leaf_neither_offers_nor_pushes),
	  cmocka_unit_test(test_a_traffic_limit_withdraws_the_offer_and_stops_pushes),
	  cmocka_unit_test(test_a_request_that_crosses_its_push_is_refused_once),
	  cmocka_unit_test(test_a_push_without_an_offer_is_ignored),
	  cmocka_unit_test(test_a_push_of_more_than_eight_entries_is_ignored),
	  cmocka_unit_test(test_a_push_with_pruned_parts_is_ignored),
	  cmocka_unit_test(test_a_push_waits_for_the_announcements_of_its_sender),
	  cmocka_unit_test(test_a_push_under_another_charter_is_ignored),
	  cmocka_unit_test(test_a_useless_push_cancels_no_request),
	  cmocka_unit_test(test_a_false_or_oversized_push_is_an_offence),
	  cmocka_unit_test(test_a_flood_of_pushes_costs_one_chunk_and_no_job),
	  cmocka_unit_test(test_pushed_spans_discard_no_log))
