/* Amendments travel between nodes, ahead of what they change. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"
#include "gossip/message.h"
#include "gossip/state.h"
#include "tests/gossip/amending.h"
#include "tests/gossip/speak.h"
#include "tests/gossip/world.h"

#define STEPS 2000000

static struct catalog_change change; /* large */

static void amend(struct world *world, size_t node)
{
	struct catalog_buffer amendment = {0};

	write_amendment(world, node, &change, 1, &amendment, NULL);
	assert_int_equal(world_amend(world, node, catalog_buffer_span(&amendment)), 0);
	catalog_buffer_close(&amendment);
}

static void admit(struct world *world, size_t node, size_t newcomer)
{
	struct catalog_buffer amendment = {0};

	write_admission(world, node, newcomer, &amendment);
	assert_int_equal(world_amend(world, node, catalog_buffer_span(&amendment)), 0);
	catalog_buffer_close(&amendment);
}

/* A line at the newest checkpoint that a node holds of a log. */
static void line_at(struct world *world, size_t node, uint32_t log, struct catalog_buffer *note)
{
	struct catalog_log_status status = world_status(world, node, log);
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(world_store(world, node), &txn), 0);
	assert_int_equal(catalog_log_checkpoint(txn, log, note), 0);
	catalog_store_end(txn);
	change.as.move.line = (struct catalog_line){status.target_size, status.target_root,
						    catalog_buffer_span(note)};
	change.as.move.member = log;
}

static void assert_all_at(struct world *world, size_t count, uint64_t number)
{
	for (size_t i = 0; i < count; i++)
		assert_int_equal(catalog_charter_number(world_charter_of(world, i)), number);
}

static void test_a_federation_of_one_admits_two_more(void **state)
{
	struct world_options options = {.seed = 1, .node_count = 3, .founded = 1};
	struct world *world = world_new(&options);

	(void)state;
	world_publish(world, 0, 0, 20);
	world_pass(world, 60000);
	assert_int_equal(world_status(world, 1, 0).size, 0); /* nobody lets it in */
	admit(world, 0, 1);
	admit(world, 0, 2);
	world_pass(world, 10 * 60 * 1000);
	assert_true(world_settle(world, STEPS));
	assert_all_at(world, 3, 2);
	assert_int_equal(world_status(world, 1, 0).live, 20);
	/* They are members now, and what they publish is everybody's. */
	for (size_t i = 1; i < 3; i++) {
		world_kill(world, i);
		world_start(world, i);
		world_publish(world, i, 0, 5);
	}
	world_pass(world, 10 * 60 * 1000);
	assert_true(world_settle(world, STEPS));
	for (size_t i = 0; i < 3; i++)
		for (uint32_t log = 0; log < 3; log++)
			assert_int_equal(world_status(world, i, log).live, log == 0 ? 20 : 5);
	world_free(world);
}

static void test_all_nodes_draw_the_same_line(void **state)
{
	for (uint64_t seed = 1; seed <= 6; seed++) {
		struct world_options options = {
			.seed = seed, .node_count = 5, .cut_percent = 2, .fail_percent = 10};
		struct world *world = world_new(&options);
		struct catalog_buffer note = {0};
		uint64_t size;

		(void)state;
		print_message("seed %llu\n", (unsigned long long)seed);
		world_publish(world, 3, 0, 30);
		world_calm(world);
		world_pass(world, 60000);
		assert_true(world_settle(world, STEPS));
		memset(&change, 0, sizeof change);
		change.verb = CATALOG_CHANGE_SUSPEND;
		line_at(world, 0, 3, &note);
		size = change.as.move.line.size;
		/* Some have taken more by the time that they hear of it, one has nothing. */
		world_publish(world, 3, 10, 40);
		for (unsigned long i = 0; i < 60 * seed; i++)
			world_step(world);
		world_kill(world, 4);
		world_wipe(world, 4);
		world_start(world, 4);
		amend(world, 0);
		world_pass(world, 20 * 60 * 1000);
		assert_true(world_settle(world, STEPS));
		assert_all_at(world, 5, 1);
		for (size_t i = 0; i < 5; i++) {
			struct catalog_log_status status = world_status(world, i, 3);

			assert_int_equal(status.size, size);
			assert_int_equal(status.target_size, size);
			assert_int_equal(status.health, CATALOG_LOG_GOOD);
			assert_int_equal(status.live, 30);
		}
		catalog_buffer_close(&note);
		world_free(world);
	}
}

