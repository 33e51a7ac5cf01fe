/* Store 0 is the member's, store 1 has the copy that is replaced, and store 2 is a relay's. */
#include "tests/test.h"

#include <errno.h>
#include <string.h>

#include "catalog/ledger/chunk/spool.h"
#include "catalog/ledger/chunk/spool_rows.h"
#include "catalog/ledger/log/ahead.h"
#include "catalog/ledger/log/back.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/ledger/log/row.h"
#include "catalog/search/index/subscriber.h"
#include "catalog/upkeep/audit.h"
#include "gossip/random.h"
#include "tests/catalog/pair.h"

#define COPY     1
#define RELAY    2
#define LISTINGS 300

static int set_up(void **state)
{
	*state = pair_new();
	return 0;
}

static int tear_down(void **state)
{
	pair_free(*state);
	return 0;
}

/* --- helpers ---------------------------------------------------------------------------------- */

static void prune(struct pair *pair, size_t store)
{
	size_t count;

	do
		assert_int_equal(catalog_prune_step(pair->stores[store], 100000, &count), 0);
	while (count > 0);
}

static int hide_body(struct catalog_txn *txn, void *arg)
{
	const uint64_t *index = arg;
	struct catalog_runs_sequence entries = catalog_log_row_entries(PAIR_SELF);
	int r = catalog_runs_drop(txn, &entries, *index);

	return r != 0 ? r : catalog_prune_collapse(txn, PAIR_SELF, *index);
}

/* The relay sends this entry as a hash. */
static void hide(struct pair *pair, uint64_t index)
{
	assert_int_equal(catalog_store_write(pair->stores[RELAY], hide_body, &index), 0);
}

static struct catalog_txn *begin(struct pair *pair, size_t store)
{
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	return txn;
}

static uint64_t spooled(struct pair *pair)
{
	struct catalog_txn *txn = begin(pair, COPY);
	uint64_t size;

	assert_int_equal(catalog_spool_size(txn, PAIR_SELF, &size), 0);
	catalog_store_end(txn);
	return size;
}

static uint64_t spool_bytes(struct pair *pair)
{
	struct catalog_txn *txn = begin(pair, COPY);
	uint64_t bytes;

	assert_int_equal(catalog_store_table_bytes(txn, CATALOG_TABLE_SPOOL, &bytes), 0);
	catalog_store_end(txn);
	return bytes;
}

static bool spool_has_text(struct pair *pair, uint64_t index)
{
	struct catalog_txn *txn = begin(pair, COPY);
	struct catalog_span row = {0};
	struct catalog_spool_key key;
	int r = catalog_store_get(
		txn, CATALOG_TABLE_SPOOL,
		catalog_spool_rows_key(&key, PAIR_SELF, CATALOG_SPOOL_ITEM, index), &row);

	catalog_store_end(txn);
	assert_true(r == 0 || r == -ENOENT);
	return row.len > CATALOG_SPOOL_PRUNED_BYTES;
}

static bool copy_has_text(struct pair *pair, uint64_t index)
{
	struct catalog_txn *txn = begin(pair, COPY);
	struct catalog_buffer bytes = {0};
	int r = catalog_log_read(txn, PAIR_SELF, index, &bytes);

	catalog_store_end(txn);
	catalog_buffer_close(&bytes);
	assert_true(r == 0 || r == -ENOENT);
	return r == 0;
}

static void assert_sound(struct pair *pair)
{
	struct catalog_txn *txn = begin(pair, COPY);
	struct catalog_audit_finding finding;

	assert_int_equal(catalog_audit_log(txn, pair->charter,
					   catalog_charter_member(pair->charter, PAIR_SELF), NULL,
					   NULL, &finding),
			 0);
	catalog_store_end(txn);
	if (finding.class != CATALOG_AUDIT_NOTHING)
		fail_msg("%s", finding.text);
}

static struct catalog_chunk *make_chunk(struct pair *pair, size_t sender, uint64_t from,
					uint64_t to)
{
	uint64_t size = pair_status(pair, sender).size;
	struct catalog_txn *txn = begin(pair, sender);
	struct catalog_buffer wire = {0};
	struct catalog_chunk *chunk;

	assert_int_equal(
		catalog_chunk_make(txn, PAIR_SELF, from, to < size ? to : size, size, &wire, NULL),
		0);
	catalog_store_end(txn);
	assert_int_equal(catalog_chunk_new(catalog_buffer_span(&wire), &chunk), 0);
	catalog_buffer_close(&wire);
	return chunk;
}

