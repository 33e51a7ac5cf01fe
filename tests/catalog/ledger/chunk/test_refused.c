/* A member signs logs and checkpoints that break the rules.  Each refusal must leave every table of
 * the store as it was. */
#include "tests/catalog/forging.h"
#include "tests/catalog/pair.h"

#include <errno.h>

#include "catalog/ledger/chunk/chunk.h"
#include "catalog/ledger/chunk/spool.h"
#include "catalog/ledger/log/batch.h"

enum { FROM, TO }; /* of the pair's stores */

#define LEAVES_MAX 16

/* The entries of a log, which a test may change before they are signed. */
struct history {
	size_t size;
	struct catalog_buffer entries[LEAVES_MAX];
	struct catalog_hash leaves[LEAVES_MAX];
};

static struct pair *pair;
static struct history history;

/* The history has 15 listings and a state entry. */
static int set_up(void **)
{
	struct catalog_txn *txn;

	pair = pair_new();
	pair_publish(pair, 0, LEAVES_MAX - 1, "rice", 100);
	history = (struct history){.size = LEAVES_MAX};
	OK(catalog_store_begin(pair->stores[FROM], &txn));
	for (size_t i = 0; i < LEAVES_MAX; i++) {
		OK(catalog_log_read(txn, PAIR_SELF, i, &history.entries[i]));
		catalog_merkle_leaf(catalog_buffer_span(&history.entries[i]), &history.leaves[i]);
	}
	catalog_store_end(txn);
	return 0;
}

static int tear_down(void **)
{
	for (size_t i = 0; i < LEAVES_MAX; i++)
		catalog_buffer_close(&history.entries[i]);
	pair_free(pair);
	return 0;
}

static struct catalog_hash digest_in(struct catalog_txn *txn)
{
	struct catalog_buffer all = {0};
	struct catalog_hash hash;

	for (enum catalog_table table = 0; table < CATALOG_TABLE_COUNT; table++) {
		struct catalog_cursor *cursor;
		struct catalog_span key, value;
		int r;

		OK(catalog_pack_number(&all, table));
		OK(catalog_store_cursor_open(txn, table, &cursor));
		for (r = catalog_store_cursor_last(cursor, &key, &value); r == 0;
		     r = catalog_store_cursor_prev(cursor, &key, &value)) {
			OK(catalog_pack_bin(&all, key.bytes, key.len));
			OK(catalog_pack_bin(&all, value.bytes, value.len));
		}
		assert_int_equal(r, -ENOENT);
		catalog_store_cursor_close(cursor);
	}
	catalog_hash_of(all.bytes, all.len, &hash);
	catalog_buffer_close(&all);
	return hash;
}

static struct catalog_hash digest(void)
{
	struct catalog_hash hash;
	struct catalog_txn *txn;

	OK(catalog_store_begin(pair->stores[TO], &txn));
	hash = digest_in(txn);
	catalog_store_end(txn);
	return hash;
}

static void assert_same(struct catalog_hash before, struct catalog_hash after)
{
	assert_memory_equal(before.bytes, after.bytes, sizeof before.bytes);
}

static struct catalog_entry entry_at(size_t index)
{
	struct catalog_entry entry;

	OK(catalog_entry_decode(catalog_buffer_span(&history.entries[index]), &entry));
	return entry;
}

static void replace(size_t index, const struct catalog_entry *entry)
{
	struct catalog_buffer bytes = {0};

	OK(catalog_entry_encode(entry, &bytes));
	catalog_buffer_close(&history.entries[index]);
	history.entries[index] = bytes;
	catalog_merkle_leaf(catalog_buffer_span(&bytes), &history.leaves[index]);
}

/* Start another history, which differs in its first entry. */
static void diverge(void)
{
	struct catalog_entry entry = entry_at(0);

	entry.salt[0]++;
	replace(0, &entry);
}

static struct pair_news sign(size_t size)
{
	struct pair_news news = {.checkpoint.size = size};

	catalog_checkpoint_origin(catalog_charter_federation(pair->charter), "moh",
				  news.checkpoint.origin);
	catalog_merkle_root(history.leaves, size, &news.checkpoint.root);
	OK(catalog_checkpoint_sign(&news.checkpoint, &pair->secret, &news.note));
	return news;
}

static void announce(size_t size)
{
	struct pair_news news = sign(size);

	history.size = size;
	OK(pair_hear(pair, TO, &news));
}

