/* Random histories of a federation: amendments of every kind, with and without the threshold,
 * motions and votes, two amendments of one number, publishing, partitions, kills and wiped disks,
 * at several nodes in whatever order things arrive.  In the end all nodes have the same charter
 * and the same catalogue, and nobody who signed one history is taken for two.  No node ever discards
 * an amendment that has a successor, and operators replace the branches that the rules cannot resolve.
 *
 * What happens at a step depends on the seed and on what happened before, so a prefix of a history
 * is a history: of one that fails the shortest prefix that fails is printed, with how to run it.
 *   HISTORIES_SEED=n  the first seed        HISTORIES_RUNS=n   how many
 *   HISTORIES_STEPS=n steps of each         HISTORIES_SHOW=1   what happens
 */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/edition.h"
#include "tests/gossip/amending.h"
#include "tests/gossip/history.h"

#define FOUNDED 4
#define STEPS   28
#define RUNS    6
#define SETTLE  4000000

/* --- what happens ----------------------------------------------------------------------------- */

/* Where each node stands: its charter, and of each log the entries held of those known. */
static void show_nodes(struct history *h)
{
	for (size_t node = 0; node < HISTORY_NODES; node++) {
		if (world_node(h->world, node) == NULL) {
			history_show(h, "  node %zu is down\n", node);
			continue;
		}
		history_show(h, "  node %zu: amendment %llu;", node,
			     (unsigned long long)catalog_charter_number(history_charter(h, node)));
		for (uint32_t log = 0; log < HISTORY_NODES; log++) {
			struct catalog_log_status status = world_status(h->world, node, log);

			history_show(h, " %llu/%llu%s", (unsigned long long)status.size,
				     (unsigned long long)status.target_size,
				     status.health == CATALOG_LOG_GOOD ? "" : " marked");
		}
		history_show(h, "\n");
	}
}

static void restart(struct history *h, size_t node, bool is_wiped)
{
	history_show(h, "  node %zu restarts%s\n", node, is_wiped ? " with an empty disk" : "");
	if (world_node(h->world, node) != NULL)
		world_kill(h->world, node);
	if (is_wiped) {
		world_wipe(h->world, node);
		h->wiped++;
		h->final[node].number = 0;
	}
	world_start(h->world, node);
}

static void check_finality(struct history *h)
{
	for (size_t node = 0; node < HISTORY_NODES; node++) {
		const struct catalog_charter *charter = history_charter(h, node);
		uint64_t number = catalog_charter_number(charter);
		struct gossip_step *final = &h->final[node];

		if (final->number > 0 &&
		    (number <= final->number ||
		     !catalog_hash_equal(catalog_charter_hash(charter, final->number), &final->hash)))
			history_fail(h, "node %zu discarded amendment %llu", node,
				     (unsigned long long)final->number);
		if (number > 0)
			*final = (struct gossip_step){number - 1,
						      *catalog_charter_hash(charter, number - 1)};
	}
}

static void step(struct history *h, unsigned number)
{
	size_t node, other;

	h->random.state = h->seed * 1000003 + number;
	node = (size_t)history_draw(h, HISTORY_NODES);
	other = (size_t)history_draw(h, HISTORY_NODES);
	switch (history_draw(h, 16)) {
	case 0:
	case 1:
	case 2: history_amend(h, node); break;
	case 3: /* two nodes at once: of one number, if they know the same */
		history_amend(h, node);
		if (other != node)
			history_amend(h, other);
		break;
	case 4:
	case 5: history_propose(h, node); break;
	case 6:
	case 7: history_vote(h, node); break;
	case 8:
		if (other != node) {
			bool is_parted = history_draw(h, 2) == 0;

			history_show(h, "  nodes %zu and %zu are %s\n", node, other,
				     is_parted ? "parted" : "together");
			world_part(h->world, node, other, is_parted);
		}
		break;
	case 9: restart(h, node, false); break;
	case 10:
		if (node != 0) /* whoever comes back with nothing asks somebody */
			restart(h, node, history_draw(h, 4) == 0);
		break;
	default: history_publish(h, node); break;
	}
	for (uint64_t i = history_draw(h, 400); i > 0; i--) {
		check_finality(h);
		(void)world_step(h->world);
	}
	if (history_draw(h, 4) == 0)
		world_pass(h->world, history_draw(h, 30000));
	check_finality(h);
}

/* --- what must hold --------------------------------------------------------------------------- */

/* Whether what a log lacks everywhere may be lost: its member was expelled before anybody else had
 * it, or the disk that it was on is gone. */
static bool may_lack(const struct history *h, uint32_t log)
{
	const struct catalog_member *member = catalog_charter_member(history_charter(h, 0), log);

	return h->wiped > 0 || (member != NULL && member->standing == CATALOG_STANDING_EXPELLED);
}