static void test_a_large_amendment_comes_in_parts(void **state)
{
	struct world_options options = {.seed = 3, .node_count = 3};
	struct world *world = world_new(&options);
	struct catalog_buffer changes = {0}, body = {0}, amendment = {0};
	const struct catalog_charter *charter = world_charter_of(world, 0);
	struct catalog_signature signature;
	struct catalog_hash hash;

	(void)state;
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_ADMIT;
	for (unsigned i = 0; i < 1400; i++) {
		world_member(world, 2, &change.as.admit);
		change.as.admit.index = 1000 + i;
		snprintf(change.as.admit.name, 20, "more-%u", i);
		change.as.admit.key.bytes[0] = (uint8_t)i;
		change.as.admit.key.bytes[1] = (uint8_t)(i >> 8);
		change.as.admit.node_count = change.as.admit.address_count = 0;
		assert_int_equal(catalog_change_encode(&change, &changes), 0);
	}
	assert_int_equal(catalog_amendment_write(1, catalog_charter_head(charter), 1,
						 catalog_buffer_span(&changes), 1400, &body),
			 0);
	catalog_hash_of(body.bytes, body.len, &hash);
	catalog_amendment_sign(&hash, world_secret(world, 0), &signature);
	assert_int_equal(
		catalog_amendment_encode(catalog_buffer_span(&body), &signature, 1, &amendment), 0);
	assert_true(amendment.len > 2 * GOSSIP_MESSAGE_PART_MAX);
	assert_true(world_settle(world, STEPS));
	assert_int_equal(world_amend(world, 0, catalog_buffer_span(&amendment)), 0);
	assert_true(world_settle(world, STEPS));
	world_pass(world, 60000);
	assert_all_at(world, 3, 1);
	assert_int_equal(catalog_charter_member_count(world_charter_of(world, 2)), 1403);
	catalog_buffer_close(&changes);
	catalog_buffer_close(&body);
	catalog_buffer_close(&amendment);
	world_free(world);
}

static void test_a_rotated_key_goes_on(void **state)
{
	struct world_options options = {.seed = 4, .node_count = 4};
	struct world *world = world_new(&options);
	struct catalog_buffer note = {0};

	(void)state;
	world_publish(world, 2, 0, 10);
	world_pass(world, 60000);
	assert_true(world_settle(world, STEPS));
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_ROTATE;
	line_at(world, 0, 2, &note);
	change.as.move.key.bytes[0] =
		77; /* whose secret nobody has: the old one is of no use now */
	amend(world, 0);
	world_pass(world, 60000);
	assert_true(world_settle(world, STEPS));
	assert_all_at(world, 4, 1);
	for (size_t i = 0; i < 4; i++)
		assert_int_equal(catalog_charter_key(world_charter_of(world, i), 2, 1000)->bytes[0],
				 77);
	assert_int_equal(world_status(world, 1, 2).live, 10);
	catalog_buffer_close(&note);
	world_free(world);
}

/* Member 2 names a node of its own, which then runs in the place of the charter's and gets what
 * member 0 publishes. */
static void come_by_name(struct world *world)
{
	struct catalog_node node = {.role = CATALOG_NODE_PUBLISHER,
				    .expires_s = world_now_s(world) + 1000000};

	world_kill(world, 2);
	node.key = world_rekey(world, 2, 7);
	(void)world_rekey(world, 2, 0);
	world_start(world, 2);
	world_name(world, 2, 2, &node);
	world_pass(world, 60000);
	assert_true(world_settle(world, STEPS));
	world_kill(world, 2);
	(void)world_rekey(world, 2, 7);
	world_start(world, 2);
	world_publish(world, 0, 0, 3);
	world_pass(world, 60000);
	assert_int_equal(world_status(world, 2, 0).live, 3);
}

