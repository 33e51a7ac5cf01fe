/* node/semantic/rows.c - follows the search index with one row for each document.
 *
 * A search scans the sign bits of all rows, and reads full vectors only for the best candidates.
 * So the bits are in one dense array, in the order of the documents.  The index reports no changes,
 * and comparing every document after each write would be too slow.  Two of its properties help: a
 * new document has a higher number than all others, and a deleted one never returns.
 *
 * New documents are thus those from next_doc on.  For deletions, node_rows_update() remembers how
 * many live documents each window of the index had.  If a window had 990 and still has 990, it is
 * skipped.  If it has 989, its documents are compared with the rows.
 *
 *   waiting -> ready | skipped | deleted     skipped -> ready | deleted     ready -> deleted
 *
 * Invariants
 * - Rows are in ascending order of their documents, and change state only as above (set_state()).
 * - A row's bits are written before its ready bit is set, so searches need no lock against that.
 *   This file takes the exclusive lock only when the arrays move, in reserve() and compact().
 * - Each row that is not deleted holds one reference to its text, if it has one.
 */
#include "node/semantic/rows.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/value_read.h"
#include "catalog/ledger/hiding/display.h"
#include "catalog/model/entry.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/bits.h"
#include "catalog/search/index/columns.h"

#define WINDOW        CATALOG_INDEX_LIST_WINDOW
#define DELETED_SHARE 8 /* rows are compacted when more than one in so many is deleted */

static_assert(CATALOG_CHARTER_MEMBERS_MAX <= UINT16_MAX, "a row has 16 bits for its queue");

/* A window of the index. */
struct window {
	struct node_rows_window range;
	struct catalog_index_column docs, entries;
	uint64_t dead[CATALOG_INDEX_LIST_WINDOW_WORDS];
};

struct node_row *node_rows_at(const struct node_rows *rows, uint32_t row)
{
	return (struct node_row *)rows->table.bytes + row;
}

static size_t bits_len(const struct node_rows *rows)
{
	return CATALOG_VECTOR_WORDS(rows->view.dimensions) * sizeof(uint64_t);
}

static uint64_t *bits_of(const struct node_rows *rows, uint32_t row)
{
	return (uint64_t *)rows->bits.bytes + row * CATALOG_VECTOR_WORDS(rows->view.dimensions);
}

/* The row is checked again afterwards: once it is deleted, its record may go to another text. */
static bool read_values(void *arg, uint32_t row, int8_t ret_values[CATALOG_VECTOR_DIMENSIONS_MAX])
{
	struct node_rows *rows = arg;
	bool is_valid =
		node_texts_read(rows->texts, node_rows_at(rows, row)->text, NULL, ret_values);

	if (!catalog_vectors_is_ready(&rows->view, row))
		return false;
	if (!is_valid)
		rows->is_damaged = true;
	return is_valid;
}

void node_rows_init(struct node_rows *rows, struct node_texts *texts, pthread_rwlock_t *lock)
{
	assert(rows->texts == NULL);
	rows->view.dimensions = texts->model.dimensions;
	rows->view.read = read_values;
	rows->view.arg = rows;
	rows->texts = texts;
	rows->lock = lock;
}

void node_rows_close(struct node_rows *rows)
{
	node_mapping_close(&rows->table);
	node_mapping_close(&rows->docs);
	node_mapping_close(&rows->bits);
	node_mapping_close(&rows->ready);
	catalog_buffer_close(&rows->entry);
	catalog_buffer_close(&rows->listing);
	free(rows->windows);
	memset(rows, 0, sizeof *rows);
}

int node_rows_read_text(struct node_rows *rows, struct catalog_txn *txn, uint32_t log,
			uint64_t index, struct catalog_passage *ret_passage)
{
	const struct catalog_value *listing;
	struct catalog_entry entry;
	int r;

	rows->entry.len = 0;
	r = catalog_display_read(txn, log, index, &rows->entry, NULL);
	if (r == 0)
		r = catalog_entry_decode(catalog_buffer_span(&rows->entry), &entry);
	if (r == 0)
		r = catalog_stored_read(entry.body, CATALOG_LISTING_KNOWN_KEYS, NULL,
					&rows->listing, &listing);
	if (r != 0)
		return r == -ENOMEM ? r : -ENOENT;
	catalog_passage_of_listing(listing, ret_passage);
	return entry.kind == CATALOG_ENTRY_PUT && ret_passage->len > 0 ? 0 : -ENOENT;
}

/* --- single rows ------------------------------------------------------------------------------ */

