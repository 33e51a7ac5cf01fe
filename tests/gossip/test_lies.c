/* Every way in which a peer can show another catalogue than the member signed: it is found out,
 * told so, kept out for a while, and another peer is asked. */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/log/row.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/ledger/log/runs.h"
#include "gossip/job.h"
#include "gossip/pull_state.h"
#include "gossip/score.h"
#include "gossip/state.h"
#include "tests/gossip/world.h"
#include "tests/sim/liar.h"

#define STEPS 2000000ul

enum { PUBLISHER, LIAR, NEWCOMER, NODES };

/* What the publisher's log holds. */
enum {
	PUTS = 100,      /* entries 0 to 99, then a state entry */
	CHANGED = 101,   /* a newer version of listing 30 */
	WITHDRAWN = 103, /* listing 5 */
	SIZE = 105,
};

static void withdraw(struct world *world, const char *id)
{
	const uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {5};
	struct catalog_publisher *publisher;

	assert_int_equal(catalog_publisher_new(world_store(world, PUBLISHER), world_charter(world),
					       PUBLISHER, world_secret(world, PUBLISHER),
					       &publisher),
			 0);
	assert_int_equal(catalog_publisher_withdraw(publisher, id, CATALOG_PUBLISHER_WITHDRAW, NULL,
						    1, salt),
			 0);
	assert_int_equal(catalog_publisher_flush(publisher, 1, salt), 0);
	catalog_publisher_free(publisher);
	world_published(world, PUBLISHER);
}

/* The publisher and the liar hold the same; the newcomer is down. */
static struct world *begin(uint64_t seed)
{
	struct world_options options = {.seed = seed, .node_count = NODES, .is_plain = true};
	struct world *world = world_new(&options);

	world_kill(world, NEWCOMER);
	world_publish(world, PUBLISHER, 0, PUTS);
	world_publish(world, PUBLISHER, 30, 1);
	withdraw(world, "dataset-5");
	assert_true(world_settle(world, STEPS));
	assert_int_equal(world_status(world, LIAR, PUBLISHER).size, SIZE);
	return world;
}

/* The newcomer reaches the liar alone, and then the publisher, too. */
static void assert_found_out(struct world *world, const char *lie)
{
	struct gossip_score_entry out[NODES];
	size_t before = strlen(world_counts(world)->reasons);
	struct catalog_log_status held, signed_;

	world_part(world, PUBLISHER, NEWCOMER, true);
	world_start(world, NEWCOMER);
	world_pass(world, 60000);
	assert_int_equal(
		gossip_score_look(world_node(world, NEWCOMER), world_now_ms(world), out, NODES), 1);
	assert_int_equal(out[0].member, LIAR);
	printf("%s: %s\n", lie, out[0].reason);
	assert_non_null(strstr(world_counts(world)->reasons + before, out[0].reason));
	held = world_status(world, NEWCOMER, PUBLISHER);
	assert_int_equal(held.health, CATALOG_LOG_GOOD);

	world_part(world, PUBLISHER, NEWCOMER, false);
	world_pass(world, 700000); /* its pause for the publisher, which it could not reach, ends */
	held = world_status(world, NEWCOMER, PUBLISHER);
	signed_ = world_status(world, PUBLISHER, PUBLISHER);
	assert_int_equal(held.size, SIZE);
	assert_int_equal(held.live, PUTS - 1);
	assert_true(catalog_hash_equal(&held.view_root, &signed_.view_root));
	assert_int_equal(world_counts(world)->notices, 0); /* nobody blames the publisher */
	world_free(world);
}

/* --- lies about what is current --------------------------------------------------------------- */

/* Drop an entry as if it had been superseded: a hash of its subtree is all that is shown. */
static int hide_body(struct catalog_txn *txn, void *arg)
{
	const uint64_t *index = arg;
	struct catalog_runs_sequence entries = catalog_log_row_entries(PUBLISHER);
	int r = catalog_runs_drop(txn, &entries, *index);

	return r != 0 ? r : catalog_prune_collapse(txn, PUBLISHER, *index);
}

static void hide(struct world *world, uint64_t index)
{
	assert_int_equal(catalog_store_write(world_store(world, LIAR), hide_body, &index), 0);
}

static void test_who_hides_what_is_current_is_found_out(void **state)
{
	static const struct {
		const char *lie;
		uint64_t hidden[2];
		size_t count;
	} lies[] = {
		{"a put is hidden", {17}, 1},
		{"a withdrawal is hidden", {WITHDRAWN}, 1},
		{"an older version is shown for the newest", {CHANGED}, 1},
		{"one is brought back while another is hidden", {WITHDRAWN, 10}, 2},
		{"a subtree's hash stands for current entries", {16, 17}, 2},
	};

	(void)state;
	for (size_t i = 0; i < sizeof lies / sizeof *lies; i++) {
		struct world *world = begin(40 + i);

		for (size_t k = 0; k < lies[i].count; k++)
			hide(world, lies[i].hidden[k]);
		assert_found_out(world, lies[i].lie);
	}
}

