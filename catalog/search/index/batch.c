/* catalog/search/index/batch.c - a batch is one segment, made of the words of its listings: those that
 * came with it, gathered before, and those that are gathered here, merged in the order of their
 * terms. */
#include "catalog/search/index/batch.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/search/index/columns.h"
#include "catalog/search/index/default_place.h"
#include "catalog/search/index/entry.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/merge.h"
#include "catalog/search/index/order.h"
#include "catalog/search/index/origin.h"
#include "catalog/search/index/postings.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/lists/terms.h"
#include "catalog/search/index/value.h"
#include "catalog/search/index/words.h"
#include "catalog/search/lists/writer.h"

#define PARTS_START 4
#define ABSENT      UINT32_MAX /* words that are not for this batch */
#define MERGE_SHARE 6          /* postings that merges write for one that is new */

_Static_assert(CATALOG_INDEX_WORDS_SLOTS_MAX == CATALOG_INDEX_BATCH_DOCS_MAX,
	       "each document of a batch has a slot in its own words");

struct part {
	const struct catalog_index_words *words;
	uint32_t *slots; /* of the words -> of the batch; NULL: the same */
	/* While terms are merged: the one that it has come to, and the place of the next. */
	struct catalog_span term;
	uint64_t begins;     /* its first bytes */
	size_t first, count; /* its postings */
	size_t next;
};

struct row {
	uint32_t doc, log;
	uint64_t index;
	const struct catalog_index_numbers *numbers; /* of words that stay */
};

/* Which slots have which values of a facet: `at` is a slot, `term` the number of a value. */
struct values {
	struct catalog_index_place *values;
	size_t count, room;
};

struct catalog_index_batch {
	struct catalog_txn *txn;
	struct catalog_index_state state;
	struct catalog_index_words *own; /* with a slot for every document */
	struct part *parts;              /* the first is of its own words */
	size_t part_count, part_room;
	uint32_t doc_first;
	struct row rows[CATALOG_INDEX_BATCH_DOCS_MAX];
	struct values values[CATALOG_INDEX_FACET_COUNTED];
	size_t facet; /* that whose values become terms next */
	uint32_t *kills;
	size_t kill_count, kill_room;
	/* Of one term, while terms are merged. */
	struct catalog_index_posting postings[CATALOG_INDEX_BATCH_DOCS_MAX];
	struct catalog_index_writer writer;
};

int catalog_index_batch_new(struct catalog_txn *txn, struct catalog_index_batch **ret_batch)
{
	struct catalog_index_batch *batch = calloc(1, sizeof *batch);
	int r = -ENOMEM;

	if (batch == NULL)
		return -ENOMEM;
	batch->txn = txn;
	batch->part_room = PARTS_START;
	batch->parts = calloc(batch->part_room, sizeof *batch->parts);
	if (batch->parts != NULL) {
		r = catalog_index_words_new(catalog_index_lender_of(catalog_store_of(txn)),
					    CATALOG_INDEX_BATCH_DOCS_MAX, &batch->own);
	}
	if (r == 0) {
		batch->parts[batch->part_count++].words = batch->own;
		r = catalog_index_segment_state_open(txn, &batch->state);
	}
	if (r != 0) {
		catalog_index_batch_free(batch);
		return r;
	}
	batch->doc_first = batch->state.doc_next;
	*ret_batch = batch;
	return 0;
}

void catalog_index_batch_free(struct catalog_index_batch *batch)
{
	if (batch == NULL)
		return;
	catalog_index_words_free(batch->own);
	for (size_t i = 0; i < batch->part_count; i++)
		free(batch->parts[i].slots);
	free(batch->parts);
	free(batch->kills);
	for (size_t i = 0; i < CATALOG_INDEX_FACET_COUNTED; i++)
		free(batch->values[i].values);
	catalog_index_writer_close(&batch->writer);
	catalog_index_segment_state_close(&batch->state);
	free(batch);
}

/* --- documents ------------------------------------------------------------------------ */

