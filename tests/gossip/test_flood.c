/* A member's node, or its log, that floods: what it makes a node hold is bounded, and what others
 * say still arrives.
 * Floods of checkpoints, attestations and proofs of forks are in test_trust, of connections in
 * test_node. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/chunk/chunk.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/ledger/log/node.h"
#include "catalog/ledger/publish/publisher.h"
#include "gossip/frame.h"
#include "gossip/message.h"
#include "tests/gossip/amending.h"
#include "tests/gossip/held.h"
#include "tests/gossip/speak.h"
#include "tests/gossip/world.h"

#define STEPS 4000000

/* --- a node that floods ----------------------------------------------------------------------- */

/* A node of a member calls node 0. */
static struct world_stranger *greet_as(struct world *world, uint32_t member, uint64_t incarnation)
{
	return speak_hello(world, 0, member, GOSSIP_MESSAGE_MEMBER_NONE, incarnation);
}

static struct world_stranger *greet(struct world *world)
{
	return greet_as(world, 1, 12345);
}

/* Say so many of a message at once, while the others go about their business; the link must end
 * with the reason, little be held until then, and what member 1 publishes then arrive at all. */
static void assert_flood_ends(const struct gossip_message *messages, size_t kinds, size_t count,
			      const char *reason)
{
	struct world_options options = {.seed = 31, .node_count = 3};
	struct world *world = world_new(&options);
	struct world_stranger *stranger;
	struct held held;

	world_publish(world, 0, 0, 20);
	world_pass(world, 60000);
	stranger = greet(world);
	for (size_t i = 0; i < count; i++)
		speak(stranger, &messages[i % kinds]);
	held = held_begin();
	for (unsigned long i = 0; i < STEPS && !world_stranger_is_closed(stranger); i++) {
		if (!world_step(world))
			world_pass(world, 1);
		held_look(&held, world, 0);
	}
	held_print(&held, reason);
	world_pass(world, 1000);
	assert_true(world_stranger_is_closed(stranger));
	assert_non_null(strstr(world_counts(world)->reasons, reason));
	world_publish(world, 1, 0, 5);
	world_pass(world, 10000);
	for (size_t i = 0; i < 3; i++)
		assert_int_equal(world_status(world, i, 1).live, 5);
	world_free(world);
}

static void test_a_flood_of_requests_ends_the_link(void **state)
{
	struct gossip_message pull = {.kind = GOSSIP_MESSAGE_PULL};

	(void)state;
	/* Of what is on its way, it believes, so that they wait. */
	pull.as.pull = (struct gossip_pull_ask){.request = 1, .to = 1, .size = 20};
	assert_flood_ends(&pull, 1, 2000, "too many pending requests");
}

static void test_a_flood_of_trails_ends_the_link(void **state)
{
	struct gossip_message trail = {.kind = GOSSIP_MESSAGE_TRAIL};

	(void)state;
	trail.as.trail.count = 1;
	trail.as.trail.steps[0].number = 5;
	assert_flood_ends(&trail, 1, 200, "too many charter comparisons");
}

static void test_digests_of_no_logs_end_the_link(void **state)
{
	static struct gossip_range range = {.count = 1};
	struct gossip_message digests = {.kind = GOSSIP_MESSAGE_DIGESTS};

	(void)state;
	for (uint32_t span = 0; span < 4; span += 3) {
		digests.as.digests = (struct gossip_digests){1, span, 1, &range};
		assert_flood_ends(&digests, 1, 1, "invalid digests message");
	}
}

static void test_a_flood_of_amendments_ends_the_link(void **state)
{
	static uint8_t bytes[GOSSIP_MESSAGE_PART_MAX];
	struct gossip_message part = {.kind = GOSSIP_MESSAGE_AMENDMENT};

	(void)state;
	/* Begun again and again; none is ever whole. */
	part.as.amendment =
		(struct gossip_amendment){1, CATALOG_AMENDMENT_BYTES_MAX, 0, {bytes, sizeof bytes}};
	assert_flood_ends(&part, 1, 200, "amendment parts received out of order");
	/* Whole, and nothing. */
	part.as.amendment = (struct gossip_amendment){1, 100, 0, {bytes, 100}};
	assert_flood_ends(&part, 1, 200, "not a valid amendment");
}

static const uint8_t long_chunk[CATALOG_CHUNK_BYTES_MAX];

static void test_a_flood_of_entries_nobody_asked_for_ends_the_link(void **state)
{
	struct gossip_message chunk = {.kind = GOSSIP_MESSAGE_CHUNK};

	(void)state;
	chunk.as.chunk.request = 7;
	chunk.as.chunk.wire = (struct catalog_span){(const uint8_t *)"entries", 7};
	assert_flood_ends(&chunk, 1, 200, "unrequested chunk");
	/* As long as one can be. */
	chunk.as.chunk.wire = (struct catalog_span){long_chunk, sizeof long_chunk};
	assert_flood_ends(&chunk, 1, 20, "unrequested chunk");
}