static void test_a_stale_checkpoint_moves_nobody_back(void **state)
{
	struct world_options options = {.seed = 50, .node_count = NODES};
	struct world *world = world_new(&options);

	(void)state;
	world_publish(world, PUBLISHER, 0, PUTS);
	assert_true(world_settle(world, STEPS));
	world_kill(world, LIAR);
	world_keep(world, LIAR);
	world_start(world, LIAR);
	world_publish(world, PUBLISHER, 30, 1);
	assert_true(world_settle(world, STEPS));
	world_kill(world, LIAR);
	world_restore(world, LIAR);
	world_part(world, PUBLISHER, LIAR, true);
	world_part(world, PUBLISHER, NEWCOMER, true);
	assert_int_equal(world_status(world, LIAR, PUBLISHER).target_size, PUTS + 1);
	world_start(world, LIAR);
	for (unsigned i = 0; i < 500; i++) {
		world_pass(world, 100);
		assert_int_equal(world_status(world, NEWCOMER, PUBLISHER).target_size, PUTS + 3);
	}
	assert_int_equal(world_status(world, LIAR, PUBLISHER).size, PUTS + 3);
	world_free(world);
}

/* --- lies on the way ------------------------------------------------------------------------- */

struct tongue {
	enum liar_lie lie;
	struct gossip_random random;
	struct catalog_buffer kept;
};

static void speak(void *arg, struct catalog_buffer *wire)
{
	struct tongue *tongue = arg;

	liar_change(tongue->lie, &tongue->random, NULL, wire, &tongue->kept);
}

static void test_who_changes_what_it_sends_is_found_out(void **state)
{
	static const char *const lies[LIAR_LIES] = {[LIAR_REORDER] = "entries change places",
						    [LIAR_TRUNCATE] = "the end is missing",
						    [LIAR_REPLACE] = "one stands for another",
						    [LIAR_FLIP] = "a bit is changed"};

	(void)state;
	for (size_t i = 0; i < LIAR_LIES; i++) {
		struct tongue tongue = {.lie = (enum liar_lie)i, .random = {i + 1}};
		struct world *world;

		if (lies[i] == NULL)
			continue;
		world = begin(60 + i);
		world_lie(world, LIAR, speak, &tongue);
		assert_found_out(world, lies[i]);
		catalog_buffer_close(&tongue.kept);
	}
}

static void name_unknown_log(void *arg, struct catalog_buffer *wire)
{
	(void)arg;
	assert_int_equal(wire->bytes[2], PUBLISHER); /* after the array header and the version */
	wire->bytes[2] = NODES;
}

static void test_a_chunk_of_an_unknown_log_is_refused(void **state)
{
	struct world *world = begin(70);

	(void)state;
	world_lie(world, LIAR, name_unknown_log, NULL);
	assert_found_out(world, "the log is unknown");
}

static bool is_committing(struct world *world, size_t node)
{
	const struct gossip_pull *pull = world_node(world, node)->pull;

	for (size_t i = 0; i < GOSSIP_PULL_SLOTS; i++)
		if (pull->slots[i].state == GOSSIP_PULL_TAKEN)
			return true;
	return false;
}

/* Let the newcomer commit what the liar sent, and the liar say goodbye before it is judged: the
 * link is there until its socket is closed, but pull knows the peer no longer. */
static void lie_and_leave(struct world *world)
{
	struct gossip_action action;
	struct gossip_node *node;
	uint64_t due_ms;

	world_hold(world, NEWCOMER, true);
	while (!is_committing(world, NEWCOMER)) {
		(void)world_work(world, NEWCOMER);
		world_pass(world, 1);
	}
	world_hold(world, NEWCOMER, false);
	node = world_node(world, NEWCOMER);
	assert_int_equal(node->link_count, 1);
	gossip_link_close(node->links[0], GOSSIP_BOOK_CLOSED, "it says goodbye");
	(void)gossip_node_next(node, world_now_ms(world), &action, &due_ms); /* one that is lost */
	assert_false(node->links[0]->is_joined);
	assert_true(is_committing(world, NEWCOMER));
	while (is_committing(world, NEWCOMER))
		(void)world_step(world);
	world_part(world, LIAR, NEWCOMER, true);
	world_pass(world, 1);
	world_part(world, LIAR, NEWCOMER, false);
}

static void test_who_lies_and_takes_its_leave_is_remembered(void **state)
{
	struct tongue tongue = {.lie = LIAR_FLIP, .random = {7}};
	struct gossip_score_entry out[NODES];
	struct world *world = begin(80);

	(void)state;
	world_lie(world, LIAR, speak, &tongue);
	world_part(world, PUBLISHER, NEWCOMER, true);
	world_start(world, NEWCOMER);
	lie_and_leave(world); /* it may have meant another history: once */
	assert_int_equal(
		gossip_score_look(world_node(world, NEWCOMER), world_now_ms(world), out, NODES), 0);
	lie_and_leave(world);
	assert_int_equal(
		gossip_score_look(world_node(world, NEWCOMER), world_now_ms(world), out, NODES), 1);
	assert_int_equal(out[0].member, LIAR);
	assert_int_equal(out[0].offences, 1);
	assert_string_equal(out[0].reason, "chunk does not match the signed root hash");
	world_part(world, PUBLISHER, NEWCOMER, false);
	world_pass(world, 700000);
	assert_int_equal(world_status(world, NEWCOMER, PUBLISHER).size, SIZE);
	catalog_buffer_close(&tongue.kept);
	world_free(world);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_who_hides_what_is_current_is_found_out),
		cmocka_unit_test(test_a_stale_checkpoint_moves_nobody_back),
		cmocka_unit_test(test_who_changes_what_it_sends_is_found_out),
		cmocka_unit_test(test_a_chunk_of_an_unknown_log_is_refused),
		cmocka_unit_test(test_who_lies_and_takes_its_leave_is_remembered),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
