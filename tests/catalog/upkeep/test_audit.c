#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/upkeep/audit.h"
#include "catalog/upkeep/audit_repair.h"
#include "catalog/search/index/index.h"
#include "catalog/search/index/later.h"
#include "catalog/search/index/segment.h"
#include "catalog/ledger/log/prune.h"
#include "gossip/random.h"
#include "tests/founder.h"
#include "tests/catalog/pair.h"
#include "tests/catalog/taking.h"

#define DAMAGED 1 /* the store that is damaged; [0] is whole */

static int set_up(void **state)
{
	struct pair *pair = pair_new();

	*state = pair;
	for (unsigned round = 0; round < 6; round++) { /* it comes to know every checkpoint */
		pair_publish(pair, 20 * round, 90, round % 2 == 0 ? "even" : "odd", 100 + round);
		assert_int_equal(pair_pull(pair, 0, DAMAGED, 0, NULL), 0);
	}
	pair_withdraw(pair, 5, false, 200);
	assert_int_equal(pair_pull(pair, 0, DAMAGED, 0, NULL), 0);
	return 0;
}

static int tear_down(void **state)
{
	pair_free(*state);
	return 0;
}

static struct catalog_audit_finding audit(struct pair *pair, size_t store)
{
	const struct catalog_member *member = catalog_charter_member(pair->charter, PAIR_SELF);
	struct catalog_audit_finding finding;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	assert_int_equal(catalog_audit_log(txn, pair->charter, member, NULL, NULL, &finding), 0);
	catalog_store_end(txn);
	assert_true((finding.class == CATALOG_AUDIT_NOTHING) == (finding.text[0] == '\0'));
	return finding;
}

struct repair {
	struct pair *pair;
	struct catalog_audit_finding finding;
	uint64_t size;
};

static int repair_body(struct catalog_txn *txn, void *arg)
{
	struct repair *repair = arg;
	int r = catalog_audit_repair_log(txn, repair->pair->charter,
					 catalog_charter_member(repair->pair->charter, PAIR_SELF),
					 &repair->finding, &repair->size);

	return r != 0 ? r : catalog_audit_repair_index(txn, repair->pair->charter);
}

/* Repair, pull what is missing from the whole store, and everything is as it was. */
static uint64_t mend(struct pair *pair, const struct catalog_audit_finding *finding)
{
	struct repair repair = {pair, *finding, 0};

	assert_int_equal(catalog_store_write(pair->stores[DAMAGED], repair_body, &repair), 0);
	assert_int_equal(audit(pair, DAMAGED).class, CATALOG_AUDIT_NOTHING);
	assert_int_equal(pair_pull(pair, 0, DAMAGED, 0, NULL), 0);
	pair_assert_equal(pair, 0, DAMAGED);
	assert_int_equal(audit(pair, DAMAGED).class, CATALOG_AUDIT_NOTHING);
	return repair.size;
}

/* --- damage ----------------------------------------------------------------------------------- */

struct flip {
	enum catalog_table table;
	size_t row;  /* counted from the first whose key begins with the log, if keys do */
	size_t byte; /* of the value */
	bool is_of_log;
};

static int flip_body(struct catalog_txn *txn, void *arg)
{
	static const uint8_t log[4] = {0, 0, 0, PAIR_SELF}, first[1] = {0};
	const struct flip *flip = arg;
	struct catalog_cursor *cursor;
	struct catalog_span key, value;
	uint8_t key_bytes[64], bytes[2000];
	int r = catalog_store_cursor_open(txn, flip->table, &cursor);

	if (r == 0)
		r = catalog_store_cursor_seek(cursor,
					      flip->is_of_log
						      ? (struct catalog_span){log, sizeof log}
						      : (struct catalog_span){first, sizeof first},
					      &key, &value);
	for (size_t i = 0; i < flip->row && r == 0; i++)
		r = catalog_store_cursor_next(cursor, &key, &value);
	assert_int_equal(r, 0);
	assert_true(key.len <= sizeof key_bytes && value.len <= sizeof bytes &&
		    flip->byte < value.len);
	memcpy(key_bytes, key.bytes, key.len);
	memcpy(bytes, value.bytes, value.len);
	key.bytes = key_bytes;
	value.bytes = bytes;
	catalog_store_cursor_close(cursor);
	bytes[flip->byte] ^= 0x10;
	return catalog_store_put(txn, flip->table, key, value);
}

static void damage(struct pair *pair, enum catalog_table table, size_t row, size_t byte)
{
	struct flip flip = {table, row, byte,
			    table != CATALOG_TABLE_ENTRIES && table != CATALOG_TABLE_TILES};

	assert_int_equal(catalog_store_write(pair->stores[DAMAGED], flip_body, &flip), 0);
}

