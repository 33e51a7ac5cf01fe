/* What a line takes away from a log is set aside, and comes back when it counts again: unless it
 * has expired, was erased, did not fit or is damaged. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/ledger/council/beyond.h"
#include "catalog/ledger/council/beyond_return.h"
#include "catalog/ledger/log/beyond_row.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/chunk/spool.h"
#include "catalog/ledger/log/back.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/log/row.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/search/index/subscriber.h"
#include "tests/catalog/pair.h"

#define TIME_S 1000
#define BATCH  30 /* listings; a state entry comes after them */
#define LINE   (BATCH + 1)
#define HELD   (3 * LINE)

/* No amendment of the charter's. */
static const struct catalog_beyond_cause lost = {.number = 1, .time_s = TIME_S};

/* --- what is written between two transactions of a line --------------------------------------- */

int __real_catalog_store_write(struct catalog_store *store, catalog_store_body body, void *arg);
int __wrap_catalog_store_write(struct catalog_store *store, catalog_store_body body, void *arg);

static struct {
	struct pair *pair; /* store 1 pulls from store 0 before its next write but `skip` */
	unsigned skip;
} growth;

int __wrap_catalog_store_write(struct catalog_store *store, catalog_store_body body, void *arg)
{
	struct pair *pair = growth.pair;

	if (pair != NULL && growth.skip-- == 0) {
		growth.pair = NULL;
		assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	}
	return __real_catalog_store_write(store, body, arg);
}

/* --- one store, of which a line takes two batches ----------------------------------------------
 */

static int set_up(void **state)
{
	struct pair *pair = pair_new();

	pair_publish(pair, 0, BATCH, "one", TIME_S);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	pair_publish(pair, BATCH, BATCH, "two", TIME_S);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	pair_publish(pair, 10, BATCH, "three", TIME_S);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	assert_int_equal(pair_status(pair, 0).size, HELD);
	*state = pair;
	return 0;
}

static int tear_down(void **state)
{
	pair_free(*state);
	return 0;
}

static int back_body(struct catalog_txn *txn, void *arg)
{
	const struct pair *pair = arg;

	return catalog_log_back_to(txn, catalog_charter_member(pair->charter, PAIR_SELF), LINE);
}

static void draw_line(struct pair *pair, size_t store)
{
	assert_int_equal(catalog_beyond_write(pair->stores[store], back_body, pair, &lost), 0);
	assert_int_equal(pair_status(pair, store).size, LINE);
}

static void take_back(struct pair *pair, size_t store)
{
	assert_int_equal(catalog_beyond_return_all(pair->stores[store], pair->charter), 0);
}

/* How many chunks are set aside, and in how many of them an entry's bytes hold a text. */
static size_t count_rows(struct pair *pair, size_t store, const char *text, size_t *ret_found)
{
	const struct catalog_chunk_reader reader = {catalog_store_codec(pair->stores[store]),
						    SIZE_MAX, 0};
	struct catalog_beyond_row row = {0};
	struct catalog_txn *txn;
	size_t count = 0;

	*ret_found = 0;
	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	for (; catalog_beyond_row_next(txn, &row, &row) == 0; count++) {
		struct catalog_chunk *chunk;

		assert_int_equal(catalog_chunk_read(row.chunk, &reader, &chunk), 0);
		for (size_t i = 0; i < chunk->entry_count; i++)
			*ret_found +=
				memmem(chunk->entries[i].bytes.bytes, chunk->entries[i].bytes.len,
				       text, strlen(text)) != NULL;
		catalog_chunk_free(chunk);
	}
	catalog_store_end(txn);
	return count;
}

/* --- tests ------------------------------------------------------------------------------------ */

static void test_what_counts_again_comes_back(void **state)
{
	struct pair *pair = *state;
	size_t found;

	draw_line(pair, 1);
	assert_int_equal(pair_find(pair, 1, "three"), 0);
	assert_true(count_rows(pair, 1, "three", &found) > 0);
	assert_int_equal(found, BATCH);
	catalog_store_close(pair->stores[1]);
	assert_int_equal(
		catalog_store_open(pair->dirs[1], 2, &catalog_index_subscriber, &pair->stores[1]),
		0);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
	assert_int_equal(pair_find(pair, 1, "three"), BATCH);
	assert_int_equal(count_rows(pair, 1, "three", &found), 0);
}