static void test_a_line_before_it_takes_a_node_away(void **state)
{
	struct world_options options = {.seed = 22, .node_count = 3};
	struct world *world = world_new(&options);
	struct catalog_buffer note = {0};

	(void)state;
	world_publish(world, 2, 0, 3);
	assert_true(world_settle(world, STEPS));
	memset(&change, 0, sizeof change);
	line_at(world, 0, 2, &note);
	/* A thief names his own node, and comes in with it. */
	come_by_name(world);
	/* The line is drawn before. */
	change.verb = CATALOG_CHANGE_ROTATE;
	memset(change.as.move.key.bytes, 0x5a, sizeof change.as.move.key.bytes);
	amend(world, 0);
	world_pass(world, 60000);
	assert_non_null(strstr(world_counts(world)->reasons, "is not authorised by any member"));
	world_publish(world, 0, 10, 1);
	world_pass(world, 60 * 60 * 1000);
	assert_int_equal(world_status(world, 2, 0).live, 3);
	catalog_buffer_close(&note);
	world_free(world);
}

static void test_a_suspended_member_keeps_the_charters_nodes_alone(void **state)
{
	struct world_options options = {.seed = 21, .node_count = 3};
	struct world *world = world_new(&options);
	struct catalog_buffer note = {0};

	(void)state;
	come_by_name(world);
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_SUSPEND;
	line_at(world, 0, 2, &note);
	amend(world, 0);
	world_pass(world, 60000);
	assert_non_null(strstr(world_counts(world)->reasons, "node-2 is suspended"));
	world_publish(world, 0, 10, 1);
	world_pass(world, 60 * 60 * 1000);
	assert_int_equal(world_status(world, 2, 0).live, 3);
	/* With the charter's key it reads on. */
	world_kill(world, 2);
	(void)world_rekey(world, 2, 0);
	world_start(world, 2);
	world_pass(world, 60 * 60 * 1000);
	assert_int_equal(world_status(world, 2, 0).live, 4);
	catalog_buffer_close(&note);
	world_free(world);
}

/* It was running, or begins later: it is told before it is kept out. */
static void test_an_expelled_member_hears_of_it(void **state)
{
	struct world_options options = {.seed = 6, .node_count = 5};
	struct world *world = world_new(&options);
	struct catalog_buffer note = {0};

	(void)state;
	for (size_t i = 3; i < 5; i++)
		world_publish(world, i, 0, 3);
	assert_true(world_settle(world, STEPS));
	world_kill(world, 4);
	for (uint32_t i = 3; i < 5; i++) {
		memset(&change, 0, sizeof change);
		change.verb = CATALOG_CHANGE_EXPEL;
		note.len = 0;
		line_at(world, 0, i, &note);
		amend(world, 0);
		world_pass(world, 60 * 1000);
	}
	world_start(world, 4);
	world_pass(world, 10 * 60 * 1000);
	assert_int_equal(catalog_charter_member(world_charter_of(world, 3), 3)->standing,
			 CATALOG_STANDING_EXPELLED);
	assert_int_equal(catalog_charter_member(world_charter_of(world, 4), 4)->standing,
			 CATALOG_STANDING_EXPELLED);
	assert_non_null(strstr(world_counts(world)->reasons, "member node-4 was expelled"));
	catalog_buffer_close(&note);
	world_free(world);
}