/* Send one chunk under the sender's checkpoint to the spool. */
static int send_chunk(struct pair *pair, size_t sender, uint64_t from, uint64_t to)
{
	struct catalog_chunk *chunk = make_chunk(pair, sender, from, to);
	int r;

	catalog_spool_add(pair->stores[COPY], pair->charter,
			  (const struct catalog_chunk *const *)&chunk, 1, &r);
	catalog_chunk_free(chunk);
	return r;
}

/* Continue the spool up to an entry, or until it has ended. */
static int send_up_to(struct pair *pair, size_t sender, uint64_t end)
{
	int r;

	do
		r = send_chunk(pair, sender, spooled(pair), end);
	while (r == 0 && spooled(pair) > 0 && spooled(pair) < end);
	return r;
}

/* The copy has the first version of each listing, and the member then changes all but ten twice. */
static void fall_behind(struct pair *pair)
{
	pair_publish(pair, 0, LISTINGS, "first", 100);
	pair_publish(pair, 10, LISTINGS - 10, "second", 200);
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_publish(pair, 10, LISTINGS - 10, "third", 300);
	pair_publish(pair, 10, LISTINGS - 10, "fourth", 400);
}

/* --- replacing -------------------------------------------------------------------------------- */

static void test_the_copy_stays_until_its_replacement_is_verified(void **state)
{
	struct pair *pair = *state;
	uint64_t size;

	fall_behind(pair);
	prune(pair, 0);
	size = pair_status(pair, 0).size;
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), -EAGAIN);
	assert_int_equal(send_up_to(pair, 0, size - 1), 0);
	assert_int_equal(spooled(pair), size - 1);
	assert_int_equal(pair_find(pair, COPY, "second"), LISTINGS - 10);
	assert_int_equal(pair_find(pair, COPY, "fourth"), 0);
	assert_sound(pair);

	assert_int_equal(send_up_to(pair, 0, size), 0);
	pair_assert_equal(pair, 0, COPY);
	assert_int_equal(pair_find(pair, COPY, "fourth"), LISTINGS - 10);
	assert_int_equal(pair_status(pair, COPY).settled, size);
	assert_int_equal(spool_bytes(pair), 0);
	assert_sound(pair);
	assert_int_equal(send_chunk(pair, 0, 0, size), -ESTALE);
}

static void test_a_replacement_that_hides_a_listing_changes_nothing(void **state)
{
	struct pair *pair = *state;
	struct catalog_log_status before, after;

	fall_behind(pair);
	assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
	hide(pair, pair_status(pair, RELAY).size - 2);
	pair_tell(pair, RELAY, COPY);
	before = pair_status(pair, COPY);
	assert_int_equal(send_up_to(pair, RELAY, UINT64_MAX), -ENODATA);
	after = pair_status(pair, COPY);
	assert_int_equal(after.size, before.size);
	assert_int_equal(after.health, CATALOG_LOG_GOOD);
	assert_int_equal(pair_find(pair, COPY, "second"), LISTINGS - 10);
	assert_int_equal(spool_bytes(pair), 0);
	assert_int_equal(send_up_to(pair, 0, UINT64_MAX), 0);
	pair_assert_equal(pair, 0, COPY);
}

/* Two honest senders have pruned differently, so their subtrees span the spool's end. */
static void test_any_sequence_of_chunks_gives_the_members_log(void **state)
{
	struct gossip_random chance = {7};
	struct pair *pair = *state;
	unsigned spans = 0;

	print_message("seed %u\n", (unsigned)chance.state);
	fall_behind(pair);
	assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
	prune(pair, 0);
	pair_tell(pair, 0, COPY);
	while (pair_status(pair, COPY).size < pair_status(pair, 0).size) {
		uint64_t from = spooled(pair), to = from + 1 + gossip_random_below(&chance, 20);

		assert_int_equal(
			send_chunk(pair, gossip_random_below(&chance, 3) > 0 ? RELAY : 0, from, to),
			0);
		spans += spooled(pair) > to;
	}
	assert_true(spans > 0);
	pair_assert_equal(pair, 0, COPY);
	assert_sound(pair);
}