/* What a log is found to have lost was listed when the first copy is written. */
static void test_what_a_log_grows_by_meanwhile_is_set_aside_too(void **state)
{
	struct pair *pair = *state;

	pair_publish(pair, 0, BATCH, "four", TIME_S);
	growth.pair = pair;
	growth.skip = 1;
	draw_line(pair, 1);
	assert_null(growth.pair);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
	assert_int_equal(pair_find(pair, 1, "four"), BATCH);
}

static int halfway_body(struct catalog_txn *txn, void *arg)
{
	const struct pair *pair = arg;

	return catalog_log_back_to(txn, catalog_charter_member(pair->charter, PAIR_SELF), 2 * LINE);
}

/* A crash before the amendment is made leaves copies of what the log holds; one while it comes back
 * leaves copies of what has come. */
static void test_it_survives_a_crash(void **state)
{
	struct pair *pair = *state;

	assert_int_equal(catalog_beyond_keep(pair->stores[1], PAIR_SELF, LINE, &lost,
					     CATALOG_BEYOND_BYTES_MAX),
			 0);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
	assert_int_equal(catalog_store_write(pair->stores[1], halfway_body, pair), 0);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
}

static void test_what_an_amendment_took_away_that_counts_stays_away(void **state)
{
	struct pair *pair = *state;
	struct catalog_beyond_cause cause = {.time_s = TIME_S};

	cause.hash = *catalog_charter_hash(pair->charter, 0);
	assert_int_equal(catalog_beyond_write(pair->stores[1], back_body, pair, &cause), 0);
	take_back(pair, 1);
	assert_int_equal(pair_status(pair, 1).size, LINE);
}

static void test_it_goes_after_the_grace_of_superseded_entries(void **state)
{
	struct pair *pair = *state;
	size_t count, found;

	draw_line(pair, 1);
	assert_int_equal(catalog_prune_step(pair->stores[1], TIME_S, &count), 0);
	assert_int_equal(count, 0);
	assert_true(count_rows(pair, 1, "", &found) > 0);
	do
		assert_int_equal(catalog_prune_step(pair->stores[1], TIME_S + 1, &count), 0);
	while (count > 0);
	assert_int_equal(count_rows(pair, 1, "", &found), 0);
	take_back(pair, 1);
	assert_int_equal(pair_status(pair, 1).size, LINE);
}

/* The member erases a listing; the node that it reaches has set aside what said more of it. */
static void test_an_erasure_reaches_it(void **state)
{
	struct pair *pair = *state;
	size_t found;

	draw_line(pair, 1);
	(void)count_rows(pair, 1, "number35", &found);
	assert_int_equal(found, 2); /* in the second batch, and in the third */
	pair_withdraw(pair, 35, true, TIME_S + 5);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	(void)count_rows(pair, 1, "number35", &found);
	assert_int_equal(found, 0);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
}

/* An entry at the line erases what it superseded; of this history, or of another. */
static int erase_body(struct catalog_txn *txn, void *arg)
{
	const bool *is_other = arg;
	struct catalog_hash thing;

	catalog_entry_thing(CATALOG_ENTRY_PUT, "dataset-35", &thing);
	if (*is_other) /* its checkpoints are none of the log's */
		assert_int_equal(catalog_store_clear(txn, CATALOG_TABLE_CHECKPOINTS), 0);
	return catalog_beyond_row_erase(txn, PAIR_SELF, &thing, LINE, &(struct catalog_hash){{1}});
}

static void test_what_was_put_after_an_erasure_stays(void **state)
{
	struct pair *pair = *state;
	bool is_other = false;
	size_t found;

	draw_line(pair, 1);
	assert_int_equal(catalog_store_write(pair->stores[1], erase_body, &is_other), 0);
	(void)count_rows(pair, 1, "number35", &found);
	assert_int_equal(found, 2);
	is_other = true;
	assert_int_equal(catalog_store_write(pair->stores[1], erase_body, &is_other), 0);
	(void)count_rows(pair, 1, "number35", &found);
	assert_int_equal(found, 0);
}

/* A cut-off in a pruned part of a log empties it, and its later checkpoints are forgotten. */
static int empty_body(struct catalog_txn *txn, void *arg)
{
	const struct pair *pair = arg;
	struct catalog_log_status status;

	assert_int_equal(catalog_log_back_to(txn, catalog_charter_member(pair->charter, PAIR_SELF), 0),
			 0);
	assert_int_equal(catalog_store_clear(txn, CATALOG_TABLE_CHECKPOINTS), 0);
	assert_int_equal(catalog_log_status(txn, PAIR_SELF, &status), 0);
	status.target_size = 0;
	status.target_root = status.root;
	return catalog_log_row_put(txn, PAIR_SELF, &status);
}