static void test_nobody_waits_for_the_word_of_an_expelled_member(void **state)
{
	struct world_options options = {.seed = 5, .node_count = 4};
	struct world *world = world_new(&options);
	struct catalog_buffer note = {0};

	(void)state;
	world_publish(world, 3, 0, 3);
	assert_true(world_settle(world, STEPS));
	world_kill(world, 3);
	world_kill(world, 1);
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_EXPEL;
	line_at(world, 0, 3, &note);
	amend(world, 0);
	world_pass(world, 10 * 60 * 1000);
	assert_int_equal(world_confirm(world, 2).needed, 2); /* it was running */
	/* One that begins by the old charter and hears of it then. */
	world_start(world, 1);
	assert_int_equal(world_confirm(world, 1).needed, 3);
	world_pass(world, 10 * 60 * 1000);
	assert_int_equal(world_confirm(world, 1).needed, 2);
	assert_true(world_confirm(world, 1).is_confirmed);
	/* And one that begins by the new one. */
	world_kill(world, 1);
	world_start(world, 1);
	assert_int_equal(world_confirm(world, 1).needed, 2);
	catalog_buffer_close(&note);
	world_free(world);
}

/* --- what was said by another charter --------------------------------------------------------- */

/* Node 0 holds 30 listings of member 1 and, beyond the checkpoint that note is of, 40 more; member
 * 3 is none yet, so that its key can become member 1's.  A node of member 2 calls. */
static struct world_stranger *call(struct world *world, struct catalog_buffer *note)
{
	struct world_stranger *stranger;

	world_start(world, 0);
	world_publish_as(world, 0, 1, 0, 30);
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_ROTATE;
	line_at(world, 0, 1, note);
	memcpy(change.as.move.key.bytes, world_secret(world, 3)->bytes + 32,
	       sizeof change.as.move.key.bytes);
	world_publish_as(world, 0, 1, 30, 40);
	gossip_node_moved(world_node(world, 0));
	world_pass(world, 1000);
	stranger = speak_hello(world, 0, 2, GOSSIP_MESSAGE_MEMBER_NONE, 12345);
	world_pass(world, 1000);
	return stranger;
}

/* It tells of a checkpoint of member 1's log. */
static void tell_of(struct world_stranger *stranger, uint64_t size,
		    const struct catalog_buffer *note)
{
	struct gossip_head head = {
		.log = 1, .size = size, .held = size, .note = catalog_buffer_span(note)};
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_HEADS, .as.heads = {1, &head}};

	speak(stranger, &message);
}

/* It says that it knows what node 0 knows of the charter. */
static void tell_amended(struct world *world, struct world_stranger *stranger)
{
	struct gossip_message known = {.kind = GOSSIP_MESSAGE_AMENDMENT};
	struct gossip_course course = world_course(world, 0);

	known.as.amendment.number = catalog_charter_number(world_charter_of(world, 0));
	known.as.amendment.part = (struct catalog_span){course.bytes, sizeof course.bytes};
	speak(stranger, &known);
}

/* The size of the last checkpoint of member 1's log that it was told of; 0: it was of none. */
static uint64_t last_told(struct world_stranger *stranger)
{
	struct catalog_span heard = catalog_buffer_span(world_stranger_heard(stranger)), bytes;
	struct gossip_frame_reader *reader;
	struct gossip_message message;
	enum gossip_lane lane;
	uint64_t size = 0;
	size_t used;

	assert_int_equal(gossip_frame_reader_new(&reader), 0);
	while (gossip_frame_reader_feed(reader, heard, &used, &lane, &bytes) == 0) {
		assert_int_equal(gossip_message_decode(bytes, &message), 0);
		for (size_t i = 0;
		     message.kind == GOSSIP_MESSAGE_HEADS && i < message.as.heads.count; i++)
			if (message.as.heads.heads[i].log == 1)
				size = message.as.heads.heads[i].size;
		gossip_message_close(&message);
		heard.bytes += used;
		heard.len -= used;
	}
	gossip_frame_reader_free(reader);
	return size;
}

/* Its log steps back when it takes the amendment: what it said before counts no more, and it is
 * told of a checkpoint that is smaller than the one that it knew. */
