/* Entries that only a later version understands: every node carries them as it does all others. */
#include "tests/test.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/upkeep/audit.h"
#include "catalog/model/edition.h"
#include "catalog/ledger/log/back.h"
#include "catalog/ledger/publish/prover.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/ledger/publish/receipt.h"
#include "catalog/base/unpack.h"
#include "tests/catalog/pair.h"

#define IDS   12
#define STEPS 60
#define KINDS 3
#define SEED  20261220

static const enum catalog_entry_kind later[KINDS] = {
	CATALOG_ENTRY_NEWEST + 1, CATALOG_ENTRY_NEWEST + 2, CATALOG_ENTRY_KIND_MAX};

/* What the member said last of each id, in each of the later kinds: 0 for nothing. */
static unsigned said[KINDS][IDS];

static uint64_t seed;

static unsigned draw(unsigned below)
{
	seed ^= seed << 13;
	seed ^= seed >> 7;
	seed ^= seed << 17;
	return (unsigned)(seed % below);
}

static int set_up(void **state)
{
	const char *given = getenv("TEST_SEED");
	struct pair *pair = pair_new();

	seed = given != NULL ? strtoull(given, NULL, 10) : SEED;
	print_message("TEST_SEED=%" PRIu64 "\n", seed);
	memset(said, 0, sizeof said);
	*state = pair;
	return 0;
}

static int tear_down(void **state)
{
	pair_free(*state);
	return 0;
}

/* --- what happens ----------------------------------------------------------------------------- */

/* A batch of the member's, which runs a later version. */
static void publish(struct pair *pair, unsigned step)
{
	unsigned kind = draw(KINDS + 2), id = draw(IDS);
	int64_t time_s = 1000 + step;
	char what[32];

	(void)snprintf(what, sizeof what, "%u", step); /* it fits */
	if (kind < KINDS) {
		pair_append(pair, later[kind], id, what, time_s);
		said[kind][id] = step;
	} else {
		pair_publish(pair, id, 1 + draw(3), what, time_s);
		if (draw(4) == 0)
			pair_withdraw(pair, id, draw(2) == 0, time_s);
	}
}

static void prune(struct pair *pair, size_t store, int64_t before_s)
{
	size_t count = 1;

	while (count > 0)
		assert_int_equal(catalog_prune_step(pair->stores[store], before_s, &count), 0);
}

/* --- what must be so -------------------------------------------------------------------------- */

/* What a version that knows the kinds reads from what is stored already. */
static void assert_said(struct pair *pair, size_t store)
{
	struct catalog_buffer bytes = {0};
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	for (size_t kind = 0; kind < KINDS; kind++) {
		for (unsigned i = 0; i < IDS; i++) {
			struct catalog_entry entry;
			struct catalog_unpack body;
			char id[32], text[32];
			int r;

			(void)snprintf(id, sizeof id, "dataset-%u", i); /* it fits */
			r = catalog_log_newest(txn, PAIR_SELF, later[kind], id, &bytes, &entry);
			assert_int_equal(r, said[kind][i] == 0 ? -ENOENT : 0);
			if (r != 0)
				continue;
			body = catalog_unpack_of(entry.body);
			catalog_unpack_text(&body, text, sizeof text);
			assert_int_equal(strtoul(text, NULL, 10), said[kind][i]);
		}
	}
	catalog_store_end(txn);
	catalog_buffer_close(&bytes);
}

/* Nothing is damaged, and as many entries as ret_others are of kinds that we do not know. */
static void assert_sound(struct pair *pair, size_t store, uint64_t *ret_others)
{
	const struct catalog_member *member = catalog_charter_member(pair->charter, PAIR_SELF);
	struct catalog_audit_finding finding;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	assert_int_equal(catalog_audit_log(txn, pair->charter, member, NULL, NULL, &finding), 0);
	catalog_store_end(txn);
	if (finding.class != CATALOG_AUDIT_NOTHING)
		fail_msg("store %zu: %s", store, finding.text);
	*ret_others = finding.others;
}

/* The newest entry of each later thing is proven to whoever has the charter. */
static void assert_provable(struct pair *pair, size_t store)
{
	struct catalog_receipt_trust trust = {.charter = pair->charter};
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	for (unsigned i = 0; i < IDS; i++) {
		struct catalog_receipt_outcome outcome;
		char id[32], why[CATALOG_RECEIPT_WHY_BYTES] = "";
		struct catalog_buffer bytes = {0};
		struct catalog_receipt receipt;
		enum catalog_entry_kind kind;
		uint64_t index;

		(void)snprintf(id, sizeof id, "dataset-%u", i); /* it fits */
		if (catalog_log_find_other(txn, PAIR_SELF, id, &index, &kind) != 0)
			continue;
		assert_int_equal(catalog_prover_entry(txn, PAIR_SELF, index, &bytes), 0);
		assert_int_equal(catalog_receipt_init(&receipt, catalog_buffer_span(&bytes), why),
				 0);
		assert_int_equal(catalog_receipt_verify(&receipt, &trust, &outcome, why), 0);
		assert_int_equal(outcome.claim, CATALOG_RECEIPT_OTHER);
		assert_int_equal(outcome.entry.kind, kind);
		assert_int_equal(outcome.newest, index);
		assert_string_equal(outcome.id, id);
		catalog_receipt_close(&receipt);
		catalog_buffer_close(&bytes);
	}
	catalog_store_end(txn);
}

