/* Merging: no piece of it costs more than its budget and CATALOG_INDEX_MERGE_OVER, also where every
 * document has the same word; and nothing is lost between two pieces. */
#include "tests/scratch.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/search/index/columns.h"
#include "catalog/search/index/merge.h"
#include "catalog/search/lists/walk.h"
#include "catalog/search/lists/writer.h"
#include "catalog/store/store.h"

#define DOCS_MAX 360000 /* more than a piece may cost */
#define OLDER    200000 /* of them in the first segment */

/* Terms: of a value, and of words as they stand. */
static const char value[] = "\1\2ke", common[] = "data\0w", rare[] = "zebra\0w";

struct fixture {
	char dir[SCRATCH_BYTES];
	struct catalog_store *store;
};

static int setup(void **state)
{
	struct fixture *fixture = calloc(1, sizeof *fixture);

	assert_non_null(fixture);
	fixture->store = scratch_store(fixture->dir, 1);
	*state = fixture;
	return 0;
}

static int teardown(void **state)
{
	struct fixture *fixture = *state;

	scratch_end(fixture->dir, fixture->store);
	free(fixture);
	return 0;
}

/* --- two segments whose documents all have one word and one value --------------------------- */

static struct catalog_span span_of(const char *term, size_t len)
{
	return (struct catalog_span){(const uint8_t *)term, len};
}

static uint8_t impact_of(uint32_t doc)
{
	return (uint8_t)(1 + doc % 251);
}

static int write_list(struct catalog_index_writer *writer, struct catalog_span term, bool plain,
		      uint32_t first, uint32_t slots, uint32_t step)
{
	int r = 0;

	catalog_index_writer_begin(writer, term, plain);
	for (uint32_t slot = 0; r == 0 && slot < slots; slot += step) {
		uint32_t place = 1 + (first + slot) % 100;
		struct catalog_buffer places = {0};
		struct catalog_index_posting posting = {.slot = slot,
							.impact = impact_of(first + slot),
							.fields = 4,
							.placed = !plain};

		r = catalog_index_positions_put(&places, &place, 1);
		if (r == 0)
			posting.positions =
				catalog_index_positions_of(catalog_buffer_span(&places));
		if (r == 0)
			r = catalog_index_writer_post(writer, &posting);
		catalog_buffer_close(&places);
	}
	return r == 0 ? catalog_index_writer_end(writer) : r;
}

static int write_rows(struct catalog_txn *txn, uint32_t segment, uint32_t first, uint32_t slots)
{
	struct catalog_index_window *window;
	int r = catalog_index_columns_window_new(slots, &window);

	for (uint32_t slot = 0; r == 0 && slot < slots; slot++) {
		uint32_t at = slot % CATALOG_INDEX_LIST_WINDOW;

		window->count = at + 1;
		window->docs[at] = first + slot;
		if (at + 1 == CATALOG_INDEX_LIST_WINDOW || slot + 1 == slots)
			r = catalog_index_columns_write(txn, segment,
							slot / CATALOG_INDEX_LIST_WINDOW, window);
	}
	catalog_index_columns_window_free(window);
	return r;
}

static int write_segment(struct catalog_txn *txn, struct catalog_index_state *state, uint32_t slots)
{
	struct catalog_index_segment segment = {.id = state->segment_next++,
						.slots = slots,
						.doc_first = state->doc_next,
						.doc_last = state->doc_next + slots - 1};
	struct catalog_index_writer writer = {.txn = txn, .segment = segment.id};
	int r = write_rows(txn, segment.id, segment.doc_first, slots);

	state->doc_next += slots;
	if (r == 0)
		r = write_list(&writer, span_of(value, sizeof value - 1), true, segment.doc_first,
			       slots, 1);
	if (r == 0)
		r = write_list(&writer, span_of(common, sizeof common - 1), false,
			       segment.doc_first, slots, 1);
	if (r == 0)
		r = write_list(&writer, span_of(rare, sizeof rare - 1), false, segment.doc_first,
			       slots, 1000);
	if (r == 0)
		r = catalog_index_writer_flush(&writer);
	catalog_index_writer_close(&writer);
	return r == 0 ? catalog_index_segment_insert(state, state->count, &segment) : r;
}

/* --- pieces ---------------------------------------------------------------------------------- */

static bool is_gone(uint32_t doc)
{
	return doc % 777 == 3;
}

/* Of the others some die while the merge is under way. */
static bool dies_later(uint32_t doc)
{
	return doc % 50000 == 7;
}

static int kill_some(struct catalog_txn *txn, struct catalog_index_state *state,
		     bool (*is_meant)(uint32_t doc))
{
	uint32_t *docs = calloc(DOCS_MAX, sizeof *docs);
	size_t count = 0;
	int r;

	assert_non_null(docs);
	for (uint32_t doc = 0; doc < DOCS_MAX; doc++)
		if (is_meant(doc))
			docs[count++] = doc;
	r = catalog_index_segment_kill(txn, state, docs, count);
	free(docs);
	return r;
}

struct piece {
	unsigned nth;
	uint64_t spent;
	bool more;
};