static void test_who_took_an_amendment_is_told_anew(void **state)
{
	struct world_options options = {
		.seed = 41, .node_count = 4, .founded = 3, .starts_down = true};
	struct world *world = world_new(&options);
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};
	struct catalog_buffer line = {0}, newest = {0};
	struct catalog_publisher *publisher;
	struct world_stranger *stranger = call(world, &line);
	uint64_t size = world_status(world, 0, 1).size;
	struct catalog_txn *txn;

	(void)state;
	assert_int_equal(catalog_store_begin(world_store(world, 0), &txn), 0);
	assert_int_equal(catalog_log_checkpoint(txn, 1, &newest), 0);
	catalog_store_end(txn);
	amend(world, 0);
	world_pass(world, 1000);
	assert_true(world_status(world, 0, 1).size < size - 30);
	tell_of(stranger, size, &newest);
	world_pass(world, 1000);
	tell_amended(world, stranger);
	world_pass(world, 1000);
	assert_int_equal(catalog_publisher_new(world_store(world, 0), world_charter_of(world, 0), 1,
					       world_secret(world, 3), &publisher),
			 0);
	assert_int_equal(catalog_publisher_withdraw(publisher, "dataset-7",
						    CATALOG_PUBLISHER_WITHDRAW, NULL, 1, salt),
			 0);
	assert_int_equal(catalog_publisher_flush(publisher, 1, salt), 0);
	catalog_publisher_free(publisher);
	gossip_node_moved(world_node(world, 0));
	world_published(world, 0);
	world_pass(world, 1000);
	assert_true(world_status(world, 0, 1).size < size);
	assert_int_equal(last_told(stranger), world_status(world, 0, 1).size);
	assert_false(world_stranger_is_closed(stranger));
	catalog_buffer_close(&line);
	catalog_buffer_close(&newest);
	world_free(world);
}

/* A checkpoint by a key that was good when it was told, and is not when it is judged; by then the
 * peer knows that, too. */
static void test_what_was_said_before_an_amendment_is_held_against_nobody(void **state)
{
	struct world_options options = {
		.seed = 42, .node_count = 4, .founded = 3, .starts_down = true};
	struct world *world = world_new(&options);
	struct catalog_checkpoint checkpoint = {.size = 1000};
	struct catalog_buffer line = {0}, note = {0};
	struct world_stranger *stranger = call(world, &line);

	(void)state;
	catalog_checkpoint_origin(catalog_charter_federation(world_charter(world)), "node-1",
				  checkpoint.origin);
	assert_int_equal(catalog_checkpoint_sign(&checkpoint, world_secret(world, 1), &note), 0);
	world_hold(world, 0, true);
	tell_of(stranger, checkpoint.size, &note);
	world_pass(world, 1000);
	amend(world, 0);
	tell_amended(world, stranger);
	world_pass(world, 1000);
	world_hold(world, 0, false);
	world_pass(world, 1000);
	assert_false(world_stranger_is_closed(stranger));
	assert_int_equal(world_counts(world)->closes, 0);
	/* Now it ought to know better. */
	tell_of(stranger, checkpoint.size, &note);
	world_pass(world, 1000);
	assert_string_equal(world_counts(world)->reason, "checkpoint not signed by its member");
	catalog_buffer_close(&line);
	catalog_buffer_close(&note);
	world_free(world);
}

/* The charter is amended by a job while the node hears its links. */
static void test_a_newcomer_may_greet_before_the_node_has_taken_the_amendment(void **state)
{
	struct world_options options = {.seed = 43, .node_count = 2, .founded = 1};
	struct gossip_message hello = {.kind = GOSSIP_MESSAGE_HELLO};
	struct world *world = world_new(&options);
	struct world_stranger *stranger;

	(void)state;
	world_kill(world, 1);
	world_pass(world, 1000);
	stranger = world_stranger_of(world, 0, 1);
	hello.as.hello.version = GOSSIP_PROTOCOL_VERSION;
	hello.as.hello.member = 1;
	hello.as.hello.incarnation = 12345;
	hello.as.hello.course = world_course(world, 0);
	speak(stranger, &hello);
	admit(world, 0, 1);
	world_stranger_rush(stranger);
	world_pass(world, 1000);
	assert_false(world_stranger_is_closed(stranger));
	speak(stranger, &hello);
	world_pass(world, 1000);
	assert_true(world_stranger_is_closed(stranger));
	assert_string_equal(world_counts(world)->reason, "duplicate hello message");
	world_free(world);
}

