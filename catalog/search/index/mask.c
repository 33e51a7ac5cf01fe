#include "catalog/search/index/mask.h"

#include <endian.h>
#include <errno.h>
#include <string.h>

#include "catalog/ledger/log/entry.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/columns.h"
#include "catalog/search/index/counts.h"
#include "catalog/search/index/garbage.h"
#include "catalog/search/index/lender.h"
#include "catalog/search/index/merge.h"

#define WINDOW CATALOG_INDEX_LIST_WINDOW

static const struct catalog_span generation_key = {(const uint8_t *)"mask", 4};

/* The hidden documents of one log in one segment. */
struct scan {
	struct catalog_txn *txn;
	const struct catalog_member *member;
	const struct catalog_index_segment *segment;
	bool has_hidden;
	struct catalog_index_counts counts;
	struct catalog_buffer bytes; /* of the current entry */
};

int catalog_index_mask_generation(struct catalog_txn *txn, uint64_t *ret_generation)
{
	struct catalog_span value;
	uint64_t generation = 0;
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, generation_key, &value);

	if (r == 0 && value.len != sizeof generation)
		return -EIO;
	if (r == 0)
		memcpy(&generation, value.bytes, sizeof generation);
	*ret_generation = le64toh(generation);
	return r == -ENOENT ? 0 : r;
}

int catalog_index_mask_set_generation(struct catalog_txn *txn, uint64_t generation)
{
	generation = htole64(generation);
	return catalog_store_put(
		txn, CATALOG_TABLE_INDEX, generation_key,
		(struct catalog_span){(const uint8_t *)&generation, sizeof generation});
}

/* Examine the entry of a deleted document. */
static int scan_entry(struct scan *scan, uint64_t index)
{
	struct catalog_value *listing = NULL;
	struct catalog_log_entry entry;
	int r;

	scan->bytes.len = 0;
	r = catalog_log_read(scan->txn, scan->member->index, index, &scan->bytes);
	if (r == -ENOENT) { /* pruned or rolled back: it may be hidden */
		scan->has_hidden = true;
		return 0;
	}
	if (r != 0)
		return r;
	catalog_log_entry_decode(catalog_buffer_span(&scan->bytes), &entry);
	if (entry.kind != CATALOG_ENTRY_PUT) { /* it has replaced an entry that was rolled back */
		scan->has_hidden = true;
		return 0;
	}
	r = catalog_hidden_check_record(scan->txn, scan->member->index, &entry.thing, NULL);
	if (r != CATALOG_HIDDEN_ERROR)
		return r;
	scan->has_hidden = true;
	if (catalog_index_due_live(scan->segment) == 0) /* no counts will remain */
		return 0;
	r = catalog_stored_decode(entry.body, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r == 0)
		r = catalog_index_counts_add(&scan->counts, scan->member, listing);
	catalog_value_free(listing);
	return r == -EBADMSG || r == -E2BIG ? 0 : r;
}

static int scan_window(struct scan *scan, uint32_t window)
{
	uint32_t slots = catalog_index_segment_window_slots(scan->segment->slots, window);
	uint64_t dead[CATALOG_INDEX_LIST_WINDOW_WORDS] = {0};
	struct catalog_index_column entries;
	int r = catalog_index_segment_dead(scan->txn, scan->segment, window, dead);

	if (r == 0)
		r = catalog_index_columns_get(scan->txn, scan->segment->id, window,
					      CATALOG_INDEX_COLUMNS_ENTRY, slots, &entries);
	for (uint32_t slot = 0; r == 0 && slot < slots; slot++) {
		uint64_t index;
		uint32_t log;

		if ((dead[slot / 64] >> slot % 64 & 1) == 0)
			continue;
		catalog_index_columns_entry(&entries, slot, &log, &index);
		if (log == scan->member->index)
			r = scan_entry(scan, index);
	}
	return r;
}

/* Rewrite a segment if it has hidden documents.  It disappears if no others remain. */
static int purge_segment(struct catalog_txn *txn, struct catalog_index_state *state, size_t at,
			 const struct catalog_member *member, bool *is_changed)
{
	struct scan scan = {.txn = txn,
			    .member = member,
			    .segment = &state->segments[at],
			    .counts.lender = catalog_index_lender_of(catalog_store_of(txn))};
	uint64_t spent = 0;
	int r = 0;

	for (uint32_t w = 0; r == 0 && w * WINDOW < scan.segment->slots; w++)
		r = scan_window(&scan, w);
	if (r == 0 && scan.has_hidden) {
		*is_changed = true;
		r = catalog_index_counts_flush(&scan.counts);
		if (r == 0)
			r = catalog_index_merge_rewrite(txn, state, at, &scan.counts);
		/* Free the old copy now, so that a series of rules does not fill the disk. */
		if (r == 0)
			r = catalog_index_garbage_drop(txn, state, UINT64_MAX, &spent);
	}
	catalog_index_counts_close(&scan.counts);
	catalog_buffer_close(&scan.bytes);
	return r;
}

/* Queries are stemmed in the languages of the index.  Drop those that no document has any more. */
static int recount_languages(struct catalog_txn *txn, struct catalog_index_state *state)
{
	int r = 0;

	state->languages = 0;
	for (size_t i = 0; r == 0 && i < state->count; i++) {
		const struct catalog_index_segment *segment = &state->segments[i];

		for (uint32_t w = 0; r == 0 && w * WINDOW < segment->slots; w++) {
			uint32_t slots = catalog_index_segment_window_slots(segment->slots, w);
			struct catalog_index_column column;

			r = catalog_index_columns_get(txn, segment->id, w,
						      CATALOG_INDEX_COLUMNS_LANGUAGES, slots,
						      &column);
			for (uint32_t slot = 0; r == 0 && slot < slots; slot++)
				state->languages |= catalog_index_columns_languages(&column, slot);
		}
	}
	return r;
}

int catalog_index_mask_purge(struct catalog_txn *txn, const struct catalog_member *member)
{
	struct catalog_index_state state;
	bool is_changed = false;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r != 0)
		return r;
	for (size_t i = state.count; r == 0 && i > 0; i--)
		if (state.segments[i - 1].dead > 0)
			r = purge_segment(txn, &state, i - 1, member, &is_changed);
	if (r == 0 && is_changed)
		r = recount_languages(txn, &state);
	if (r == 0 && is_changed)
		r = catalog_index_segment_state_save(txn, &state);
	catalog_index_segment_state_close(&state);
	return r;
}
