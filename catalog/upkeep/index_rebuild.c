#include "catalog/upkeep/index_rebuild.h"

#include <endian.h>
#include <errno.h>
#include <string.h>

#include "catalog/model/entry.h"
#include "catalog/search/index/epoch.h"
#include "catalog/search/index/index.h"
#include "catalog/search/index/later.h"
#include "catalog/search/index/mask.h"
#include "catalog/search/index/origin.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/index/subscriber.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/view.h"
#include "catalog/upkeep/index_gather.h"

#define STEP_LISTINGS 2000 /* of one transaction: as in a first synchronisation */
#define STEP_BYTES    ((size_t)4 * 1024 * 1024) /* or fewer, if they have this size */
#define STEP_ENTRIES  5000 /* that are looked through for them */

static const struct catalog_span marker_key = {(const uint8_t *)"rebuild", 7};

/* Where it has come to.  First all are done in the order in which they came, which is the order of
 * what is newest.  Then each member's things are gone through, in case one is not there. */
struct marker {
	uint64_t place; /* in the order of arrival; ALL_CAME: the first part is done */
	uint64_t done;
	uint32_t member; /* place in the charter */
	bool begun;      /* thing is the last that was looked at */
	struct catalog_hash thing;
};
#define ALL_CAME     UINT64_MAX
#define HASH_BYTES   sizeof(struct catalog_hash)
#define MARKER_BYTES (8 + 8 + 4 + 1 + HASH_BYTES)

static int put_marker(struct catalog_txn *txn, const struct marker *marker)
{
	uint8_t bytes[MARKER_BYTES];
	uint64_t place = htole64(marker->place), done = htole64(marker->done);
	uint32_t member = htole32(marker->member);

	memcpy(bytes, &place, 8);
	memcpy(bytes + 8, &done, 8);
	memcpy(bytes + 16, &member, 4);
	bytes[20] = marker->begun;
	memcpy(bytes + 21, marker->thing.bytes, HASH_BYTES);
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, marker_key,
				 (struct catalog_span){bytes, sizeof bytes});
}

static int get_marker(struct catalog_txn *txn, struct marker *ret_marker)
{
	struct catalog_span bytes;
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, marker_key, &bytes);

	if (r != 0)
		return r;
	*ret_marker = (struct marker){.place = 0};
	if (bytes.len != MARKER_BYTES) /* an earlier version's: it begins anew */
		return 0;
	memcpy(&ret_marker->place, bytes.bytes, 8);
	memcpy(&ret_marker->done, bytes.bytes + 8, 8);
	memcpy(&ret_marker->member, bytes.bytes + 16, 4);
	ret_marker->place = le64toh(ret_marker->place);
	ret_marker->done = le64toh(ret_marker->done);
	ret_marker->member = le32toh(ret_marker->member);
	ret_marker->begun = bytes.bytes[20] != 0;
	memcpy(ret_marker->thing.bytes, bytes.bytes + 21, HASH_BYTES);
	return 0;
}

/* Note in the state whether what is found is but a part. */
static int set_rebuild(struct catalog_txn *txn, uint32_t rebuild)
{
	struct catalog_index_state state;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r != 0)
		return r;
	state.rebuild = rebuild;
	r = catalog_index_segment_state_save(txn, &state);
	catalog_index_segment_state_close(&state);
	return r;
}

/* Empty an index of another version; -ENOENT if it is of this one. */
static int empty_other(struct catalog_txn *txn)
{
	struct catalog_index_state state;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r == 0) {
		catalog_index_segment_state_close(&state);
		return -ENOENT;
	}
	if (r != -EPROTONOSUPPORT)
		return r;
	r = catalog_index_clear(txn);
	if (r == 0)
		r = set_rebuild(txn, 1);
	return r == 0 ? catalog_index_rebuild_ask(txn) : r;
}

int catalog_index_rebuild_ask(struct catalog_txn *txn)
{
	int r = put_marker(txn, &(struct marker){.place = 0});

	if (r == 0)
		r = catalog_index_epoch_renumber(txn, false);
	/* Whoever goes on with another version of ICU sees that its words are not all alike. */
	return r != 0 ? r : catalog_index_origin_put(txn);
}