/* 30 MB of a member's log, as quickly as they come. */
static void test_a_flood_of_entries_is_held_a_part_at_a_time(void **state)
{
	struct world_options options = {
		.seed = 35, .node_count = 2, .is_plain = true, .text_bytes = 200000};
	struct world *world = world_new(&options);
	struct held held;

	(void)state;
	world_pass(world, 60000);
	world_part(world, 0, 1, true);
	world_publish(world, 1, 0, 150);
	world_part(world, 0, 1, false);
	held = held_begin();
	for (unsigned long i = 0; i < STEPS && world_status(world, 0, 1).live < 150; i++) {
		if (!world_step(world))
			world_pass(world, 1);
		held_look(&held, world, 0);
	}
	held_print(&held, "entries");
	assert_int_equal(world_status(world, 0, 1).live, 150);
	assert_true(held.peer > CATALOG_CHUNK_BYTES_MAX); /* it was a flood */
	world_free(world);
}

static void test_a_flood_of_refusals_and_words_costs_nothing(void **state)
{
	struct world_options options = {.seed = 32, .node_count = 3};
	struct world *world = world_new(&options);
	struct gossip_message messages[3] = {{.kind = GOSSIP_MESSAGE_NONE, .as.none = 9},
					     {.kind = GOSSIP_MESSAGE_EQUAL},
					     {.kind = GOSSIP_MESSAGE_PONG, .as.ping = 2}};
	struct world_stranger *stranger;
	uint64_t bytes;

	(void)state;
	world_publish(world, 0, 0, 20);
	world_pass(world, 60000);
	stranger = greet(world);
	world_pass(world, 5000);
	bytes = world_stranger_heard(stranger)->len;
	for (unsigned i = 0; i < 3000; i++)
		speak(stranger, &messages[i % 3]);
	world_publish(world, 1, 0, 5);
	world_pass(world, 10000);
	for (size_t i = 0; i < 3; i++)
		assert_int_equal(world_status(world, i, 1).live, 5);
	/* What it is told of the change, and no answer to each word. */
	assert_true(world_stranger_heard(stranger)->len - bytes < 8000);
	world_free(world);
}

static void settle(struct world *world)
{
	while (world_step(world)) {
	}
}

/* It says each time that it is another node, whose links are not second ones. */
static void test_a_flood_of_connections_keeps_no_other_member_out(void **state)
{
	struct world_options options = {
		.seed = 36, .node_count = 4, .starts_down = true, .incoming_links = 8};
	struct world *world = world_new(&options);
	struct world_stranger *others[4];
	struct held held = held_begin();

	(void)state;
	world_start(world, 0);
	for (uint64_t i = 0; i < 60; i++) {
		(void)greet_as(world, 1, 1000 + i);
		settle(world);
		held_look(&held, world, 0);
	}
	held_print(&held, "connections");
	assert_in_range(held.links, 1, 8);
	/* Nor when they come again. */
	for (uint64_t i = 0; i < 4; i++) {
		others[i] = greet_as(world, 2 + (uint32_t)i % 2, 2000 + i);
		settle(world);
	}
	for (size_t i = 0; i < 4; i++)
		assert_false(world_stranger_is_closed(others[i]));
	world_free(world);
}

/* --- what always waits ------------------------------------------------------------------------ */

/* A checkpoint of log 2 that its member signs, of nothing. */
static void tell_of(struct world *world, struct world_stranger *stranger, uint64_t size)
{
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_HEADS};
	struct catalog_checkpoint checkpoint = {.size = size};
	struct gossip_head head = {.log = 2, .size = size};
	struct catalog_buffer note = {0};

	catalog_checkpoint_origin(catalog_charter_federation(world_charter(world)), "node-2",
				  checkpoint.origin);
	assert_int_equal(catalog_checkpoint_sign(&checkpoint, world_secret(world, 2), &note), 0);
	head.note = catalog_buffer_span(&note);
	message.as.heads = (struct gossip_heads){1, &head};
	speak(stranger, &message);
	catalog_buffer_close(&note);
}