/* Begin a document of an entry.  *ret_row is where the rest of its row goes. */
static int begin(struct catalog_index_batch *batch, const struct catalog_member *member,
		 uint64_t index, struct row **ret_row)
{
	uint32_t number = batch->state.doc_next, slot, other;
	int r;

	if (number > CATALOG_INDEX_ENTRY_DOC_MAX)
		return -ENOSPC;
	r = catalog_index_entry_get(batch->txn, member->index, index, &other);
	if (r != -ENOENT)
		return r == 0 ? -EEXIST : r;
	if ((r = catalog_index_words_begin(batch->own, &slot)) != 0 ||
	    (r = catalog_index_entry_put(batch->txn, member->index, index, number)) != 0)
		return r;
	batch->rows[slot] = (struct row){.doc = number, .log = member->index, .index = index};
	batch->state.doc_next++;
	*ret_row = &batch->rows[slot];
	return 0;
}

/* What is known of words: their numbers, and the values that are the member's. */
static int end(struct catalog_index_batch *batch, const struct catalog_member *member,
	       const struct catalog_index_words *words, uint32_t slot, struct row *row)
{
	struct catalog_index_words_placed placed;
	char place[3] = "";
	int r;

	row->numbers = catalog_index_words_of(words, slot, &placed);
	batch->state.languages |= catalog_index_words_languages(words);
	r = catalog_index_words_add_value(batch->own, CATALOG_INDEX_FACET_MEMBER, member->name);
	if (r == 0 && member->sector[0] != '\0')
		r = catalog_index_words_add_value(batch->own, CATALOG_INDEX_FACET_SECTOR,
						  member->sector);
	if (r == 0 && !placed.has_country && member->country[0] != '\0')
		r = catalog_index_words_add_value(batch->own, CATALOG_INDEX_FACET_COUNTRY,
						  member->country);
	if (r == 0 && placed.is_silent)
		r = catalog_index_default_place_get(batch->txn, member->index, place);
	if (r == 0 && place[0] != '\0')
		r = catalog_index_words_add_value(batch->own, CATALOG_INDEX_FACET_PLACE, place);
	if (r == 0 && place[0] != '\0' && !placed.has_country)
		r = catalog_index_words_add_value(batch->own, CATALOG_INDEX_FACET_COUNTRY, place);
	return r;
}

int catalog_index_batch_add(struct catalog_index_batch *batch, const struct catalog_member *member,
			    uint64_t index, const struct catalog_value *listing, int64_t signed_s)
{
	struct row *row;
	int r = begin(batch, member, index, &row);

	if (r == 0)
		r = catalog_index_words_add(batch->own, member, listing, signed_s);
	return r == 0 ? end(batch, member, batch->own, (uint32_t)(row - batch->rows), row) : r;
}

int catalog_index_batch_add_keys(struct catalog_index_batch *batch,
				 const struct catalog_member *member, struct catalog_span bytes,
				 const struct catalog_value *listing)
{
	return catalog_index_words_add_keys(batch->own, member, bytes, listing);
}

/* The part of some words, which is most likely the last. */
static int part_of(struct catalog_index_batch *batch, const struct catalog_index_words *words,
		   struct part **ret_part)
{
	uint32_t count = catalog_index_words_count(words);
	struct part *part = &batch->parts[batch->part_count - 1];

	if (part->words == words) {
		*ret_part = part;
		return 0;
	}
	if (CATALOG_ARRAY_RESERVE(&batch->parts, &batch->part_room, batch->part_count + 1) != 0)
		return -ENOMEM;
	part = &batch->parts[batch->part_count];
	*part = (struct part){.words = words, .slots = calloc(count, sizeof *part->slots)};
	if (part->slots == NULL)
		return -ENOMEM;
	for (uint32_t i = 0; i < count; i++)
		part->slots[i] = ABSENT;
	batch->part_count++;
	*ret_part = part;
	return 0;
}