int catalog_index_rebuild_check(struct catalog_txn *txn, bool *ret_asked,
				char ret_was[CATALOG_INDEX_ORIGIN_BYTES])
{
	char was[CATALOG_INDEX_ORIGIN_BYTES];
	struct catalog_index_state state;
	uint32_t doc_next;
	enum catalog_index_origin_change change;
	int r = catalog_index_segment_state_open(txn, &state);

	*ret_asked = false;
	if (r != 0)
		return r == -EPROTONOSUPPORT ? 0 : r; /* it is made anew as it is */
	doc_next = state.doc_next;
	catalog_index_segment_state_close(&state);
	r = catalog_index_origin_get(txn, was, &change);
	if (r != 0 || doc_next == 0 || change == CATALOG_INDEX_ORIGIN_SAME)
		return r;
	r = catalog_index_rebuild_ask(txn);
	if (r == 0 && change == CATALOG_INDEX_ORIGIN_OTHER_WORDS)
		r = set_rebuild(txn, 1);
	if (r == 0) {
		*ret_asked = true;
		memcpy(ret_was, was, sizeof was);
	}
	return r;
}

int catalog_index_rebuild_is_due(struct catalog_txn *txn, bool *ret_due)
{
	struct catalog_index_state state;
	struct marker marker;
	int r = catalog_index_segment_state_open(txn, &state);

	if (r == -EPROTONOSUPPORT) {
		*ret_due = true;
		return 0;
	}
	if (r != 0)
		return r;
	catalog_index_segment_state_close(&state);
	r = get_marker(txn, &marker);
	*ret_due = r == 0;
	return r == -ENOENT ? 0 : r;
}

int catalog_index_rebuild_progress(struct catalog_txn *txn, bool *ret_is_rebuilding,
				   uint64_t *ret_indexed)
{
	struct catalog_index_state state;
	struct marker marker;
	int r = catalog_index_segment_state_open(txn, &state);

	*ret_is_rebuilding = r != 0 || state.rebuild != 0;
	*ret_indexed = 0;
	if (r != 0)
		return r == -EPROTONOSUPPORT ? 0 : r;
	for (size_t i = 0; i < state.count; i++)
		*ret_indexed += state.segments[i].slots - state.segments[i].dead;
	catalog_index_segment_state_close(&state);
	if (*ret_is_rebuilding && get_marker(txn, &marker) == 0)
		*ret_indexed = marker.done;
	return 0;
}

/* Take a listing out and put it in again. */
static int redo(struct catalog_txn *txn, struct catalog_index_batch *batch,
		const struct catalog_member *member, uint64_t index)
{
	int r = catalog_index_batch_remove(batch, member->index, index);

	return r == 0 ? catalog_index_subscriber_add_stored(txn, batch, member, index) : r;
}

/* A release without hiding may have indexed hidden listings, which the rebuild has only deleted. */
static int purge_hidden(struct catalog_txn *txn, const struct catalog_charter *charter)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		bool has_rules = false;

		r = catalog_hidden_any(txn, member->index, &has_rules);
		if (r == 0 && has_rules)
			r = catalog_index_mask_purge(txn, member);
	}
	return r;
}

/* Do the next that came: looked up first, since what is read does not outlast a write. */
static int redo_arrivals(struct catalog_txn *txn, const struct catalog_charter *charter,
			 struct marker *marker)
{
	struct catalog_index_gather_listing found[STEP_LISTINGS];
	struct catalog_arrival_walk *walk = NULL;
	struct catalog_arrival arrival;
	size_t count = 0, len = 0;
	int r = catalog_arrival_walk_open(txn, marker->place, &walk);