static void set_state(struct node_rows *rows, uint32_t number, enum node_row_state state)
{
	_Atomic uint64_t *ready = (_Atomic uint64_t *)rows->ready.bytes + number / 64;
	struct node_row *row = node_rows_at(rows, number);

	assert(row->state == NODE_ROW_SKIPPED ? state == NODE_ROW_READY || state == NODE_ROW_DELETED
					      : row->state < state);
	assert(row->state != NODE_ROW_READY || state == NODE_ROW_DELETED);
	if (row->state == NODE_ROW_WAITING)
		rows->queues[row->queue].count--;
	if (row->state == NODE_ROW_READY || state == NODE_ROW_READY)
		*ready ^= UINT64_C(1) << number % 64;
	rows->counts[row->state]--;
	rows->counts[state]++;
	rows->view.ready_count = rows->counts[NODE_ROW_READY];
	rows->changes++;
	row->state = (uint16_t)state;
}

void node_rows_skip(struct node_rows *rows, uint32_t row)
{
	set_state(rows, row, NODE_ROW_SKIPPED);
}

bool node_rows_resolve(struct node_rows *rows, uint32_t row)
{
	uint32_t number = node_rows_at(rows, row)->text;
	enum node_text_state state =
		number != 0 ? node_texts_at(rows->texts, number)->state : NODE_TEXT_REFUSED;

	if (state == NODE_TEXT_REFUSED)
		node_rows_skip(rows, row);
	else if (state != NODE_TEXT_EMBEDDED)
		return false;
	else if (node_texts_read(rows->texts, number, bits_of(rows, row), NULL))
		set_state(rows, row, NODE_ROW_READY);
	else
		rows->is_damaged = true;
	return !rows->is_damaged;
}

static void delete_row(struct node_rows *rows, uint32_t number)
{
	const struct node_row *row = node_rows_at(rows, number);

	if (row->state == NODE_ROW_DELETED)
		return;
	set_state(rows, number, NODE_ROW_DELETED);
	memset(bits_of(rows, number), 0, bits_len(rows));
	if (row->text != 0)
		node_texts_release(rows->texts, row->text);
}

static int reserve(struct node_rows *rows, size_t count)
{
	struct node_mapping *mappings[] = {&rows->table, &rows->docs, &rows->bits, &rows->ready};
	const size_t lens[] = {count * sizeof(struct node_row), count * sizeof(uint32_t),
			       count * bits_len(rows), (count + 63) / 64 * sizeof(uint64_t)};
	int r = 0;

	for (size_t i = 0; r == 0 && i < sizeof lens / sizeof *lens; i++) {
		if (lens[i] <= mappings[i]->len)
			continue;
		pthread_rwlock_wrlock(rows->lock);
		r = node_mapping_reserve(mappings[i], rows->texts->dir, lens[i]);
		rows->view.docs = rows->docs.bytes;
		rows->view.bits = rows->bits.bytes;
		rows->view.ready = rows->ready.bytes;
		pthread_rwlock_unlock(rows->lock);
	}
	return r;
}

/* Make last_queue that of a log.  Neighbouring documents mostly have the same one. */
static int select_queue(struct node_rows *rows, uint32_t log)
{
	uint16_t at = rows->queues[rows->last_queue].log == log ? rows->last_queue : 0;

	while (at < rows->queue_count && rows->queues[at].log != log)
		at++;
	if (at == CATALOG_CHARTER_MEMBERS_MAX)
		return -E2BIG;
	if (at == rows->queue_count)
		rows->queues[rows->queue_count++].log = log;
	rows->last_queue = at;
	return 0;
}

static int add_row(struct node_rows *rows, struct catalog_txn *txn, uint32_t doc, uint32_t log,
		   uint64_t index)
{
	struct node_row row = {.index = index, .state = NODE_ROW_WAITING};
	uint32_t number = rows->view.count;
	struct catalog_passage passage;
	int r = reserve(rows, (size_t)number + 1);

	if (r != 0 || (r = select_queue(rows, log)) != 0)
		return r;
	row.queue = rows->last_queue;
	r = node_rows_read_text(rows, txn, log, index, &passage);
	if (r == 0)
		r = node_texts_acquire(rows->texts, &passage, &row.text);
	else if (r == -ENOENT)
		r = 0;
	if (r != 0)
		return r;
	*node_rows_at(rows, number) = row;
	((uint32_t *)rows->docs.bytes)[number] = doc;
	if (rows->queues[row.queue].count++ == 0)
		rows->queues[row.queue].first_doc = doc;
	rows->counts[NODE_ROW_WAITING]++;
	rows->changes++;
	rows->view.count++;
	(void)node_rows_resolve(rows, number); /* otherwise it waits */
	return 0;
}

static void compact(struct node_rows *rows)
{
	uint32_t *docs = rows->docs.bytes, count = rows->view.count, kept = 0;
	uint64_t *ready = rows->ready.bytes;

	pthread_rwlock_wrlock(rows->lock);
	memset(ready, 0, ((size_t)count + 63) / 64 * sizeof *ready);
	for (uint32_t number = 0; number < count; number++) {
		struct node_row row = *node_rows_at(rows, number);

		if (row.state == NODE_ROW_DELETED)
			continue;
		ready[kept / 64] |= (uint64_t)(row.state == NODE_ROW_READY) << kept % 64;
		memmove(bits_of(rows, kept), bits_of(rows, number), bits_len(rows));
		*node_rows_at(rows, kept) = row;
		docs[kept++] = docs[number];
	}
	rows->view.count = kept;
	pthread_rwlock_unlock(rows->lock);
	memset(bits_of(rows, kept), 0, (count - kept) * bits_len(rows));
	rows->counts[NODE_ROW_DELETED] = 0;
}