static void compare_logs(struct history *h, size_t node)
{
	for (uint32_t log = 0; log < HISTORY_NODES; log++) {
		struct catalog_log_status a = world_status(h->world, 0, log),
					  b = world_status(h->world, node, log);

		if (a.health != CATALOG_LOG_GOOD || b.health != CATALOG_LOG_GOOD)
			history_fail(h, "log %u is marked", log);
		if (a.target_size != b.target_size || (a.size < a.target_size && !may_lack(h, log)))
			history_fail(h, "log %u is partial: %llu of %llu, %llu of %llu at node %zu",
				     log, (unsigned long long)a.size,
				     (unsigned long long)a.target_size, (unsigned long long)b.size,
				     (unsigned long long)b.target_size, node);
		if (a.size != b.size || !catalog_hash_equal(&a.root, &b.root) ||
		    !catalog_hash_equal(&a.view_root, &b.view_root))
			history_fail(h, "log %u has %llu entries at node 0 and %llu at node %zu",
				     log, (unsigned long long)a.size, (unsigned long long)b.size,
				     node);
	}
}

static void compare(struct history *h)
{
	const struct catalog_charter *first = history_charter(h, 0);
	size_t first_count;

	(void)catalog_charter_conflicts(first, &first_count);
	h->conflicts = (unsigned)first_count;
	for (size_t node = 0; node < HISTORY_NODES; node++) {
		const struct catalog_charter *charter = history_charter(h, node);

		if (world_node(h->world, node) == NULL)
			continue;
		if (!catalog_hash_equal(catalog_charter_head(first), catalog_charter_head(charter)))
			history_fail(h, "node %zu is at amendment %llu, node 0 at %llu", node,
				     (unsigned long long)catalog_charter_number(charter),
				     (unsigned long long)catalog_charter_number(first));
		else
			compare_logs(h, node);
	}
}

static bool is_expelled(const struct history *h, size_t node, size_t index)
{
	const struct catalog_member *member =
		catalog_charter_member(history_charter(h, node), (uint32_t)index);

	return member != NULL && member->standing == CATALOG_STANDING_EXPELLED;
}

/* Node 0's amendments from the first for which a node has a rival; empty if there is none. */
static struct catalog_span branch_of(const struct history *h, size_t node)
{
	const struct catalog_charter *first = history_charter(h, 0), *own = history_charter(h, node);
	struct catalog_span rest = catalog_charter_bytes(first);

	for (uint64_t i = 0; rest.len > 0 && i <= catalog_charter_number(own); i++) {
		size_t len = catalog_charter_amendment(first, i).len;

		if (!catalog_hash_equal(catalog_charter_hash(first, i), catalog_charter_hash(own, i)))
			return rest;
		rest = (struct catalog_span){rest.bytes + len, rest.len - len};
	}
	return (struct catalog_span){0};
}

/* A node may remain on another branch only if it knows of the conflict and the rules keep it there.
 * Its operator then replaces the charter. */
static void resolve(struct history *h, size_t node)
{
	size_t conflicts;

	if (branch_of(h, node).len == 0)
		return;
	(void)catalog_charter_conflicts(history_charter(h, node), &conflicts);
	(void)world_amend(h->world, node, branch_of(h, node)); /* it must change nothing */
	if (conflicts == 0 || branch_of(h, node).len == 0) {
		history_fail(h, "node %zu did not receive the branch of node 0", node);
	} else {
		assert_int_equal(catalog_charter_store_replace(world_store(h->world, node),
							       h->world->nodes[node].charter,
							       branch_of(h, node), NULL),
				 0);
		h->final[node].number = 0;
		restart(h, node, false);
	}
}

static void wait_for_retries(struct history *h)
{
	world_pass(h->world, 25 * 60 * 1000);
	check_finality(h);
}

/* The network heals.  The newcomer is admitted, or admitted again if its branch was discarded. */
static void come_together(struct history *h)
{
	for (size_t i = 0; i < HISTORY_NODES; i++)
		for (size_t k = 0; k < i; k++)
			world_part(h->world, i, k, false);
	world_calm(h->world);
	wait_for_retries(h);
	h->newcomer = FOUNDED;
	for (size_t i = 0; catalog_charter_member(history_charter(h, 0), FOUNDED) == NULL; i++) {
		assert_true(i < STEPS); /* each repetition needs a rival that only it had */
		history_amend(h, 0);
		wait_for_retries(h);
	}
	for (size_t i = 1; i < HISTORY_NODES; i++)
		resolve(h, i);
	wait_for_retries(h);
	/* An expelled member gets the charter, but no logs. */
	for (size_t i = 1; i < HISTORY_NODES; i++) {
		if (!is_expelled(h, 0, i))
			continue;
		if (!is_expelled(h, i, i) && branch_of(h, i).len == 0)
			history_fail(h, "node %zu does not know that it was expelled", i);
		world_kill(h->world, i);
	}
	if (!world_settle(h->world, SETTLE))
		history_fail(h, "they do not come to rest");
	show_nodes(h);
	compare(h);
	history_show(h, "  the last link closed: %s; the last notice: %s\n",
		     world_counts(h->world)->reason, world_counts(h->world)->notice);
}