static void publish_details(struct world *world, size_t node, const char *body)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};
	enum catalog_publisher_outcome outcome;
	struct catalog_publisher *publisher;

	assert_int_equal(catalog_publisher_new(world_store(world, node),
					       world_charter_of(world, node), (uint32_t)node,
					       world_secret(world, node), &publisher),
			 0);
	assert_int_equal(
		catalog_publisher_append(publisher, CATALOG_ENTRY_MEMBER, CATALOG_DETAILS_ID,
					 (struct catalog_span){(const uint8_t *)body, strlen(body)},
					 world_now_s(world), salt, &outcome),
		0);
	assert_int_equal(catalog_publisher_flush(publisher, world_now_s(world), salt), 0);
	catalog_publisher_free(publisher);
	world_published(world, node);
}

/* The charter keeps the address and the key of the node that the member has given up. */
static void test_a_hosted_member_is_not_waited_for(void **state)
{
	struct world_options options = {.seed = seed_of(131), .node_count = 2};
	struct world *world = world_new(&options);

	(void)state;
	world_pass(world, 60000);
	world_publish(world, 0, 0, 5);
	for (int is_hosted = 1; is_hosted >= 0; is_hosted--) {
		publish_details(world, 1, is_hosted ? "\201\244host\241a" : "\200");
		assert_true(world_settle(world, STEPS));
		world_kill(world, 1);
		world_kill(world, 0);
		world_start(world, 0);
		world_pass(world, 60000);
		assert_int_equal(world_confirm(world, 0).is_confirmed, is_hosted);
		assert_int_equal(world_confirm(world, 0).awaited_count, !is_hosted);
		world_start(world, 1);
	}
	world_free(world);
}

static struct world *new_published_world(uint64_t seed, size_t node_count)
{
	struct world_options options = {.seed = seed_of(seed), .node_count = node_count};
	struct world *world = world_new(&options);

	world_pass(world, 60000);
	world_publish(world, 0, 0, 5);
	return world;
}

static void name_host(struct world *world, size_t node, uint32_t host)
{
	const char *name = catalog_charter_member(world_charter(world), host)->name;
	char body[80];

	snprintf(body, sizeof body, "\201\244host%c%s", (char)(0xa0 + strlen(name)), name);
	publish_details(world, node, body);
	assert_true(world_settle(world, STEPS));
}

/* Of three nodes, only node 2 has the newest batch of node 0.  Node 2 is cut off, and node 0 is
 * down with an empty store. */
static void leave_newest_batch_on_node_2(struct world *world)
{
	world_part(world, 0, 1, true);
	world_part(world, 1, 2, true);
	world_publish(world, 0, 5, 5);
	world_pass(world, 120000);
	assert_int_equal(world_status(world, 2, 0).live, 10);
	world_kill(world, 0);
	world_wipe(world, 0);
	world_part(world, 0, 2, true);
}

static void test_a_hosted_member_does_not_answer_for_another(void **state)
{
	struct world *world = new_published_world(132, 3);

	(void)state;
	name_host(world, 1, 0);
	leave_newest_batch_on_node_2(world);
	world_part(world, 0, 1, false);
	world_start(world, 0);
	world_pass(world, 60000);
	assert_int_equal(world_status(world, 0, 0).live, 5);
	assert_false(world_confirm(world, 0).is_confirmed);
	world_part(world, 0, 2, false);
	world_pass(world, 10 * 60000);
	assert_int_equal(world_status(world, 0, 0).live, 10);
	assert_true(world_confirm(world, 0).is_confirmed);
	world_free(world);
}