/* Whenever a job ends, another checkpoint waits. */
static void test_checkpoints_without_end_hold_no_entries_up(void **state)
{
	struct world_options options = {.seed = 37, .node_count = 3};
	struct world *world = world_new(&options);
	struct world_stranger *stranger;

	(void)state;
	world_pass(world, 60000);
	world_kill(world, 2);
	stranger = greet_as(world, 2, 12345);
	settle(world);
	world_hold(world, 0, true);
	tell_of(world, stranger, 1000);
	world_publish(world, 1, 0, 5);
	for (uint64_t i = 1; i <= 100; i++) {
		tell_of(world, stranger, 1000 + i);
		settle(world);
		assert_true(world_work(world, 0));
	}
	assert_false(world_stranger_is_closed(stranger));
	assert_true(world_status(world, 0, 2).target_size > 1010);
	assert_int_equal(world_status(world, 0, 1).live, 5);
	world_free(world);
}

/* Whether a node has cosigned what a stranger asked it to. */
static bool is_cosigned(struct world_stranger *stranger)
{
	const struct catalog_buffer *heard = world_stranger_heard(stranger);
	struct catalog_span rest = catalog_buffer_span(heard), bytes;
	struct gossip_frame_reader *reader;
	struct gossip_message message;
	enum gossip_lane lane;
	bool is = false;
	size_t used;

	assert_int_equal(gossip_frame_reader_new(&reader), 0);
	while (!is && gossip_frame_reader_feed(reader, rest, &used, &lane, &bytes) == 0) {
		rest = (struct catalog_span){rest.bytes + used, rest.len - used};
		assert_int_equal(gossip_message_decode(bytes, &message), 0);
		is = message.kind == GOSSIP_MESSAGE_COSIGNED && message.as.cosign.line.len > 0;
		gossip_message_close(&message);
	}
	gossip_frame_reader_free(reader);
	return is;
}

static void test_checkpoints_without_end_hold_no_witness_up(void **state)
{
	struct world_options options = {.seed = 39, .node_count = 3};
	struct gossip_message cosign = {.kind = GOSSIP_MESSAGE_COSIGN};
	struct world *world = world_new(&options);
	struct world_stranger *flood, *other;

	(void)state;
	world_publish(world, 1, 0, 5);
	world_pass(world, 60000);
	world_kill(world, 2);
	flood = greet_as(world, 2, 12345);
	other = greet_as(world, 1, 12346);
	settle(world);
	world_hold(world, 0, true);
	tell_of(world, flood, 1000);
	cosign.as.cosign = (struct gossip_cosign){.log = 1, .size = world_status(world, 0, 1).size};
	speak(other, &cosign);
	for (uint64_t i = 1; i <= 20; i++) {
		tell_of(world, flood, 1000 + i);
		settle(world);
		assert_true(world_work(world, 0));
	}
	settle(world);
	assert_true(is_cosigned(other));
	world_free(world);
}

/* Say an amendment, in one part. */
static void say_amendment(struct world_stranger *stranger, uint64_t number,
			  struct catalog_span amendment)
{
	struct gossip_message part = {.kind = GOSSIP_MESSAGE_AMENDMENT};

	assert_in_range(amendment.len, 1, GOSSIP_MESSAGE_PART_MAX);
	part.as.amendment =
		(struct gossip_amendment){number, (uint32_t)amendment.len, 0, amendment};
	speak(stranger, &part);
}

/* One says what is known again and again, so that whenever a job ends it waits; another says what
 * is new. */
static void test_a_known_amendment_without_end_holds_no_new_one_up(void **state)
{
	struct world_options options = {
		.seed = 38, .node_count = 4, .founded = 2, .starts_down = true};
	struct world *world = world_new(&options);
	struct catalog_buffer known = {0}, news = {0};
	struct world_stranger *flood, *other;

	(void)state;
	world_start(world, 0);
	write_admission(world, 0, 2, &known);
	assert_int_equal(world_amend(world, 0, catalog_buffer_span(&known)), 0);
	world_pass(world, 1000);
	write_admission(world, 0, 3, &news);
	flood = greet_as(world, 1, 12345);
	other = greet_as(world, 0, 12346);
	settle(world);
	world_hold(world, 0, true);
	say_amendment(flood, 1, catalog_buffer_span(&known));
	settle(world);
	say_amendment(other, 2, catalog_buffer_span(&news));
	for (unsigned i = 0; i < 50; i++) {
		say_amendment(flood, 1, catalog_buffer_span(&known));
		settle(world);
		assert_true(world_work(world, 0));
	}
	assert_false(world_stranger_is_closed(flood));
	assert_int_equal(catalog_charter_number(world_charter_of(world, 0)), 2);
	catalog_buffer_close(&known);
	catalog_buffer_close(&news);
	world_free(world);
}

/* --- a log that floods ------------------------------------------------------------------------ */

enum flood { MOTIONS, VOTES, NODES };