static int read_leaves(void *, unsigned level, uint64_t index, struct catalog_hash *ret_hash)
{
	catalog_merkle_root(history.leaves + (index << level), (size_t)1 << level, ret_hash);
	return 0;
}

typedef void receiver(struct catalog_store *, const struct catalog_charter *,
		      const struct catalog_chunk *const *, size_t, int *);

/* Send a subtree of the announced history.  A closed entry is sent as its hash. */
static int send_subtree(receiver *receive, unsigned level, uint64_t from)
{
	struct forged_frame frame = {
		.log = PAIR_SELF, .size = history.size, .from = from, .level = level};
	struct catalog_buffer items = {0}, wire;
	struct catalog_chunk *chunk;
	int r;

	OK(catalog_merkle_prove_range(level, from >> level, history.size, read_leaves, NULL,
				      frame.proof, &frame.proof_count));
	OK(catalog_pack_array(&items, 1U << level));
	for (size_t i = from; i < from + (1U << level); i++) {
		const struct catalog_buffer *entry = &history.entries[i];

		if (entry->len == 0)
			forge_hash(history.leaves[i].bytes, sizeof history.leaves[i].bytes, &items);
		else
			OK(catalog_pack_bin(&items, entry->bytes, entry->len));
	}
	wire = forge_chunk(&frame, &items);
	OK(catalog_chunk_new(catalog_buffer_span(&wire), &chunk));
	receive(pair->stores[TO], pair->charter, (const struct catalog_chunk *const *)&chunk, 1,
		&r);
	catalog_chunk_free(chunk);
	catalog_buffer_close(&wire);
	return r;
}

static void assert_history_refused(int code)
{
	struct catalog_hash before;

	announce(LEAVES_MAX);
	before = digest();
	assert_int_equal(send_subtree(catalog_chunk_commit_all, 4, 0), code);
	assert_same(before, digest());
}

static void test_the_unchanged_history_is_accepted(void **)
{
	struct catalog_hash before, after;

	announce(LEAVES_MAX);
	before = digest();
	OK(send_subtree(catalog_chunk_commit_all, 4, 0));
	pair_assert_equal(pair, FROM, TO);
	after = digest();
	assert_false(catalog_hash_equal(&before, &after));
}

static void test_a_state_entry_has_no_predecessor(void **)
{
	struct catalog_entry entry = entry_at(LEAVES_MAX - 1);

	entry.prev = 0;
	replace(LEAVES_MAX - 1, &entry);
	assert_history_refused(-EPROTO);
}

static void test_a_state_entry_needs_a_state(void **)
{
	struct catalog_entry entry = entry_at(LEAVES_MAX - 1);

	entry.body = (struct catalog_span){(const uint8_t *)"\x80", 1};
	replace(LEAVES_MAX - 1, &entry);
	assert_history_refused(-EPROTO);
}

static void test_a_state_entry_has_the_root_of_the_view(void **)
{
	const struct catalog_state wrong = {.live = LEAVES_MAX - 1, .view_root = {{1}}};
	struct catalog_entry entry = entry_at(LEAVES_MAX - 1);
	struct catalog_buffer body = {0};

	OK(catalog_entry_encode_state(&wrong, &body));
	entry.body = catalog_buffer_span(&body);
	replace(LEAVES_MAX - 1, &entry);
	catalog_buffer_close(&body);
	assert_history_refused(-EPROTO);
}

static void test_a_log_ends_with_a_state_entry(void **)
{
	struct catalog_entry entry = entry_at(0);

	entry.id[0] = 'x';
	replace(LEAVES_MAX - 1, &entry);
	assert_history_refused(-EPROTO);
}

/* The sender may be a relay, so the error does not blame the member. */
static void test_the_last_state_entry_cannot_be_a_hash(void **)
{
	history.entries[LEAVES_MAX - 1].len = 0;
	assert_history_refused(-ENODATA);
}

static void test_a_chunk_of_another_history_empties_the_spool(void **)
{
	uint64_t size = 0;
	struct catalog_txn *txn;

	announce(8);
	OK(send_subtree(catalog_spool_add, 2, 0));
	diverge();
	announce(LEAVES_MAX);
	assert_int_equal(send_subtree(catalog_spool_add, 2, 4), -EAGAIN);
	OK(catalog_store_begin(pair->stores[TO], &txn));
	OK(catalog_spool_size(txn, PAIR_SELF, &size));
	catalog_store_end(txn);
	assert_int_equal(size, 0);
	assert_int_equal(pair_status(pair, TO).size, 0);
}