/* The first writes the segments; each other does a part of the merge. */
static int do_piece(struct catalog_txn *txn, void *arg)
{
	struct piece *piece = arg;
	struct catalog_index_state state;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r != 0)
		return r;
	if (piece->nth == 0) {
		if ((r = write_segment(txn, &state, OLDER)) == 0 &&
		    (r = write_segment(txn, &state, DOCS_MAX - OLDER)) == 0)
			r = kill_some(txn, &state, is_gone);
	} else {
		r = catalog_index_merge_begin(txn, &state, CATALOG_INDEX_DUE_IDLE);
		if (r == 0)
			r = catalog_index_merge_work(txn, &state, CATALOG_INDEX_MERGE_PIECE,
						     &piece->spent);
	}
	if (r == 0 && piece->nth == 3)
		r = kill_some(txn, &state, dies_later);
	piece->more = catalog_index_merge_is_due(&state, CATALOG_INDEX_DUE_IDLE);
	if (r == 0)
		r = catalog_index_segment_state_save(txn, &state);
	catalog_index_segment_state_close(&state);
	return r;
}

/* The word's list in the merged segment is that of all documents that lived when the merge began.
 */
static void check_common(struct catalog_txn *txn, const struct catalog_index_segment *segment)
{
	static struct catalog_index_walk walk;
	struct catalog_cursor *cursor;
	struct catalog_index_list list;
	uint32_t slot = 0, from = 0;
	uint64_t read = 0;

	assert_int_equal(catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &cursor), 0);
	assert_int_equal(catalog_index_terms_find(cursor, segment->id,
						  span_of(common, sizeof common - 1), &list),
			 0);
	assert_int_equal(list.count, segment->slots);
	assert_int_equal(list.fields, 4);
	catalog_index_walk_open(&walk, &list, cursor, segment->id);
	for (uint32_t doc = 0; doc < DOCS_MAX; doc++) {
		uint32_t at = slot - from;
		struct catalog_index_positions positions;
		struct catalog_index_places places;

		if (is_gone(doc))
			continue;
		if (at == walk.block.count) {
			assert_true(catalog_index_walk_seek(&walk, slot, &read));
			from = slot;
			at = 0;
		}
		assert_int_equal(walk.block.slots[at], slot);
		assert_int_equal(walk.block.impacts[at], impact_of(doc));
		assert_true(catalog_index_walk_positions(&walk, at, &positions));
		places = catalog_index_positions_begin(&positions);
		assert_true(catalog_index_positions_next(&places));
		assert_int_equal(places.position, 1 + doc % 100);
		slot++;
	}
	assert_int_equal(slot, segment->slots);
	catalog_store_cursor_close(cursor);
}

static void test_no_piece_of_a_merge_costs_more_than_its_bound(void **state)
{
	struct fixture *fixture = *state;
	struct piece piece = {.more = true};
	struct catalog_index_state index;
	struct catalog_txn *txn;
	uint32_t dead = 0;

	for (; piece.more; piece.nth++) {
		assert_int_equal(catalog_store_write(fixture->store, do_piece, &piece), 0);
		assert_true(piece.spent <=
			    CATALOG_INDEX_MERGE_PIECE * 5 / 4 + CATALOG_INDEX_MERGE_OVER);
	}
	for (uint32_t doc = 0; doc < DOCS_MAX; doc++)
		dead += dies_later(doc) && !is_gone(doc);
	assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
	assert_int_equal(catalog_index_segment_state_open(txn, &index), 0);
	assert_int_equal(index.count, 1);
	assert_int_equal(index.garbage_count, 0);
	assert_int_equal(index.segments[0].dead, dead);
	check_common(txn, &index.segments[0]);
	catalog_index_segment_state_close(&index);
	catalog_store_end(txn);
}

static void test_segments_are_merged_to_a_size_only(void **state)
{
	struct catalog_index_segment segments[40] = {{0}};
	struct catalog_index_state index = {.segments = segments};
	uint32_t seed = 9;

	(void)state;
	for (unsigned n = 0; n < 2000; n++) {
		enum catalog_index_due_when when =
			n % 2 == 0 ? CATALOG_INDEX_DUE_BUSY : CATALOG_INDEX_DUE_IDLE;
		uint64_t live = 0;
		size_t at, count;

		index.count = 1 + n % 40;
		for (uint32_t i = 0; i < index.count; i++) {
			seed = seed * 1664525u + 1013904223u;
			segments[i].id = i;
			segments[i].tier = n % 3 == 0 ? 1 : seed >> 30;
			segments[i].slots = 1 + (seed >> 8) % (n % 5 == 0 ? 100 : 600000);
		}
		count = catalog_index_due_run(&index, when, &at);
		for (size_t i = at; i < at + count; i++)
			live += catalog_index_due_live(&segments[i]);
		assert_true(live <= CATALOG_INDEX_DUE_SLOTS_MAX);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_no_piece_of_a_merge_costs_more_than_its_bound,
						setup, teardown),
		cmocka_unit_test(test_segments_are_merged_to_a_size_only),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