static void test_a_whole_store_is_found_whole(void **state)
{
	struct pair *pair = *state;
	size_t count;

	assert_int_equal(audit(pair, 0).class, CATALOG_AUDIT_NOTHING);
	assert_int_equal(audit(pair, DAMAGED).class, CATALOG_AUDIT_NOTHING);
	assert_int_equal(audit(pair, 2).class, CATALOG_AUDIT_NOTHING); /* which holds nothing */
	assert_int_equal(catalog_prune_step(pair->stores[0], 1000, &count), 0);
	assert_true(count > 0);
	assert_int_equal(audit(pair, 0).class, CATALOG_AUDIT_NOTHING);
	assert_int_equal(pair_pull(pair, 0, 2, 0, NULL), 0);
	assert_int_equal(audit(pair, 2).class, CATALOG_AUDIT_NOTHING);
}

static void test_a_damaged_entry_is_named_and_pulled_again(void **state)
{
	struct catalog_audit_finding finding;

	damage(*state, CATALOG_TABLE_ENTRIES, 300, 20); /* not all of zstd's bits tell something */
	finding = audit(*state, DAMAGED);
	assert_int_equal(finding.class, CATALOG_AUDIT_ENTRY);
	assert_int_equal(finding.index, 300);
	/* The batches end at 91, 182, 273, ...: what is before the damage stays. */
	assert_int_equal(mend(*state, &finding), 273);
}

static void test_a_damaged_tree_is_found(void **state)
{
	struct catalog_audit_finding finding;

	damage(*state, CATALOG_TABLE_TILES, 3, 17);
	finding = audit(*state, DAMAGED);
	assert_true(finding.class == CATALOG_AUDIT_ENTRY || finding.class == CATALOG_AUDIT_TREE);
	(void)mend(*state, &finding);
}

static void test_a_damaged_checkpoint_is_found(void **state)
{
	struct catalog_audit_finding finding;

	damage(*state, CATALOG_TABLE_CHECKPOINTS, 0, 90);
	finding = audit(*state, DAMAGED);
	assert_int_equal(finding.class, CATALOG_AUDIT_CHECKPOINT);
	(void)mend(*state, &finding);
}

static void test_a_damaged_view_is_computed_anew(void **state)
{
	static const struct {
		enum catalog_table table;
		size_t row, byte;
	} cases[] = {{CATALOG_TABLE_VIEW, 20, 7}, {CATALOG_TABLE_TRIE, 2, 5}};
	struct catalog_audit_finding finding;
	struct pair *pair = *state;

	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		damage(pair, cases[i].table, cases[i].row, cases[i].byte);
		finding = audit(pair, DAMAGED);
		assert_int_equal(finding.class, CATALOG_AUDIT_VIEW);
		/* Nothing is pulled for it. */
		assert_int_equal(mend(pair, &finding), pair_status(pair, 0).size);
	}
}

static void test_a_damaged_row_of_the_log_is_found(void **state)
{
	struct catalog_audit_finding finding;

	damage(*state, CATALOG_TABLE_LOGS, 0, 7); /* its size */
	finding = audit(*state, DAMAGED);
	assert_int_not_equal(finding.class, CATALOG_AUDIT_NOTHING);
	(void)mend(*state, &finding);
}

static int clear_body(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return catalog_index_clear(txn);
}

static void test_a_lost_index_is_made_anew(void **state)
{
	struct catalog_audit_finding finding;
	struct pair *pair = *state;
	struct repair repair = {.pair = pair};

	assert_int_equal(catalog_store_write(pair->stores[DAMAGED], clear_body, NULL), 0);
	finding = audit(pair, DAMAGED);
	assert_int_equal(finding.class, CATALOG_AUDIT_INDEX);
	repair.finding.class = CATALOG_AUDIT_VIEW; /* which keeps the log */
	assert_int_equal(catalog_store_write(pair->stores[DAMAGED], repair_body, &repair), 0);
	assert_int_equal(audit(pair, DAMAGED).class, CATALOG_AUDIT_NOTHING);
	pair_assert_equal(pair, 0, DAMAGED);
}

/* The listings then have a member's number that was never given. */
static int damage_facet(struct catalog_txn *txn, void *arg)
{
	struct catalog_index_state state;

	(void)arg;
	assert_int_equal(catalog_index_segment_state_open(txn, &state), 0);
	state.values[CATALOG_INDEX_FACET_MEMBER] = 0;
	assert_int_equal(catalog_index_segment_state_save(txn, &state), 0);
	catalog_index_segment_state_close(&state);
	return 0;
}

static int defer_first_log(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return catalog_index_later_move(txn, 0, &(struct catalog_index_later_mark){0}, 0, 1);
}