/* --- following the index ---------------------------------------------------------------------- */

/* Replace *window by the next one of the index. */
static int open_window(struct catalog_txn *txn, const struct catalog_index_segment *segment,
		       uint32_t number, struct window *window)
{
	uint32_t slots = catalog_index_segment_window_slots(segment->slots, number);
	int r = catalog_index_columns_get(txn, segment->id, number, CATALOG_INDEX_COLUMNS_DOC,
					  slots, &window->docs);

	memset(window->dead, 0, sizeof window->dead);
	if (r == 0)
		r = catalog_index_columns_get(txn, segment->id, number, CATALOG_INDEX_COLUMNS_ENTRY,
					      slots, &window->entries);
	if (r == 0)
		r = catalog_index_segment_dead(txn, segment, number, window->dead);
	if (r != 0)
		return r;
	window->range.first = window->range.end;
	window->range.end = catalog_index_columns_u32(&window->docs, slots - 1) + 1;
	window->range.live = slots - (uint32_t)catalog_index_bits_count(window->dead);
	return window->range.end > window->range.first ? 0 : -EIO;
}

static bool is_dead(const struct window *window, uint32_t slot)
{
	return (window->dead[slot / 64] >> slot % 64 & 1) != 0;
}

static void remove_deleted(struct node_rows *rows, const struct window *window)
{
	const uint32_t *docs = rows->view.docs;
	uint32_t slot = 0;

	for (uint32_t row = catalog_vectors_seek(&rows->view, window->range.first);
	     row < rows->view.count && docs[row] < window->range.end; row++) {
		while (catalog_index_columns_u32(&window->docs, slot) < docs[row])
			slot++;
		if (catalog_index_columns_u32(&window->docs, slot) != docs[row] ||
		    is_dead(window, slot))
			delete_row(rows, row);
	}
}

static int add_new(struct node_rows *rows, struct catalog_txn *txn, const struct window *window,
		   uint32_t *budget)
{
	for (uint32_t slot = 0; slot < window->docs.count; slot++) {
		uint32_t doc = catalog_index_columns_u32(&window->docs, slot), log;
		uint64_t index;
		int r;

		if (doc < rows->next_doc || is_dead(window, slot))
			continue;
		if (*budget == 0)
			return -EAGAIN;
		--*budget;
		catalog_index_columns_entry(&window->entries, slot, &log, &index);
		if ((r = add_row(rows, txn, doc, log, index)) != 0)
			return r;
		rows->next_doc = doc + 1;
	}
	return 0;
}

/* A deleted document never returns, so a range with as many live documents as before is unchanged.
 * *at is a position in the ranges of the last update. */
static bool is_unchanged(const struct node_rows *rows, const struct node_rows_window *range,
			 size_t *at)
{
	while (*at < rows->window_count && rows->windows[*at].first < range->first)
		++*at;
	return *at < rows->window_count && memcmp(&rows->windows[*at], range, sizeof *range) == 0;
}

int node_rows_update(struct node_rows *rows, struct catalog_txn *txn,
		     const struct catalog_index_state *state, uint32_t count)
{
	struct node_rows_window *ranges = NULL;
	struct window window = {0};
	size_t range_count = 0, room = 0, at = 0;
	int r = 0, added = 0;

	for (size_t i = 0; r == 0 && i < state->count; i++) {
		for (uint32_t w = 0; w * WINDOW < state->segments[i].slots; w++) {
			if ((r = open_window(txn, &state->segments[i], w, &window)) != 0 ||
			    (r = CATALOG_ARRAY_RESERVE(&ranges, &room, range_count + 1)) != 0)
				break;
			ranges[range_count++] = window.range;
			if (!is_unchanged(rows, &window.range, &at))
				remove_deleted(rows, &window);
			if (added == 0 && window.range.end > rows->next_doc)
				added = add_new(rows, txn, &window, &count);
		}
	}
	free(rows->windows);
	rows->windows = ranges;
	rows->window_count = range_count;
	if (r != 0)
		return r;
	for (uint32_t row = catalog_vectors_seek(&rows->view, window.range.end);
	     row < rows->view.count; row++)
		delete_row(rows, row);
	if (rows->counts[NODE_ROW_DELETED] > rows->view.count / DELETED_SHARE)
		compact(rows);
	if (added == 0 && state->doc_next > rows->next_doc)
		rows->next_doc = state->doc_next;
	return added;
}