static void test_the_wait_for_a_former_host_begins_when_the_log_is_here(void **state)
{
	struct world *world = new_published_world(133, 3);

	(void)state;
	name_host(world, 0, 2);
	leave_newest_batch_on_node_2(world);
	world_start(world, 0);
	world_pass(world, 60000); /* without a network */
	world_part(world, 0, 1, false);
	for (int i = 0; i < 6000 && world_status(world, 0, 0).live < 5; i++)
		world_pass(world, 100);
	assert_int_equal(world_status(world, 0, 0).live, 5);
	world_pass(world, GOSSIP_CONFIRM_PATIENCE_MS - 1000);
	assert_false(world_confirm(world, 0).is_confirmed);
	world_pass(world, 2000);
	assert_true(world_confirm(world, 0).is_confirmed);
	world_free(world);
}

static void test_an_introduction_does_not_evade_a_ban(void **state)
{
	struct world *world = new_published_world(134, 2);
	struct catalog_node_key banned;

	(void)state;
	assert_true(world_settle(world, STEPS));
	world_kill(world, 1);
	world_publish(world, 0, 5, 5);
	banned = world_rekey(world, 1, 7);
	gossip_score_add(&world_node(world, 0)->score, &banned, 1, "a test", world_now_ms(world));
	(void)world_rekey(world, 1, 8);
	world_introduce(world, 1);
	world_start(world, 1);
	world_pass(world, GOSSIP_SCORE_PAUSE_MS / 2);
	assert_int_equal(world_status(world, 1, 0).live, 5);
	world_pass(world, 10 * 60000);
	assert_int_equal(world_status(world, 1, 0).live, 10);
	world_free(world);
}

static bool awaits_hello(const struct gossip_node *node)
{
	return node->link_count > 0 && node->links[0]->state == GOSSIP_LINK_OPEN &&
	       gossip_channel_is_open(node->links[0]->channel);
}

/* A peer that believes the number in the hello ignores all comparisons. */
static void test_an_amendment_between_the_hellos_is_reported(void **state)
{
	struct world *world = world_new(
		&(struct world_options){.seed = 1, .node_count = 2, .edition = 1, .has_one_address = true});

	(void)state;
	world_kill(world, 1);
	memset(&change, 0, sizeof change);
	change.verb = CATALOG_CHANGE_EDITION;
	change.as.edition = 4;
	amend(world, 0);
	world_start(world, 1);
	for (unsigned i = 0; i < STEPS && !awaits_hello(world_node(world, 1)); i++)
		if (!world_step(world))
			world_pass(world, 1);
	assert_true(awaits_hello(world_node(world, 1)));
	amend(world, 1); /* the same amendment, as if from another peer */
	world_pass(world, 10000);
	assert_int_equal(world_node(world, 0)->link_count, 1);
	assert_true(gossip_amend_is_same(world_node(world, 0), world_node(world, 0)->links[0]));
	world_free(world);
}

TEST_MAIN("gossip/amend", cmocka_unit_test(test_an_amendment_between_the_hellos_is_reported),
	  cmocka_unit_test(test_a_federation_of_one_admits_two_more),
	  cmocka_unit_test(test_all_nodes_draw_the_same_line),
	  cmocka_unit_test(test_a_newcomer_may_greet_before_the_node_has_taken_the_amendment),
	  cmocka_unit_test(test_a_large_amendment_comes_in_parts),
	  cmocka_unit_test(test_a_rotated_key_goes_on),
	  cmocka_unit_test(test_who_took_an_amendment_is_told_anew),
	  cmocka_unit_test(test_what_was_said_before_an_amendment_is_held_against_nobody),
	  cmocka_unit_test(test_a_line_before_it_takes_a_node_away),
	  cmocka_unit_test(test_a_suspended_member_keeps_the_charters_nodes_alone),
	  cmocka_unit_test(test_a_hosted_member_is_not_waited_for),
	  cmocka_unit_test(test_a_hosted_member_does_not_answer_for_another),
	  cmocka_unit_test(test_the_wait_for_a_former_host_begins_when_the_log_is_here),
	  cmocka_unit_test(test_an_introduction_does_not_evade_a_ban),
	  cmocka_unit_test(test_an_expelled_member_hears_of_it),
	  cmocka_unit_test(test_nobody_waits_for_the_word_of_an_expelled_member))