static void upgrade(struct history *h)
{
	struct catalog_buffer amendment = {0};

	h->change->verb = CATALOG_CHANGE_EDITION;
	h->change->as.edition = CATALOG_EDITION_BALLOTS;
	write_amendment(h->world, 0, h->change, 1, &amendment, NULL);
	for (size_t node = 0; node < HISTORY_NODES; node++)
		assert_int_equal(world_amend(h->world, node, catalog_buffer_span(&amendment)), 0);
	catalog_buffer_close(&amendment);
}

/* Returns whether all held. */
static bool run(struct history *h, uint64_t seed, unsigned steps, bool is_shown)
{
	struct world_options options = {.seed = seed,
					.node_count = HISTORY_NODES,
					.founded = FOUNDED,
					.edition = 1, /* A history raises the edition itself. */
					.cut_percent = (unsigned)(seed % 3),
					.fail_percent = (unsigned)(seed % 11),
					.assembles = true};

	memset(h, 0, sizeof *h);
	h->seed = seed;
	h->is_shown = is_shown;
	h->change = calloc(1, sizeof *h->change);
	assert_non_null(h->change);
	h->world = world_new(&options);
	history_make_keys(h);
	upgrade(h);
	for (unsigned i = 0; i < steps && h->failed[0] == '\0'; i++, h->steps++)
		step(h, i);
	come_together(h);
	world_free(h->world);
	free(h->change);
	catalog_buffer_close(&h->changes);
	catalog_buffer_close(&h->note);
	return h->failed[0] == '\0';
}

static unsigned long from_environment(const char *name, unsigned long standard)
{
	const char *text = getenv(name);

	return text != NULL ? strtoul(text, NULL, 10) : standard;
}

/* The shortest prefix that fails, since what happens in it is what matters. */
static unsigned shrink(struct history *h, uint64_t seed, unsigned steps)
{
	for (unsigned i = 0; i < steps; i++)
		if (!run(h, seed, i, false))
			return i;
	return steps;
}

static void test_all_nodes_end_alike_after_any_history(void **state)
{
	unsigned long first = from_environment("HISTORIES_SEED", 1);
	unsigned long runs = from_environment("HISTORIES_RUNS", RUNS), failed = 0;
	unsigned long steps = from_environment("HISTORIES_STEPS", STEPS);
	bool is_shown = from_environment("HISTORIES_SHOW", 0) != 0;
	struct history *h = malloc(sizeof *h);
	unsigned long sums[5] = {0};

	(void)state;
	assert_non_null(h);
	for (unsigned long seed = first; seed < first + runs; seed++) {
		if (run(h, seed, (unsigned)steps, is_shown)) {
			sums[0] += h->amended;
			sums[1] += h->refused;
			sums[2] += h->published;
			sums[3] += h->voted;
			sums[4] += h->conflicts;
			if (runs <= 50 || seed % 100 == 0)
				print_message("seed %lu: %u amendments, %u refused, %u times "
					      "published, %u votes, %u conflicts\n",
					      seed, h->amended, h->refused, h->published, h->voted,
					      h->conflicts);
			continue;
		}
		failed++;
		print_message("seed %lu: %s\n", seed, h->failed);
		steps = shrink(h, seed, (unsigned)steps);
		(void)run(h, seed, (unsigned)steps, false);
		print_message("  shortest: HISTORIES_SHOW=1 HISTORIES_RUNS=1 HISTORIES_SEED=%lu "
			      "HISTORIES_STEPS=%lu tests/gossip/test_histories\n  %s\n",
			      seed, steps, h->failed);
		steps = from_environment("HISTORIES_STEPS", STEPS);
	}
	print_message("%lu histories: %lu amendments, %lu refused, %lu times published, %lu votes, "
		      "%lu conflicts; %lu failed\n",
		      runs, sums[0], sums[1], sums[2], sums[3], sums[4], failed);
	free(h);
	assert_int_equal(failed, 0);
}

TEST_MAIN("gossip/histories", cmocka_unit_test(test_all_nodes_end_alike_after_any_history))