/* The following tests compare the tables inside the transaction, because its caller may commit it
 * after a refusal. */

static int keep_rivals(struct catalog_txn *txn, void *)
{
	struct pair_news first = sign(8), rival;
	struct catalog_hash before;

	diverge();
	rival = sign(8);
	OK(catalog_log_keep(txn, PAIR_SELF, &first.checkpoint, catalog_buffer_span(&first.note)));
	before = digest_in(txn);
	assert_int_equal(catalog_log_keep(txn, PAIR_SELF, &rival.checkpoint,
					  catalog_buffer_span(&rival.note)),
			 -EPROTO);
	assert_same(before, digest_in(txn));
	catalog_buffer_close(&first.note);
	catalog_buffer_close(&rival.note);
	return 0;
}

static void test_an_earlier_checkpoint_is_not_replaced_by_its_rival(void **)
{
	announce(LEAVES_MAX);
	OK(catalog_store_write(pair->stores[TO], keep_rivals, NULL));
}

static int offer_to_forked_log(struct catalog_txn *txn, void *)
{
	const struct catalog_member *member = catalog_charter_member(pair->charter, PAIR_SELF);
	struct pair_news earlier = sign(8), attested = sign(LEAVES_MAX);
	struct catalog_log_batch *batch;
	struct catalog_hash before;

	OK(catalog_log_mark(txn, PAIR_SELF, CATALOG_LOG_FORKED));
	before = digest_in(txn);
	assert_int_equal(catalog_log_keep(txn, PAIR_SELF, &earlier.checkpoint,
					  catalog_buffer_span(&earlier.note)),
			 -EROFS);
	attested.checkpoint.attested_s = 200;
	assert_int_equal(catalog_log_attest(txn, PAIR_SELF, &attested.checkpoint,
					    catalog_buffer_span(&attested.note), 200),
			 -EROFS);
	OK(catalog_log_batch_new(txn, CATALOG_LOG_BATCH_ROOT_LATER, &batch));
	assert_int_equal(catalog_log_batch_append_pruned(batch, member, 0, &history.leaves[0]),
			 -EROFS);
	catalog_log_batch_free(batch);
	assert_same(before, digest_in(txn));
	catalog_buffer_close(&earlier.note);
	catalog_buffer_close(&attested.note);
	return 0;
}

static void test_a_forked_log_takes_no_checkpoint_or_hash(void **)
{
	announce(LEAVES_MAX);
	OK(catalog_store_write(pair->stores[TO], offer_to_forked_log, NULL));
}

static int check_another_tree(struct catalog_txn *txn, void *)
{
	const struct catalog_member *member = catalog_charter_member(pair->charter, PAIR_SELF);
	struct catalog_log_batch *batch;
	struct catalog_hash before;

	OK(catalog_log_batch_new(txn, CATALOG_LOG_BATCH_ROOT_LATER, &batch));
	OK(catalog_log_batch_append_pruned(batch, member, 4, &history.leaves[0]));
	OK(catalog_log_batch_finish(batch));
	catalog_log_batch_free(batch);
	before = digest_in(txn);
	assert_int_equal(catalog_log_check(txn, PAIR_SELF), -EKEYREJECTED);
	assert_same(before, digest_in(txn));
	return 0;
}

static void test_a_tree_with_another_root_fails_its_check(void **)
{
	announce(LEAVES_MAX);
	OK(catalog_store_write(pair->stores[TO], check_another_tree, NULL));
}

#define REFUSED_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/ledger/refused", REFUSED_TEST(test_the_unchanged_history_is_accepted),
	  REFUSED_TEST(test_a_state_entry_has_no_predecessor),
	  REFUSED_TEST(test_a_state_entry_needs_a_state),
	  REFUSED_TEST(test_a_state_entry_has_the_root_of_the_view),
	  REFUSED_TEST(test_a_log_ends_with_a_state_entry),
	  REFUSED_TEST(test_the_last_state_entry_cannot_be_a_hash),
	  REFUSED_TEST(test_a_chunk_of_another_history_empties_the_spool),
	  REFUSED_TEST(test_an_earlier_checkpoint_is_not_replaced_by_its_rival),
	  REFUSED_TEST(test_a_forked_log_takes_no_checkpoint_or_hash),
	  REFUSED_TEST(test_a_tree_with_another_root_fails_its_check))