int catalog_index_batch_add_words(struct catalog_index_batch *batch,
				  const struct catalog_member *member, uint64_t index,
				  const struct catalog_index_words *words, uint32_t slot)
{
	struct row *row;
	struct part *part;
	int r = begin(batch, member, index, &row);

	if (r != 0 || (r = part_of(batch, words, &part)) != 0)
		return r;
	assert(part->slots[slot] == ABSENT);
	part->slots[slot] = (uint32_t)(row - batch->rows);
	return end(batch, member, words, slot, row);
}

int catalog_index_batch_remove(struct catalog_index_batch *batch, uint32_t log, uint64_t index)
{
	uint32_t doc;
	int r = catalog_index_entry_get(batch->txn, log, index, &doc);

	if (r != 0)
		return r == -ENOENT ? 0 : r;
	if (CATALOG_ARRAY_RESERVE(&batch->kills, &batch->kill_room, batch->kill_count + 1) != 0)
		return -ENOMEM;
	r = catalog_index_entry_del(batch->txn, log, index);
	if (r != 0)
		return r;
	batch->kills[batch->kill_count++] = doc; /* perhaps one of this batch */
	return 0;
}

/* --- writing -------------------------------------------------------------------------- */

static int compare_docs(const void *a, const void *b)
{
	const uint32_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static int compare_postings(const void *a, const void *b)
{
	const struct catalog_index_posting *x = a, *y = b;

	return (x->slot > y->slot) - (x->slot < y->slot);
}

/* Whether a part's term comes before another's; equal ones in the order of their parts. */
static bool comes_before(const struct part *a, const struct part *b)
{
	int order = catalog_index_order_of(a->begins, a->term, b->begins, b->term);

	return order != 0 ? order < 0 : a < b;
}

/* Let the part at a place of the heap sink to where it belongs. */
static void sink(struct part **heap, size_t count, size_t at)
{
	for (size_t child = 2 * at + 1; child < count; at = child, child = 2 * at + 1) {
		struct part *part = heap[at];

		if (child + 1 < count && comes_before(heap[child + 1], heap[child]))
			child++;
		if (!comes_before(heap[child], part))
			break;
		heap[at] = heap[child];
		heap[child] = part;
	}
}

static bool advance(struct part *part)
{
	bool is_there = catalog_index_words_term(part->words, part->next++, &part->term,
						 &part->first, &part->count);

	if (is_there)
		part->begins = catalog_index_order_first(part->term);
	return is_there;
}

/* Note a part's postings of its term as the batch numbers its documents. */
static void take_postings(struct catalog_index_batch *batch, struct part *part, size_t *count)
{
	for (size_t i = 0; i < part->count; i++) {
		struct catalog_index_posting posting =
			catalog_index_words_posting(part->words, part->first + i);

		if (part->slots != NULL)
			posting.slot = part->slots[posting.slot];
		if (posting.slot == ABSENT)
			continue;
		assert(*count < CATALOG_INDEX_BATCH_DOCS_MAX);
		batch->postings[(*count)++] = posting;
	}
}

/* Whether a term is a value that has a number, which takes the place of its text. */
static bool is_numbered(struct catalog_span term)
{
	return term.bytes[0] == CATALOG_INDEX_TERMS_FILTER &&
	       term.bytes[1] < CATALOG_INDEX_FACET_COUNTED &&
	       term.bytes[1] != CATALOG_INDEX_FACET_THEME_URL;
}

/* Note that the documents of the postings have a value. */
static int take_value(struct catalog_index_batch *batch, struct catalog_span term, size_t count)
{
	enum catalog_index_facet facet = (enum catalog_index_facet)term.bytes[1];
	struct values *values = &batch->values[facet];
	uint32_t id;
	int r;

	r = catalog_index_value_number(batch->txn, &batch->state, facet,
				       (struct catalog_span){term.bytes + 2, term.len - 2}, &id);
	if (r != 0)
		return r;
	if (CATALOG_ARRAY_RESERVE(&values->values, &values->room, values->count + count) != 0)
		return -ENOMEM;
	for (size_t i = 0; i < count; i++)
		values->values[values->count++] =
			(struct catalog_index_place){.term = id, .at = batch->postings[i].slot};
	return 0;
}

enum value_order { BY_NUMBER, BY_SLOT }; /* and then by the other */

static int sort_values(struct values *values, enum value_order order)
{
	for (size_t i = 0; i < values->count; i++) {
		struct catalog_index_place *value = &values->values[i];

		value->first = order == BY_NUMBER ? (uint64_t)value->term << 32 | value->at
						  : (uint64_t)value->at << 32 | value->term;
	}
	return values->count < 2
		       ? 0
		       : catalog_index_order_sort(values->values, values->count, NULL, NULL);
}

/* Write the terms of the values that were noted of facets before end. */
static int write_values(struct catalog_index_batch *batch, size_t end)
{
	int r = 0;

	for (; batch->facet < end && r == 0; batch->facet++) {
		struct values *values = &batch->values[batch->facet];
		size_t next;

		r = sort_values(values, BY_NUMBER);
		for (size_t i = 0; i < values->count && r == 0; i = next) {
			uint32_t id = values->values[i].term;
			uint8_t term[CATALOG_INDEX_VALUE_TERM_BYTES];

			catalog_index_writer_begin(
				&batch->writer,
				catalog_index_value_term((enum catalog_index_facet)batch->facet, id,
							 term),
				true);
			for (next = i;
			     next < values->count && values->values[next].term == id && r == 0;
			     next++) {
				struct catalog_index_posting posting = {
					.slot = values->values[next].at};

				r = catalog_index_writer_post(&batch->writer, &posting);
			}
			if (r == 0)
				r = catalog_index_writer_end(&batch->writer);
		}
	}
	return r;
}

static int write_term(struct catalog_index_batch *batch, struct catalog_span term, bool counted,
		      size_t count)
{
	const struct catalog_index_posting *postings = batch->postings;
	bool plain = postings[0].fields == 0, sorted = true;
	int r;

	if (is_numbered(term))
		return take_value(batch, term, count);
	r = write_values(batch, term.bytes[0] == CATALOG_INDEX_TERMS_FILTER &&
						term.bytes[1] < CATALOG_INDEX_FACET_COUNTED
					? term.bytes[1]
					: CATALOG_INDEX_FACET_COUNTED);
	if (r != 0)
		return r;
	if (counted) {
		catalog_index_writer_begin(&batch->writer, term, true);
		catalog_index_writer_count(&batch->writer, (uint32_t)count);
		return catalog_index_writer_end(&batch->writer);
	}
	for (size_t i = 1; i < count && sorted; i++)
		sorted = postings[i - 1].slot < postings[i].slot;
	if (!sorted)
		qsort(batch->postings, count, sizeof *postings, compare_postings);
	catalog_index_writer_begin(&batch->writer, term, plain);
	for (size_t i = 0; i < count && r == 0; i++)
		r = catalog_index_writer_post(&batch->writer, &postings[i]);
	return r == 0 ? catalog_index_writer_end(&batch->writer) : r;
}

/* Write the terms of all parts in order. */
static int merge_terms(struct catalog_index_batch *batch, struct part **heap)
{
	size_t left = 0;
	int r = 0;

	for (size_t i = 0; i < batch->part_count; i++)
		if (advance(&batch->parts[i]))
			heap[left++] = &batch->parts[i];
	for (size_t i = left / 2; i > 0; i--)
		sink(heap, left, i - 1);
	while (left > 0 && r == 0) {
		struct catalog_span term = heap[0]->term; /* of the words, which stay */
		bool counted = heap[0]->first == CATALOG_INDEX_POSTINGS_COUNTED;
		uint64_t begins = heap[0]->begins;
		size_t count = 0;

		do {
			if (counted)
				count += heap[0]->count;
			else
				take_postings(batch, heap[0], &count);
			if (!advance(heap[0]))
				heap[0] = heap[--left];
			sink(heap, left, 0);
		} while (left > 0 &&
			 catalog_index_order_of(heap[0]->begins, heap[0]->term, begins, term) == 0);
		if (count > 0)
			r = write_term(batch, term, counted, count);
	}
	return r == 0 ? write_values(batch, CATALOG_INDEX_FACET_COUNTED) : r;
}

static int write_terms(struct catalog_index_batch *batch, uint32_t segment)
{
	struct part **heap = calloc(batch->part_count, sizeof *heap);
	int r = heap == NULL ? -ENOMEM : catalog_index_words_sort(batch->own);

	batch->writer.txn = batch->txn;
	batch->writer.segment = segment;
	if (r == 0)
		r = merge_terms(batch, heap);
	if (r == 0)
		r = catalog_index_writer_flush(&batch->writer);
	free(heap);
	return r;
}

static int write_columns(struct catalog_index_batch *batch, uint32_t segment, uint32_t count)
{
	struct catalog_index_window *window;
	int r = catalog_index_columns_window_new(count, &window);

	if (r != 0)
		return r;
	window->count = count;
	for (uint32_t i = 0; i < count && r == 0; i++) {
		struct catalog_index_keys *keys = &window->numbers[i].keys;

		window->docs[i] = batch->rows[i].doc;
		window->logs[i] = batch->rows[i].log;
		window->indexes[i] = batch->rows[i].index;
		window->numbers[i] = *batch->rows[i].numbers;
		r = catalog_arrival_place(batch->txn, window->logs[i], window->indexes[i],
					  &keys->place);
		keys->is_first = keys->is_first && r == 0;
		r = r == 1 || r == -ENOENT ? 0 : r;
	}
	for (int f = 0; f < CATALOG_INDEX_FACET_COUNTED && r == 0; f++) {
		struct values *values = &batch->values[f];

		r = sort_values(values, BY_SLOT);
		for (size_t i = 0; i < values->count && r == 0; i++)
			r = catalog_index_columns_add_value(window, values->values[i].at,
							    (enum catalog_index_facet)f,
							    values->values[i].term);
	}
	if (r == 0)
		r = catalog_index_columns_write(batch->txn, segment, 0, window);
	catalog_index_columns_window_free(window);
	return r;
}

static int write_segment(struct catalog_index_batch *batch)
{
	uint32_t count = catalog_index_words_count(batch->own);
	struct catalog_index_segment segment = {
		.id = catalog_index_segment_new_id(&batch->state, 0),
		.slots = count,
		.doc_first = batch->doc_first,
		.doc_last = batch->state.doc_next - 1};
	int r = write_terms(batch, segment.id);

	if (r == 0)
		r = write_columns(batch, segment.id, count);
	return r == 0 ? catalog_index_segment_insert(&batch->state, batch->state.count, &segment)
		      : r;
}

static int write_changes(struct catalog_index_batch *batch)
{
	int r = catalog_index_words_count(batch->own) > 0 ? write_segment(batch) : 0;

	if (r == 0 && batch->kill_count > 0) {
		qsort(batch->kills, batch->kill_count, sizeof *batch->kills, compare_docs);
		r = catalog_index_segment_kill(batch->txn, &batch->state, batch->kills,
					       batch->kill_count);
	}
	if (r == 0 && batch->doc_first == 0 && batch->state.doc_next > 0)
		r = catalog_index_origin_put(batch->txn);
	return r;
}

int catalog_index_batch_finish_unmerged(struct catalog_index_batch *batch)
{
	int r = write_changes(batch);

	return r == 0 ? catalog_index_segment_state_save(batch->txn, &batch->state) : r;
}

int catalog_index_batch_finish(struct catalog_index_batch *batch)
{
	uint64_t spent;
	int r = write_changes(batch);

	/* As much as keeps up with what is added, so that a transaction's work is bounded: what is
	 * written now is written again once per tier. */
	if (r == 0)
		r = catalog_index_merge_work(
			batch->txn, &batch->state,
			MERGE_SHARE * batch->writer.written + CATALOG_INDEX_MERGE_PIECE, &spent);
	if (r == 0)
		r = catalog_index_merge_begin(batch->txn, &batch->state, CATALOG_INDEX_DUE_BUSY);
	return r == 0 ? catalog_index_segment_state_save(batch->txn, &batch->state) : r;
}