static void test_a_chunk_must_continue_the_spool(void **state)
{
	struct pair *pair = *state;

	fall_behind(pair);
	assert_int_equal(send_chunk(pair, 0, 0, 4), -ESTALE); /* its checkpoint is unknown */
	pair_tell(pair, 0, COPY);
	assert_int_equal(send_up_to(pair, 0, 5), 0);
	assert_int_equal(send_chunk(pair, 0, 6, 8), -EAGAIN);
	assert_int_equal(send_chunk(pair, 0, 3, 8), -EAGAIN);
	assert_int_equal(send_chunk(pair, 0, 2, 4), -ESTALE);
	assert_int_equal(send_chunk(pair, 0, 4, 8), 0);
	assert_int_equal(spooled(pair), 8);
	assert_int_equal(send_chunk(pair, 0, 0, 2), 0);
	assert_int_equal(spooled(pair), 2);
	assert_false(spool_has_text(pair, 4));
}

static void test_another_history_replaces_nothing(void **state)
{
	struct pair *pair = *state, *twin = pair_new();
	struct catalog_store *own = pair->stores[0];

	fall_behind(pair);
	pair_publish(twin, 0, LISTINGS, "first", 100);
	pair_publish(twin, 10, 900, "other", 200);
	pair->stores[0] = twin->stores[0];
	pair_tell(pair, 0, COPY);
	assert_int_equal(send_up_to(pair, 0, UINT64_MAX), -EPROTO);
	pair->stores[0] = own;
	assert_int_equal(pair_find(pair, COPY, "second"), LISTINGS - 10);
	pair_free(twin);
}

/* --- erasures --------------------------------------------------------------------------------- */

/* The relay has listing 3, which the member then erases.  Returns the erasure's index. */
static uint64_t erase_after_relay(struct pair *pair)
{
	uint64_t erasure;

	fall_behind(pair);
	assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
	pair_tell(pair, RELAY, COPY);
	erasure = pair_status(pair, 0).size;
	pair_withdraw(pair, 3, true, 500);
	pair_publish(pair, 1000, 20, "later", 600);
	pair_tell(pair, 0, COPY);
	return erasure;
}

static void test_an_erasure_applies_when_it_enters_the_spool(void **state)
{
	struct pair *pair = *state;
	uint64_t erasure = erase_after_relay(pair);

	assert_int_equal(send_up_to(pair, RELAY, 64), 0);
	assert_int_equal(send_up_to(pair, 0, erasure), 0);
	assert_true(spool_has_text(pair, 3));
	assert_int_equal(pair_find(pair, COPY, "number3"), 1);

	assert_int_equal(send_up_to(pair, 0, erasure + 1), 0);
	assert_false(spool_has_text(pair, 3));
	assert_false(copy_has_text(pair, 3));
	assert_true(spool_has_text(pair, 4));
	assert_int_equal(pair_find(pair, COPY, "number3"), 0);
	assert_int_equal(pair_find(pair, COPY, ""), LISTINGS - 1);
	assert_sound(pair);

	/* The copy can still be extended, which ends the spool. */
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_assert_equal(pair, 0, COPY);
	assert_int_equal(spool_bytes(pair), 0);
	assert_sound(pair);
}

static void test_an_earlier_checkpoint_restores_no_erased_listing(void **state)
{
	struct pair *pair = *state;
	uint64_t erasure = erase_after_relay(pair);

	assert_int_equal(send_up_to(pair, 0, erasure + 1), 0);
	assert_int_equal(send_chunk(pair, RELAY, 0, 64), 0);
	assert_int_equal(send_up_to(pair, RELAY, UINT64_MAX), 0);
	assert_int_equal(pair_status(pair, COPY).size, erasure);
	assert_false(copy_has_text(pair, 3));
	assert_int_equal(pair_find(pair, COPY, "number3"), 0);
	assert_int_equal(pair_find(pair, COPY, ""), LISTINGS - 1);
	assert_sound(pair);
}