static void append(struct catalog_publisher *publisher, enum flood flood, unsigned number)
{
	static const enum catalog_entry_kind kinds[] = {CATALOG_ENTRY_MOTION, CATALOG_ENTRY_VOTE,
							CATALOG_ENTRY_NODE};
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {(uint8_t)number, (uint8_t)(number >> 8)};
	uint8_t body[] = {0xce, (uint8_t)(number >> 24), (uint8_t)(number >> 16),
			  (uint8_t)(number >> 8), (uint8_t)number};
	enum catalog_publisher_outcome outcome;
	char id[70];

	/* Of motions there are 16 places; the others are of things without end. */
	(void)snprintf(id, sizeof id, flood == MOTIONS ? "%u" : "%064x",
		       flood == MOTIONS ? number % CATALOG_MOTION_PLACES : number);
	assert_int_equal(catalog_publisher_append(publisher, kinds[flood], id,
						  (struct catalog_span){body, sizeof body}, 1, salt,
						  &outcome),
			 0);
}

static void flood_log(struct world *world, enum flood flood, unsigned batches, unsigned entries,
		      struct held *held)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};
	struct catalog_publisher *publisher;

	for (unsigned i = 0; i < batches; i++) {
		assert_int_equal(catalog_publisher_new(world_store(world, 0),
						       world_charter_of(world, 0), 0,
						       world_secret(world, 0), &publisher),
				 0);
		for (unsigned k = 0; k < entries; k++)
			append(publisher, flood, i * entries + k);
		assert_int_equal(catalog_publisher_flush(publisher, 1, salt), 0);
		catalog_publisher_free(publisher);
		world_published(world, 0);
		for (unsigned k = 0; k < 10; k++) {
			(void)world_step(world);
			held_look(held, world, 3);
		}
	}
}

/* Steps until all hold a listing that member 1 publishes in the middle of it. */
static unsigned long steps_until_heard(struct world *world, struct held *held)
{
	unsigned long steps = 0;

	world_publish(world, 1, 0, 1);
	while (steps < STEPS &&
	       (world_status(world, 2, 1).live < 1 || world_status(world, 3, 1).live < 1)) {
		if (!world_step(world))
			world_pass(world, 1);
		held_look(held, world, 3);
		steps++;
	}
	return steps;
}

static void test_a_log_that_floods_holds_nobody_up(void **state)
{
	static const char *const names[] = {"motions", "votes", "what names nodes"};

	for (enum flood flood = MOTIONS; flood <= NODES; flood++) {
		struct world_options options = {
			.seed = 33 + (uint64_t)flood, .node_count = 4, .assembles = true};
		struct world *world = world_new(&options);
		unsigned long calm, steps, rest = 0;
		struct held held;

		(void)state;
		world_pass(world, 60000);
		world_publish(world, 2, 0, 1);
		world_pass(world, 60000);
		held = held_begin();
		flood_log(world, flood, 60, 100, &held);
		steps = steps_until_heard(world, &held);
		while (world_status(world, 3, 0).size < world_status(world, 0, 0).size &&
		       rest < STEPS) {
			if (!world_step(world))
				world_pass(world, 1);
			held_look(&held, world, 3);
			rest++;
		}
		assert_true(world_settle(world, STEPS));
		for (size_t i = 0; i < 4; i++)
			assert_int_equal(world_status(world, i, 0).size,
					 world_status(world, 0, 0).size);
		calm = steps_until_heard(world, &held);
		held_print(&held, names[flood]);
		print_message("flood %u: heard after %lu steps, the flood after %lu more, a calm "
			      "one after %lu\n",
			      (unsigned)flood, steps, rest, calm);
		assert_true(steps < 20000);
		world_free(world);
	}
}

TEST_MAIN("gossip/flood", cmocka_unit_test(test_a_flood_of_requests_ends_the_link),
	  cmocka_unit_test(test_a_flood_of_trails_ends_the_link),
	  cmocka_unit_test(test_digests_of_no_logs_end_the_link),
	  cmocka_unit_test(test_a_flood_of_amendments_ends_the_link),
	  cmocka_unit_test(test_a_flood_of_entries_nobody_asked_for_ends_the_link),
	  cmocka_unit_test(test_a_flood_of_entries_is_held_a_part_at_a_time),
	  cmocka_unit_test(test_a_flood_of_refusals_and_words_costs_nothing),
	  cmocka_unit_test(test_a_flood_of_connections_keeps_no_other_member_out),
	  cmocka_unit_test(test_checkpoints_without_end_hold_no_witness_up),
	  cmocka_unit_test(test_checkpoints_without_end_hold_no_entries_up),
	  cmocka_unit_test(test_a_known_amendment_without_end_holds_no_new_one_up),
	  cmocka_unit_test(test_a_log_that_floods_holds_nobody_up))