	while (r == 0 && count < STEP_LISTINGS && len < STEP_BYTES) {
		struct catalog_index_later_mark mark;

		r = catalog_arrival_walk_next(walk, STEP_ENTRIES, &arrival);
		if (r == 0 && arrival.entry.kind == CATALOG_ENTRY_PUT)
			r = catalog_index_later_get(txn, arrival.log, &mark);
		else
			continue;
		found[count].member = catalog_charter_member(charter, arrival.log);
		found[count].index = arrival.index;
		if (r == 0 && found[count].member != NULL && arrival.index < mark.indexed)
			count++;
		len += arrival.entry.body.len;
	}
	if (r == 0 || r == -EAGAIN)
		marker->place = catalog_arrival_walk_place(walk);
	else if (r == -ENOENT)
		marker->place = ALL_CAME;
	catalog_arrival_walk_close(walk);
	r = r == -EAGAIN || r == -ENOENT ? 0 : r;
	if (r == 0)
		r = catalog_index_gather_redo(txn, found, count, catalog_index_gather_threads());
	marker->done += count;
	return r;
}

/* Do what is missing of the next things of the marker's member; moves to the next member at its
 * end.  Each thing and each member adds 1 to *looked, which ends the step at STEP_ENTRIES. */
static int redo_missing(struct catalog_txn *txn, const struct catalog_member *member,
			struct catalog_index_batch *batch, struct marker *marker, unsigned *looked)
{
	struct catalog_index_later_mark mark;
	struct catalog_cursor *cursor = NULL;
	int r = catalog_index_later_get(txn, member->index, &mark);

	if (r == 0)
		r = catalog_store_cursor_open(txn, CATALOG_TABLE_VIEW, &cursor);

	while (r == 0 && (*looked)++ < STEP_ENTRIES) {
		struct catalog_view_row row;
		bool has = true;

		r = catalog_view_next(cursor, member->index, marker->begun ? &marker->thing : NULL,
				      &row);
		if (r == -ENOENT) {
			marker->member++;
			marker->begun = false;
			r = 0;
			break;
		}
		if (r != 0)
			break;
		marker->thing = row.thing;
		marker->begun = true;
		if (row.kind == CATALOG_ENTRY_PUT && row.index < mark.indexed)
			r = catalog_index_has(txn, member->index, row.index, &has);
		if (r == 0 && !has)
			r = catalog_hidden_check_record(txn, member->index, &row.thing, NULL);
		if (r == CATALOG_HIDDEN_ERROR) {
			r = 0;
			continue;
		}
		if (r == 0 && !has)
			r = redo(txn, batch, member, row.index);
		marker->done += !has;
	}
	if (cursor != NULL)
		catalog_store_cursor_close(cursor);
	return r;
}

/* Small members share a step, because a host has a thousand. */
static int redo_members(struct catalog_txn *txn, const struct catalog_charter *charter,
			struct marker *marker)
{
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (unsigned looked = 0; r == 0 && looked < STEP_ENTRIES &&
				  marker->member < catalog_charter_member_count(charter);)
		r = redo_missing(txn, catalog_charter_member_at(charter, marker->member), batch,
				 marker, &looked);
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

int catalog_index_rebuild_step(struct catalog_txn *txn, const struct catalog_charter *charter,
			       uint64_t *ret_done, bool *ret_more)
{
	struct marker marker;
	int r = empty_other(txn);

	if (r != 0 && r != -ENOENT)
		return r;
	r = get_marker(txn, &marker);
	if (r == -ENOENT) {
		*ret_more = false;
		*ret_done = 0;
		return 0;
	}
	if (r == 0 && marker.place == ALL_CAME &&
	    marker.member >= catalog_charter_member_count(charter)) {
		if ((r = purge_hidden(txn, charter)) == 0 && (r = set_rebuild(txn, 0)) == 0 &&
		    (r = catalog_index_epoch_renumber(txn, true)) == 0)
			r = catalog_store_del(txn, CATALOG_TABLE_INDEX, marker_key);
		if (r == 0) {
			*ret_more = false;
			*ret_done = marker.done;
		}
		return r;
	}
	if (r == 0)
		r = marker.place != ALL_CAME ? redo_arrivals(txn, charter, &marker)
					     : redo_members(txn, charter, &marker);
	if (r == 0)
		r = put_marker(txn, &marker);
	if (r == 0) {
		*ret_more = true;
		*ret_done = marker.done;
	}
	return r;
}