/* An archive ignores the lineage, so only its own record keeps the text out. */
static void test_a_relay_cannot_return_an_erased_text(void **state)
{
	struct pair *pair = *state;
	uint64_t erasure = erase_after_relay(pair);

	catalog_store_keep_history(pair->stores[COPY], true);
	catalog_store_keep_history(pair->stores[RELAY], true);
	pair_publish(pair, 3, 1, "clean", 700);
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	assert_int_equal(catalog_store_write(pair->stores[0], hide_body, &erasure), 0);
	for (unsigned round = 0; round < 2; round++) {
		pair_publish(pair, 2000 + round, 1, "new", 800);
		assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
		pair_tell(pair, RELAY, COPY);
		assert_int_equal(send_up_to(pair, RELAY, 64), 0);
		assert_false(spool_has_text(pair, 3));
		assert_true(spool_has_text(pair, 4));
		assert_int_equal(send_up_to(pair, RELAY, UINT64_MAX), 0);
		assert_false(copy_has_text(pair, 3));
		pair_assert_equal(pair, 0, COPY);
		assert_sound(pair);
	}
}

static void test_an_old_erasure_spares_the_later_version(void **state)
{
	struct pair *pair = *state;
	uint64_t clean;

	(void)erase_after_relay(pair); /* its index does not matter */
	clean = pair_status(pair, 0).size;
	pair_publish(pair, 3, 1, "clean", 700);
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_publish(pair, 2000, 20, "new", 800);
	pair_tell(pair, 0, COPY);
	assert_int_equal(send_up_to(pair, 0, clean + 10), 0);
	assert_true(spool_has_text(pair, clean));
	assert_int_equal(pair_find(pair, COPY, "clean"), 1);
}

/* --- the end of a spool ----------------------------------------------------------------------- */

static void start_spool(struct pair *pair)
{
	pair_tell(pair, 0, COPY);
	assert_int_equal(send_up_to(pair, 0, 64), 0);
	assert_true(spool_bytes(pair) > 0);
}

static int mark_body(struct catalog_txn *txn, void *arg)
{
	(void)arg; /* there is none */
	return catalog_log_mark(txn, PAIR_SELF, CATALOG_LOG_FORKED);
}

static void test_a_start_and_a_fork_delete_the_spool(void **state)
{
	struct pair *pair = *state;

	fall_behind(pair);
	start_spool(pair);
	catalog_store_close(pair->stores[COPY]);
	assert_int_equal(catalog_store_open(pair->dirs[COPY], 0, &catalog_index_subscriber,
					    &pair->stores[COPY]),
			 0);
	assert_int_equal(spool_bytes(pair), 0);
	start_spool(pair);
	assert_int_equal(catalog_store_write(pair->stores[COPY], mark_body, NULL), 0);
	assert_int_equal(spool_bytes(pair), 0);
	assert_int_equal(send_chunk(pair, 0, 0, 64), -EROFS);
}

/* --- rolling back instead --------------------------------------------------------------------- */

static int back_body(struct catalog_txn *txn, void *arg)
{
	const struct pair *pair = arg;
	uint64_t gap;
	int r = catalog_log_back_find_gap(txn, PAIR_SELF, &gap);

	return r != 0 ? r
		      : catalog_log_back_to_gap(
				txn, catalog_charter_member(pair->charter, PAIR_SELF), gap);
}

static void test_a_failed_check_keeps_the_entries_before_the_gap(void **state)
{
	struct pair *pair = *state;

	pair_publish(pair, 0, 50, "first", 100);
	pair_withdraw(pair, 3, true, 200);
	assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_publish(pair, 100, 50, "second", 300); /* from entry 53 on */
	assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
	hide(pair, 90);
	assert_int_equal(pair_pull(pair, RELAY, COPY, 1, NULL), -ENODATA);
	assert_int_equal(catalog_store_write(pair->stores[COPY], back_body, pair), 0);
	assert_int_equal(pair_status(pair, COPY).size, 90);
	assert_false(pair_status(pair, COPY).has_gap);
	assert_int_equal(pair_find(pair, COPY, "second"), 90 - 53);
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_assert_equal(pair, 0, COPY);
}

static bool has_ahead(struct pair *pair)
{
	struct catalog_txn *txn = begin(pair, COPY);
	bool has_any;

	assert_int_equal(catalog_ahead_has_any(txn, PAIR_SELF, &has_any), 0);
	catalog_store_end(txn);
	return has_any;
}

/* The relay stops before the erasure of listing 100, of which the copy has no version. */
static uint64_t erase_unknown_listing(struct pair *pair)
{
	uint64_t erasure;

	pair_publish(pair, 0, 50, "first", 100);
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_publish(pair, 100, 50, "second", 200); /* from entry 51 on */
	pair_publish(pair, 100, 2, "third", 300);
	assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
	pair_tell(pair, RELAY, COPY);
	erasure = pair_status(pair, 0).size;
	pair_withdraw(pair, 100, true, 400);
	pair_publish(pair, 200, 50, "fourth", 500);
	return erasure;
}