struct back {
	const struct catalog_member *member;
	uint64_t size;
};

static int go_back(struct catalog_txn *txn, void *arg)
{
	const struct back *back = arg;

	return catalog_log_back_to(txn, back->member, back->size);
}

/* --- tests ------------------------------------------------------------------------------------ */

static void test_a_chain_of_nodes_carries_what_none_understands(void **state)
{
	struct pair *pair = *state;
	uint64_t others[PAIR_STORES];

	for (unsigned step = 1; step <= STEPS; step++) {
		publish(pair, step);
		if (draw(3) == 0) /* a node of the chain lets superseded entries go */
			prune(pair, draw(PAIR_STORES), 1000 + (int64_t)draw(step));
		if (draw(3) > 0)
			continue;
		assert_int_equal(pair_pull(pair, 0, 1, draw(3), NULL), 0);
		assert_int_equal(pair_pull(pair, 1, 2, 0, NULL), 0);
		pair_assert_equal(pair, 0, 1);
		pair_assert_equal(pair, 1, 2);
	}
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	assert_int_equal(pair_pull(pair, 1, 2, 0, NULL), 0);
	for (size_t i = 0; i < PAIR_STORES; i++) {
		pair_assert_equal(pair, 0, i);
		assert_said(pair, i);
		assert_provable(pair, i);
		assert_sound(pair, i, &others[i]);
		assert_true(others[i] > 0);
	}
}

static void test_superseded_ones_go_and_the_newest_stay(void **state)
{
	struct pair *pair = *state;
	uint64_t before, after;

	for (unsigned i = 1; i <= 5; i++) {
		pair_append(pair, later[0], 1, i % 2 == 0 ? "even" : "odd", 1000 + i);
		pair_append(pair, later[1], 1, i % 2 == 0 ? "even" : "odd", 1000 + i);
	}
	assert_sound(pair, 0, &before);
	assert_int_equal(before, 10);
	prune(pair, 0, 5000);
	assert_sound(pair, 0, &after);
	assert_int_equal(after, 2);
	/* Who joins now gets what is left, and comes to the same view. */
	assert_int_equal(pair_pull(pair, 0, 2, 0, NULL), 0);
	pair_assert_equal(pair, 0, 2);
}

static void test_a_log_steps_back_over_them_and_on(void **state)
{
	struct pair *pair = *state;
	struct back back = {.member = catalog_charter_member(pair->charter, PAIR_SELF)};
	struct catalog_log_status then, now;

	pair_publish(pair, 0, 3, "one", 1000);
	pair_append(pair, later[0], 1, "first", 1001);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	then = pair_status(pair, 1);
	back.size = then.size;
	pair_append(pair, later[0], 1, "second", 1002);
	pair_append(pair, later[2], 2, "another", 1003);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	assert_int_equal(catalog_store_write(pair->stores[1], go_back, &back), 0);
	now = pair_status(pair, 1);
	assert_true(catalog_hash_equal(&now.view_root, &then.view_root));
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	pair_assert_equal(pair, 0, 1);
}

static void test_a_log_tells_what_its_node_runs(void **state)
{
	struct pair *pair = *state;
	struct catalog_edition edition;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[1], &txn), 0);
	assert_int_equal(catalog_log_edition(txn, PAIR_SELF, &edition), 0);
	catalog_store_end(txn);
	assert_false(edition.is_known);
	pair_publish(pair, 0, 3, "one", 1000);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	assert_int_equal(catalog_store_begin(pair->stores[1], &txn), 0);
	assert_int_equal(catalog_log_edition(txn, PAIR_SELF, &edition), 0);
	catalog_store_end(txn);
	assert_true(edition.is_known);
	assert_int_equal(edition.number, CATALOG_EDITION);
	assert_string_equal(edition.version, PACKAGE_VERSION);
	assert_true(catalog_edition_is_ours(&edition));
}

#define AN_EDITION_TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

TEST_MAIN("catalog/model/edition",
	  AN_EDITION_TEST(test_a_chain_of_nodes_carries_what_none_understands),
	  AN_EDITION_TEST(test_superseded_ones_go_and_the_newest_stay),
	  AN_EDITION_TEST(test_a_log_steps_back_over_them_and_on),
	  AN_EDITION_TEST(test_a_log_tells_what_its_node_runs))