/* Store 2 ends after two erasures of a listing.  Store 1 has set aside its third publication. */
static void revoke_a_put_after_erasures(struct pair *pair)
{
	pair_withdraw(pair, 35, true, TIME_S + 1);
	pair_publish(pair, 35, 1, "four", TIME_S + 2);
	pair_withdraw(pair, 35, true, TIME_S + 3);
	assert_int_equal(pair_pull(pair, 0, 2, 0, NULL), 0);
	pair_publish(pair, 35, 1, "five", TIME_S + 4);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	assert_int_equal(catalog_beyond_write(pair->stores[1], empty_body, pair, &lost), 0);
}

static void assert_only_a_new_erasure_deletes_it(struct pair *pair)
{
	bool is_other = true;
	size_t found;

	pair_assert_equal(pair, 1, 2);
	(void)count_rows(pair, 1, "number35", &found);
	assert_int_equal(found, 1);
	assert_int_equal(catalog_store_write(pair->stores[1], erase_body, &is_other), 0);
	(void)count_rows(pair, 1, "number35", &found);
	assert_int_equal(found, 0);
}

static void test_a_refetched_erasure_spares_a_later_put(void **state)
{
	struct pair *pair = *state;

	revoke_a_put_after_erasures(pair);
	assert_int_equal(pair_pull(pair, 2, 1, 0, NULL), 0);
	assert_only_a_new_erasure_deletes_it(pair);
}

static void test_a_spooled_erasure_spares_a_later_put(void **state)
{
	struct pair *pair = *state;
	struct catalog_buffer wire = {0};
	struct catalog_chunk *chunk;
	struct catalog_txn *txn;
	uint64_t size;
	int r;

	revoke_a_put_after_erasures(pair);
	size = pair_status(pair, 2).size;
	assert_int_equal(catalog_store_begin(pair->stores[2], &txn), 0);
	assert_int_equal(catalog_chunk_make(txn, PAIR_SELF, 0, size, size, &wire, NULL), 0);
	catalog_store_end(txn);
	assert_int_equal(catalog_chunk_new(catalog_buffer_span(&wire), &chunk), 0);
	pair_tell(pair, 2, 1);
	catalog_spool_add(pair->stores[1], pair->charter, (const struct catalog_chunk *const *)&chunk, 1,
			  &r);
	assert_int_equal(r, 0);
	catalog_chunk_free(chunk);
	catalog_buffer_close(&wire);
	assert_only_a_new_erasure_deletes_it(pair);
}

static int forget_body(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return catalog_store_clear(txn, CATALOG_TABLE_BEYOND);
}

/* Where there is room for a part, that comes back up to a checkpoint. */
static void test_no_more_is_set_aside_than_its_bound(void **state)
{
	struct pair *pair = *state;
	uint64_t size = 0, sizes = 0;

	for (uint64_t bytes_max = 0; size < HELD; bytes_max += 512) {
		uint64_t before = size;

		assert_int_equal(catalog_store_write(pair->stores[1], forget_body, NULL), 0);
		assert_int_equal(
			catalog_beyond_keep(pair->stores[1], PAIR_SELF, LINE, &lost, bytes_max), 0);
		assert_int_equal(catalog_store_write(pair->stores[1], back_body, pair), 0);
		take_back(pair, 1);
		size = pair_status(pair, 1).size;
		assert_true(size >= before);
		assert_int_equal(size % LINE, 0);
		sizes += size > before;
		assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	}
	assert_int_equal(sizes, 3); /* nothing came back, then one batch, then both */
	pair_assert_equal(pair, 0, 1);
}

/* Cut each row in half, or change a byte in the middle of its chunk. */
static int damage_body(struct catalog_txn *txn, void *arg)
{
	const bool *is_cut = arg;
	struct catalog_beyond_row row = {0};
	int r;

	while ((r = catalog_beyond_row_next(txn, &row, &row)) == 0) {
		struct catalog_beyond_row damaged = row;
		struct catalog_buffer chunk = {0};

		r = catalog_buffer_append(&chunk, row.chunk.bytes, row.chunk.len);
		assert_int_equal(r, 0);
		chunk.bytes[chunk.len / 2] ^= 1;
		if (*is_cut)
			chunk.len /= 2;
		damaged.chunk = catalog_buffer_span(&chunk);
		r = catalog_beyond_row_keep(txn, &damaged);
		catalog_buffer_close(&chunk);
		if (r != 0)
			return r;
	}
	return r == -ENOENT ? 0 : r;
}