static void test_facets_are_audited_once(void **state)
{
	struct pair *pair = *state;
	struct catalog_member members[2] = {
		{.index = 0, .name = "a", .title = "A", .country = "UG", .sector = "health"},
		{.index = 1, .name = "b", .title = "B", .country = "UG", .sector = "health"}};
	struct catalog_store *store = pair->stores[DAMAGED];
	struct catalog_audit_finding finding;
	struct catalog_charter *charter;
	struct catalog_secret other;
	struct catalog_txn *txn;

	members[0].key = catalog_charter_member(pair->charter, PAIR_SELF)->key;
	crypto_sign_seed_keypair(members[1].key.bytes, other.bytes, (uint8_t[32]){7});
	charter = founder_charter("Test", members, 2, &pair->secret);
	assert_int_equal(catalog_store_write(store, damage_facet, NULL), 0);
	for (uint32_t first = 0; first < 2; first++) {
		assert_int_equal(catalog_store_begin(store, &txn), 0);
		for (uint32_t log = 0; log < 2; log++) {
			assert_int_equal(catalog_audit_log(txn, charter,
							   catalog_charter_member(charter, log),
							   NULL, NULL, &finding),
					 0);
			assert_int_equal(finding.class, log == first ? CATALOG_AUDIT_INDEX
								     : CATALOG_AUDIT_NOTHING);
		}
		catalog_store_end(txn);
		assert_int_equal(catalog_store_write(store, defer_first_log, NULL), 0);
	}
	catalog_charter_free(charter);
}

static void test_any_flipped_bit_is_found_and_mended(void **state)
{
	static const enum catalog_table tables[] = {CATALOG_TABLE_ENTRIES, CATALOG_TABLE_TILES,
						    CATALOG_TABLE_VIEW, CATALOG_TABLE_TRIE,
						    CATALOG_TABLE_TREE};
	struct gossip_random random = {20261125};
	struct pair *pair = *state;

	printf("seed %llu\n", (unsigned long long)random.state);
	for (unsigned i = 0; i < 25; i++) {
		enum catalog_table table = tables[i % 5];
		struct catalog_audit_finding finding;

		damage(pair, table,
		       (size_t)gossip_random_below(&random, table == CATALOG_TABLE_TREE ? 1 : 8),
		       (size_t)gossip_random_below(&random, 9));
		finding = audit(pair, DAMAGED);
		assert_int_not_equal(finding.class, CATALOG_AUDIT_NOTHING);
		(void)mend(pair, &finding);
	}
}

/* What was erased is current again where the log is cut off before that. */
static void test_a_log_is_mended_before_an_erasure(void **state)
{
	struct catalog_audit_finding finding;
	struct pair *pair = *state;
	uint64_t size = pair_status(pair, 0).size;

	pair_withdraw(pair, 7, true, 300);
	pair_publish(pair, 200, 5, "late", 301);
	assert_int_equal(pair_pull(pair, 0, DAMAGED, 0, NULL), 0);
	finding = (struct catalog_audit_finding){
		.class = CATALOG_AUDIT_ENTRY, .index = size + 1, .text = "the data is damaged"};
	assert_int_equal(mend(pair, &finding), size);
}

static void test_a_gap_of_any_length_holds_no_repair_up(void **state)
{
	struct pair *pair = *state;
	struct repair repair = {.pair = pair, .finding.class = CATALOG_AUDIT_VIEW};
	struct catalog_log_status status;

	take(pair, 2,
	     (struct taken){.count = 1, .entries = {put_of("one", CATALOG_ENTRY_PREV_NONE)}});
	take(pair, 2, (struct taken){.from = LONG, .count = 1, .entries = {put_of("two", 0)}});
	assert_int_equal(catalog_store_write(pair->stores[2], repair_body, &repair), 0);
	status = pair_status(pair, 2);
	assert_int_equal(status.size, LONG + 1);
	assert_int_equal(status.kept, 2);
	assert_int_equal(status.live, 2);
	/* There is no checkpoint before it to go back to. */
	repair.finding =
		(struct catalog_audit_finding){.class = CATALOG_AUDIT_ENTRY, .index = LONG};
	assert_int_equal(catalog_store_write(pair->stores[2], repair_body, &repair), 0);
	assert_int_equal(pair_status(pair, 2).size, 0);
}

#define AUDIT_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/audit", AUDIT_TEST(test_a_whole_store_is_found_whole),
	  AUDIT_TEST(test_a_damaged_entry_is_named_and_pulled_again),
	  AUDIT_TEST(test_a_damaged_tree_is_found), AUDIT_TEST(test_a_damaged_checkpoint_is_found),
	  AUDIT_TEST(test_a_damaged_view_is_computed_anew),
	  AUDIT_TEST(test_a_damaged_row_of_the_log_is_found),
	  AUDIT_TEST(test_a_lost_index_is_made_anew),
	  AUDIT_TEST(test_facets_are_audited_once),
	  AUDIT_TEST(test_any_flipped_bit_is_found_and_mended),
	  AUDIT_TEST(test_a_log_is_mended_before_an_erasure),
	  AUDIT_TEST(test_a_gap_of_any_length_holds_no_repair_up))