/* Extend the copy up to an entry, under the sender's checkpoint. */
static void extend(struct pair *pair, size_t sender, uint64_t end)
{
	int r;

	for (uint64_t size; (size = pair_status(pair, COPY).size) < end;) {
		struct catalog_chunk *chunk = make_chunk(pair, sender, size, end);

		catalog_chunk_commit_all(pair->stores[COPY], pair->charter,
					 (const struct catalog_chunk *const *)&chunk, 1, &r);
		catalog_chunk_free(chunk);
		assert_int_equal(r, 0);
	}
}

static void assert_erasure_holds(struct pair *pair, uint64_t erasure)
{
	extend(pair, RELAY, erasure);
	assert_false(copy_has_text(pair, 51));
	assert_false(copy_has_text(pair, 102));
	assert_true(copy_has_text(pair, 52));
	assert_int_equal(pair_find(pair, COPY, "number100"), 0);
	assert_int_equal(pair_find(pair, COPY, ""), 99);
	assert_sound(pair);
	assert_true(has_ahead(pair));
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_assert_equal(pair, 0, COPY);
	assert_false(has_ahead(pair));
	assert_sound(pair);
}

static void test_an_erasure_outlasts_a_rollback(void **state)
{
	struct pair *pair = *state;
	uint64_t erasure = erase_unknown_listing(pair);

	pair_tell(pair, 0, COPY);
	extend(pair, 0, 128);
	assert_int_equal(catalog_store_write(pair->stores[COPY], back_body, pair), 0);
	assert_int_equal(pair_status(pair, COPY).size, 51);
	assert_erasure_holds(pair, erasure);
}

static void test_an_erasure_outlasts_its_spool(void **state)
{
	struct pair *pair = *state;
	uint64_t erasure = erase_unknown_listing(pair);

	pair_tell(pair, 0, COPY);
	assert_int_equal(send_up_to(pair, 0, 128), 0);
	assert_erasure_holds(pair, erasure);
}

/* The copy has pruned the versions that a rollback would make current. */
static void test_no_rollback_loses_a_listing(void **state)
{
	struct pair *pair = *state;

	pair_publish(pair, 0, 50, "first", 100);
	assert_int_equal(pair_pull(pair, 0, COPY, 0, NULL), 0);
	pair_publish(pair, 0, 50, "second", 200); /* from entry 51 on */
	assert_int_equal(pair_pull(pair, 0, RELAY, 0, NULL), 0);
	hide(pair, 60);
	assert_int_equal(pair_pull(pair, RELAY, COPY, 1, NULL), -ENODATA);
	prune(pair, COPY);
	assert_int_equal(catalog_store_write(pair->stores[COPY], back_body, pair), -ENODATA);
	assert_int_equal(pair_find(pair, COPY, ""), 50);
	assert_int_equal(send_up_to(pair, 0, UINT64_MAX), 0);
	pair_assert_equal(pair, 0, COPY);
}

#define SPOOL_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/spool", SPOOL_TEST(test_the_copy_stays_until_its_replacement_is_verified),
	  SPOOL_TEST(test_a_replacement_that_hides_a_listing_changes_nothing),
	  SPOOL_TEST(test_any_sequence_of_chunks_gives_the_members_log),
	  SPOOL_TEST(test_a_chunk_must_continue_the_spool),
	  SPOOL_TEST(test_another_history_replaces_nothing),
	  SPOOL_TEST(test_an_erasure_applies_when_it_enters_the_spool),
	  SPOOL_TEST(test_an_earlier_checkpoint_restores_no_erased_listing),
	  SPOOL_TEST(test_a_relay_cannot_return_an_erased_text),
	  SPOOL_TEST(test_an_old_erasure_spares_the_later_version),
	  SPOOL_TEST(test_a_start_and_a_fork_delete_the_spool),
	  SPOOL_TEST(test_a_failed_check_keeps_the_entries_before_the_gap),
	  SPOOL_TEST(test_an_erasure_outlasts_a_rollback),
	  SPOOL_TEST(test_an_erasure_outlasts_its_spool),
	  SPOOL_TEST(test_no_rollback_loses_a_listing))