static void test_what_is_damaged_is_let_go(void **state)
{
	struct pair *pair = *state;

	for (unsigned i = 0; i < 2; i++) {
		bool is_cut = i == 1;

		draw_line(pair, 1);
		assert_int_equal(catalog_store_write(pair->stores[1], damage_body, &is_cut), 0);
		take_back(pair, 1);
		assert_int_equal(pair_status(pair, 1).size, LINE);
		assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
		pair_assert_equal(pair, 0, 1);
	}
}

/* Put a malformed line into the note of each row, as fedcat once took them. */
static int malform_body(struct catalog_txn *txn, void *arg)
{
	static const char line[] = "\xe2\x80\x94 stranger no-base64\n";
	struct catalog_beyond_row row = {0};
	int r;

	(void)arg;
	while ((r = catalog_beyond_row_next(txn, &row, &row)) == 0) {
		struct catalog_buffer bytes = {0};

		assert_int_equal(catalog_buffer_append(&bytes, row.note.bytes, row.note.len), 0);
		assert_int_equal(catalog_buffer_append(&bytes, line, strlen(line)), 0);
		row.note = catalog_buffer_span(&bytes);
		assert_int_equal(catalog_beyond_row_keep(txn, &row), 0);
		catalog_buffer_close(&bytes);
	}
	return r == -ENOENT ? 0 : r;
}

static void test_a_malformed_line_keeps_nothing_away(void **state)
{
	struct pair *pair = *state;

	draw_line(pair, 1);
	assert_int_equal(catalog_store_write(pair->stores[1], malform_body, NULL), 0);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
}

/* Store the first row again after copies with the signatures of two other keys. */
static int copy_body(struct catalog_txn *txn, void *arg)
{
	struct catalog_buffer note = {0}, chunk = {0};
	struct catalog_beyond_row row = {0};
	struct catalog_span text, signatures;

	(void)arg;
	assert_int_equal(catalog_beyond_row_next(txn, &row, &row), 0);
	assert_int_equal(catalog_buffer_append(&note, row.note.bytes, row.note.len), 0);
	assert_int_equal(catalog_buffer_append(&chunk, row.chunk.bytes, row.chunk.len), 0);
	assert_int_equal(catalog_note_split(catalog_buffer_span(&note), &text, &signatures), 0);
	assert_int_equal(catalog_beyond_row_drop(txn, &row), 0);
	row.chunk = catalog_buffer_span(&chunk);
	row.puts.len = 0;
	for (uint8_t i = 0; i < 4; i++) {
		const uint8_t signature[68] = {i % 2};
		struct catalog_buffer other = {0};

		assert_int_equal(catalog_buffer_append(&other, text.bytes, text.len + 1), 0);
		assert_int_equal(catalog_note_append(&other, "rotated", signature, sizeof signature), 0);
		row.note = catalog_buffer_span(&other);
		assert_int_equal(catalog_beyond_row_keep(txn, &row), 0);
		catalog_buffer_close(&other);
	}
	row.note = catalog_buffer_span(&note);
	assert_int_equal(catalog_beyond_row_keep(txn, &row), 0);
	catalog_buffer_close(&note);
	catalog_buffer_close(&chunk);
	return 0;
}

static void test_the_copies_of_other_keys_remain(void **state)
{
	struct pair *pair = *state;
	struct catalog_beyond_row row = {0};
	struct catalog_txn *txn;
	size_t count = 0;

	draw_line(pair, 1);
	assert_int_equal(catalog_store_write(pair->stores[1], copy_body, NULL), 0);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
	assert_int_equal(catalog_store_begin(pair->stores[1], &txn), 0);
	for (; catalog_beyond_row_next(txn, &row, &row) == 0; count++)
		assert_non_null(memmem(row.note.bytes, row.note.len, "rotated", strlen("rotated")));
	catalog_store_end(txn);
	assert_int_equal(count, 2);
}

/* Leave nothing of the log's last checkpoint. */
static int spoil_body(struct catalog_txn *txn, void *arg)
{
	struct catalog_cursor *cursor;
	struct catalog_span key, value;
	uint8_t bytes[16];

	(void)arg;
	assert_int_equal(catalog_store_cursor_open(txn, CATALOG_TABLE_CHECKPOINTS, &cursor), 0);
	assert_int_equal(catalog_store_cursor_last(cursor, &key, &value), 0);
	assert_true(key.len <= sizeof bytes);
	memcpy(bytes, key.bytes, key.len);
	key.bytes = bytes;
	catalog_store_cursor_close(cursor);
	return catalog_store_put(txn, CATALOG_TABLE_CHECKPOINTS, key,
				 (struct catalog_span){(const uint8_t *)"?", 1});
}

/* An amendment counts though what it takes away cannot be set aside. */
static void test_a_damaged_checkpoint_keeps_no_line_from_being_drawn(void **state)
{
	struct pair *pair = *state;

	assert_int_equal(catalog_store_write(pair->stores[1], spoil_body, NULL), 0);
	draw_line(pair, 1);
	assert_int_equal(pair_pull(pair, 0, 1, 0, NULL), 0);
	pair_assert_equal(pair, 0, 1);
}

static int back_or_anew_body(struct catalog_txn *txn, void *arg)
{
	const struct pair *pair = arg;
	int r = back_body(txn, arg);

	return r == -ENODATA ? catalog_log_back_to(
				       txn, catalog_charter_member(pair->charter, PAIR_SELF), 0)
			     : r;
}

/* What was current at the line is gone, so the log began anew; it comes back as a newcomer gets it.
 */
static void test_pruned_history_comes_back(void **state)
{
	struct pair *pair = *state;
	size_t count;

	assert_int_equal(catalog_prune_step(pair->stores[1], TIME_S + 1, &count), 0);
	assert_true(count > 0);
	assert_int_equal(catalog_beyond_write(pair->stores[1], back_or_anew_body, pair, &lost), 0);
	assert_int_equal(pair_status(pair, 1).size, 0);
	take_back(pair, 1);
	pair_assert_equal(pair, 0, 1);
}

/* Propose the same key twice, with a batch after each proposal, and set the last batch aside. */
static void rotate_twice(struct pair *pair)
{
	const struct catalog_key key = {{7}};
	uint64_t cut_off;

	for (int i = 0; i < 2; i++) {
		assert_int_equal(catalog_rotation_begin(pair->stores[0], pair->charter, PAIR_SELF,
							&key, &cut_off),
				 0);
		pair_publish(pair, 0, BATCH, i == 0 ? "between" : "carried", TIME_S);
	}
	assert_int_equal(catalog_beyond_keep(pair->stores[0], PAIR_SELF, cut_off, &lost,
					     CATALOG_BEYOND_BYTES_MAX),
			 0);
}

static void test_a_copy_reaches_the_earliest_cut_off_of_its_key(void **state)
{
	size_t found;

	rotate_twice(*state);
	assert_int_equal(count_rows(*state, 0, "between", &found), 2);
	assert_int_equal(found, BATCH);
}

static void test_the_copy_of_a_routine_rotation_does_not_expire(void **state)
{
	struct pair *pair = *state;
	size_t count, found;

	rotate_twice(pair);
	do
		assert_int_equal(catalog_prune_step(pair->stores[0], TIME_S + 1, &count), 0);
	while (count > 0);
	assert_int_equal(count_rows(pair, 0, "carried", &found), 2);
}

#define TEST(function) cmocka_unit_test_setup_teardown(function, set_up, tear_down)

TEST_MAIN("catalog/beyond", TEST(test_what_counts_again_comes_back), TEST(test_it_survives_a_crash),
	  TEST(test_what_a_log_grows_by_meanwhile_is_set_aside_too),
	  TEST(test_what_an_amendment_took_away_that_counts_stays_away),
	  TEST(test_it_goes_after_the_grace_of_superseded_entries),
	  TEST(test_an_erasure_reaches_it), TEST(test_what_was_put_after_an_erasure_stays),
	  TEST(test_a_refetched_erasure_spares_a_later_put),
	  TEST(test_a_spooled_erasure_spares_a_later_put),
	  TEST(test_no_more_is_set_aside_than_its_bound), TEST(test_what_is_damaged_is_let_go),
	  TEST(test_a_damaged_checkpoint_keeps_no_line_from_being_drawn),
	  TEST(test_the_copies_of_other_keys_remain),
	  TEST(test_a_copy_reaches_the_earliest_cut_off_of_its_key),
	  TEST(test_the_copy_of_a_routine_rotation_does_not_expire),
	  TEST(test_a_malformed_line_keeps_nothing_away), TEST(test_pruned_history_comes_back))
