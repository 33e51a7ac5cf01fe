/* catalog/ledger/log/arrival.c - a row of the table for each run that came in one transaction: from
 * this place on, so many entries of a log, from this index on, at this time.  A run that goes on
 * where the one before ended, within the same second, makes that longer.
 *
 * A listing that moves uses up a place of the table of entries and gets a row like any other
 * arrival.  Older versions skip that row, because the entry is not stored at its place. */
#include "catalog/ledger/log/arrival.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "catalog/ledger/log/hidden_row.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/row.h"
#include "catalog/ledger/log/runs.h"
#include "catalog/ledger/log/view.h"
#include "catalog/base/number.h"

#define KEY_BYTES 8
#define ROW_BYTES (8 + 4 + 8 + 8)

struct row {
	struct catalog_arrival_run run;
	int64_t time_s;
};

static struct catalog_span key_of(uint8_t key[KEY_BYTES], uint64_t place)
{
	catalog_number_put(key, place, KEY_BYTES);
	return (struct catalog_span){key, KEY_BYTES};
}

static int read_row(struct catalog_span key, struct catalog_span value, struct row *ret_row)
{
	if (key.len != KEY_BYTES || value.len != ROW_BYTES)
		return -EIO;
	*ret_row = (struct row){.time_s = (int64_t)catalog_number_get(value.bytes, 8),
				.run = {.place = catalog_number_get(key.bytes, 8),
					.log = (uint32_t)catalog_number_get(value.bytes + 8, 4),
					.index = catalog_number_get(value.bytes + 12, 8),
					.count = catalog_number_get(value.bytes + 20, 8)}};
	return 0;
}

static int put_row(struct catalog_txn *txn, const struct row *row)
{
	uint8_t key[KEY_BYTES], value[ROW_BYTES];
	uint8_t *at = catalog_number_put(value, (uint64_t)row->time_s, 8);

	at = catalog_number_put(catalog_number_put(at, row->run.log, 4), row->run.index, 8);
	catalog_number_put(at, row->run.count, 8);
	return catalog_store_put(txn, CATALOG_TABLE_ARRIVALS, key_of(key, row->run.place),
				 (struct catalog_span){value, sizeof value});
}

/* The last row, or the last at or before a place.  Returns 0, -ENOENT, -ENOMEM, -EIO. */
static int find_row(struct catalog_txn *txn, uint64_t place, struct row *ret_row)
{
	struct catalog_cursor *cursor;
	struct catalog_span key, value;
	uint8_t bytes[KEY_BYTES];
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_ARRIVALS, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek_back(cursor, key_of(bytes, place), &key, &value);
	if (r == 0)
		r = read_row(key, value, ret_row);
	catalog_store_cursor_close(cursor);
	return r;
}

/* --- corrections of the clock --------------------------------------------------------------- */

/* The record of a reset has 8-byte numbers: its time, the position after the last row that it
 * changed, and the old timestamps of those rows, newest first. */
static const struct catalog_span reset_key = {(const uint8_t *)"arrival-reset", 13};
#define RESET_HEAD_BYTES 16

static int append_number(struct catalog_buffer *record, uint64_t number)
{
	uint8_t bytes[8];

	catalog_number_put(bytes, number, sizeof bytes);
	return catalog_buffer_append(record, bytes, sizeof bytes);
}

static int find_previous(struct catalog_txn *txn, struct row *row)
{
	return row->run.place == 0 ? -ENOENT : find_row(txn, row->run.place - 1, row);
}

static int read_reset(struct catalog_txn *txn, struct catalog_span *ret_record,
		      struct catalog_arrival_reset *ret_reset)
{
	int r = catalog_store_get(txn, CATALOG_TABLE_META, reset_key, ret_record);

	if (r != 0 || ret_record->len < RESET_HEAD_BYTES + 8 || ret_record->len % 8 != 0)
		return r != 0 ? r : -EIO;
	ret_reset->time_s = (int64_t)catalog_number_get(ret_record->bytes, 8);
	ret_reset->future_s = (int64_t)catalog_number_get(ret_record->bytes + RESET_HEAD_BYTES, 8);
	return 0;
}

int catalog_arrival_last_reset(struct catalog_txn *txn, struct catalog_arrival_reset *ret_reset)
{
	struct catalog_span record;

	return read_reset(txn, &record, ret_reset);
}

static int reset_future(struct catalog_txn *txn, const struct row *last, int64_t now_s)
{
	struct catalog_buffer record = {0};
	struct catalog_log_status status;
	struct row row = *last;
	int64_t witness = -1; /* a log whose newest entry is in the future too */
	int r = append_number(&record, (uint64_t)now_s);

	if (r == 0)
		r = append_number(&record, last->run.place + last->run.count);
	for (; r == 0 && row.time_s > now_s; r = find_previous(txn, &row)) {
		if ((r = catalog_log_status(txn, row.run.log, &status)) != 0 ||
		    (r = append_number(&record, (uint64_t)row.time_s)) != 0)
			goto out;
		if (status.time_s <= now_s + CATALOG_ARRIVAL_SKEW_S)
			continue;
		if (witness >= 0 && witness != row.run.log)
			goto out; /* this clock is behind */
		witness = row.run.log;
	}
	if (r == 0 || r == -ENOENT)
		r = catalog_store_put(txn, CATALOG_TABLE_META, reset_key,
				      catalog_buffer_span(&record));
	for (row = *last; r == 0 && row.time_s > now_s;)
		if ((r = put_row(txn, &(struct row){row.run, now_s})) == 0)
			r = find_previous(txn, &row);
out:
	catalog_buffer_close(&record);
	return r == -ENOENT ? 0 : r;
}

/* Restore the old timestamps.  Later rows get the present time, so no harvester misses them. */
static int undo_reset(struct catalog_txn *txn, struct row row, struct catalog_span stored,
		      int64_t now_s)
{
	struct catalog_buffer record = {0}; /* writing invalidates the stored bytes */
	uint64_t end = catalog_number_get(stored.bytes + 8, 8);
	int r = catalog_buffer_append(&record, stored.bytes, stored.len);

	for (size_t at = RESET_HEAD_BYTES; r == 0 && at < record.len;) {
		row.time_s = now_s;
		if (row.run.place < end) {
			row.time_s = (int64_t)catalog_number_get(record.bytes + at, 8);
			at += 8;
		}
		if ((r = put_row(txn, &row)) == 0)
			r = find_previous(txn, &row);
	}
	catalog_buffer_close(&record);
	return r == -ENOENT ? 0 : r;
}

/* Reset timestamps or undo that, as the clock requires.  Returns as find_row() for the last row. */
static int follow_clock(struct catalog_txn *txn, int64_t now_s, struct row *ret_last)
{
	struct catalog_arrival_reset reset;
	struct catalog_span record;
	int r = find_row(txn, UINT64_MAX, ret_last);

	if (r != 0 || now_s <= 0) /* the store has no clock */
		return r;
	if (ret_last->time_s > now_s + CATALOG_ARRIVAL_SKEW_S) {
		r = reset_future(txn, ret_last, now_s);
	} else if ((r = read_reset(txn, &record, &reset)) == 0 && now_s >= reset.future_s) {
		/* Arrivals in the second half of the interval show that it has really passed. */
		if (ret_last->time_s - reset.time_s < reset.future_s - ret_last->time_s)
			r = undo_reset(txn, *ret_last, record, now_s);
		if (r == 0)
			r = catalog_store_del(txn, CATALOG_TABLE_META, reset_key);
	} else {
		return r == -ENOENT ? 0 : r;
	}
	return r != 0 ? r : find_row(txn, UINT64_MAX, ret_last);
}

/* --- writing ------------------------------------------------------------------------------ */

int catalog_arrival_put(struct catalog_txn *txn, const struct catalog_arrival_run *runs,
			size_t count)
{
	int64_t now_s = catalog_store_now(catalog_store_of(txn));
	struct catalog_arrival_reset reset;
	struct row last;
	bool is_reset;
	int r;

	if (count == 0)
		return 0;
	r = follow_clock(txn, now_s, &last);
	if (r == -ENOENT)
		last = (struct row){0};
	else if (r != 0)
		return r;
	/* Another version wrote meanwhile: that is noted with what comes now. */
	if (last.run.place + last.run.count != runs[0].place)
		return catalog_arrival_catch_up(txn);
	if (now_s < last.time_s)
		now_s = last.time_s;
	/* A row that was reset must not grow, because its old timestamp may be restored. */
	is_reset = catalog_arrival_last_reset(txn, &reset) == 0 && reset.time_s == now_s;
	for (size_t i = 0; i < count; i++) {
		const struct catalog_arrival_run *run = &runs[i];

		assert(run->count > 0);
		if (last.run.count > 0 && last.time_s == now_s && last.run.log == run->log &&
		    !is_reset && last.run.place + last.run.count == run->place &&
		    last.run.index + last.run.count == run->index)
			last.run.count += run->count;
		else
			last = (struct row){.run = *run, .time_s = now_s};
		if ((r = put_row(txn, &last)) != 0)
			return r;
	}
	return 0;
}

struct catching_up {
	struct catalog_txn *txn;
	uint64_t from;
	int64_t time_s;
};

/* A run of any log's, of which a part may be noted. */
static int take_run(void *arg, const struct catalog_runs_sequence *sequence, uint64_t first,
		    uint64_t place, uint64_t count)
{
	const struct catching_up *catching_up = arg;
	struct row row = {.run = {place, sequence->log, first, count},
			  .time_s = catching_up->time_s};

	if (place + count <= catching_up->from)
		return 0;
	if (place < catching_up->from) {
		uint64_t noted = catching_up->from - place;

		row.run.place += noted;
		row.run.index += noted;
		row.run.count -= noted;
	}
	return put_row(catching_up->txn, &row);
}

int catalog_arrival_catch_up(struct catalog_txn *txn)
{
	struct catching_up catching_up = {.txn = txn,
					  .time_s = catalog_store_now(catalog_store_of(txn))};
	struct row last;
	uint64_t end;
	int r = follow_clock(txn, catching_up.time_s, &last);

	if (r == 0) {
		catching_up.from = last.run.place + last.run.count;
		if (last.time_s > catching_up.time_s)
			catching_up.time_s = last.time_s;
	} else if (r != -ENOENT) {
		return r;
	}
	r = catalog_runs_end(txn, CATALOG_TABLE_ENTRIES, &end);
	if (r != 0 || end == catching_up.from)
		return r;
	return catalog_runs_each(txn, CATALOG_TABLE_ENTRIES, take_run, &catching_up);
}

int catalog_arrival_move(struct catalog_txn *txn, uint32_t log, uint64_t index,
			 const struct catalog_hash *record)
{
	struct catalog_arrival_run run = {.log = log, .index = index, .count = 1};
	int r;

	if ((r = catalog_arrival_catch_up(txn)) != 0 ||
	    (r = catalog_runs_skip(txn, CATALOG_TABLE_ENTRIES, &run.place)) != 0 ||
	    (r = catalog_arrival_put(txn, &run, 1)) != 0)
		return r;
	return catalog_hidden_row_put_place(txn, log, record,
					    &(struct catalog_hidden_place){index, run.place});
}

int catalog_arrival_restore(struct catalog_txn *txn, uint32_t log, uint64_t index,
			    const struct catalog_hash *record)
{
	struct catalog_hidden_place moved;
	int r = catalog_hidden_check_record(txn, log, record, NULL);

	if (r == 0)
		r = catalog_hidden_row_get_place(txn, log, record, &moved);
	if (r == 0 || r == CATALOG_HIDDEN_ERROR)
		return catalog_arrival_move(txn, log, index, record);
	return r == -ENOENT ? 0 : r;
}

/* --- reading ------------------------------------------------------------------------------ */

int catalog_arrival_end(struct catalog_txn *txn, uint64_t *ret_place, int64_t *ret_time_s)
{
	struct row last = {0};
	int r = find_row(txn, UINT64_MAX, &last);

	if (r != 0 && r != -ENOENT)
		return r;
	*ret_place = last.run.place + last.run.count;
	*ret_time_s = last.time_s;
	return 0;
}

/* Replace *place, where an entry is stored, with the place that it was moved to.  A move to an
 * earlier place was that of another entry, which had this index before a roll-back. */
static int follow_move(struct catalog_txn *txn, uint32_t log, uint64_t index,
		       const struct catalog_hash *record, uint64_t *place)
{
	struct catalog_hidden_place moved;
	int r = catalog_hidden_row_get_place(txn, log, record, &moved);

	if (r == 0 && moved.index == index && moved.place > *place)
		*place = moved.place;
	return r == -ENOENT ? 0 : r;
}

/* The same for an entry whose record key is not known. */
static int read_and_follow_move(struct catalog_txn *txn, uint32_t log, uint64_t index,
				uint64_t *place)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	struct catalog_hash record;
	uint64_t generation;
	int r = catalog_hidden_generation(txn, &generation);

	if (r != 0 || generation == 0)
		return r;
	r = catalog_log_read(txn, log, index, &bytes);
	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
		r = -EIO;
	if (r == 0 && catalog_entry_is_listing(entry.kind)) {
		catalog_entry_thing(entry.kind, entry.id, &record);
		r = follow_move(txn, log, index, &record, place);
	}
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 0 : r;
}

/* Find an entry's position and time: those of its storage, or with follows_move its newest. */
static int locate(struct catalog_txn *txn, uint32_t log, uint64_t index, bool follows_move,
		  uint64_t *ret_place, int64_t *ret_time_s)
{
	struct catalog_runs_sequence entries = catalog_log_row_entries(log);
	struct row row = {0};
	uint64_t place;
	int r = catalog_runs_find(txn, &entries, index, &place);

	if (r == 0 && follows_move)
		r = read_and_follow_move(txn, log, index, &place);
	if (r == 0)
		r = find_row(txn, place, &row);
	if (r != 0)
		return r;
	*ret_place = place;
	*ret_time_s = row.time_s;
	return 0;
}

int catalog_arrival_of(struct catalog_txn *txn, uint32_t log, uint64_t index, uint64_t *ret_place,
		       int64_t *ret_time_s)
{
	return locate(txn, log, index, true, ret_place, ret_time_s);
}

int catalog_arrival_stored(struct catalog_txn *txn, uint32_t log, uint64_t index,
			   int64_t *ret_time_s)
{
	uint64_t place;

	return locate(txn, log, index, false, &place, ret_time_s);
}

int catalog_arrival_place(struct catalog_txn *txn, uint32_t log, uint64_t index,
			  uint64_t *ret_place)
{
	struct catalog_runs_sequence entries = catalog_log_row_entries(log);
	uint64_t stored;
	int r = catalog_runs_find(txn, &entries, index, &stored);

	if (r != 0)
		return r;
	*ret_place = stored;
	r = read_and_follow_move(txn, log, index, ret_place);
	return r == 0 ? *ret_place != stored : r;
}

int catalog_arrival_period(struct catalog_txn *txn, uint64_t place,
			   struct catalog_arrival_period *period)
{
	struct row row;
	int r = 0;

	if (place - period->place >= period->count && (r = find_row(txn, place, &row)) == 0)
		*period = (struct catalog_arrival_period){row.run.place, row.run.count, row.time_s};
	return r;
}

int catalog_arrival_since(struct catalog_txn *txn, int64_t time_s, uint64_t *ret_place)
{
	uint64_t low = 0, high; /* places: all before low are older, high is not */
	int64_t newest_s;
	int r = catalog_arrival_end(txn, &high, &newest_s);

	while (r == 0 && low < high) {
		uint64_t middle = low + (high - low) / 2;
		struct row row;

		r = find_row(txn, middle, &row);
		if (r == -ENOENT) { /* nothing is noted before it: nothing came */
			low = middle + 1;
			r = 0;
		} else if (r == 0 && row.time_s < time_s) {
			low = row.run.place + row.run.count;
			low = low > middle ? low : middle + 1;
		} else if (r == 0) {
			high = row.run.place;
		}
	}
	if (r == 0)
		*ret_place = low;
	return r;
}

struct catalog_arrival_walk {
	struct catalog_txn *txn;
	struct catalog_cursor *cursor;
	struct row row;
	bool has_row;
	uint64_t place; /* the next to look at */
	struct catalog_buffer bytes;
	uint64_t generation; /* 0: nothing was ever hidden or moved */
	struct catalog_arrival_filter filter;
};

int catalog_arrival_walk_open(struct catalog_txn *txn, uint64_t from,
			      struct catalog_arrival_walk **ret_walk)
{
	struct catalog_arrival_walk *walk = calloc(1, sizeof *walk);
	struct catalog_span key, value;
	uint8_t bytes[KEY_BYTES];
	int r = walk == NULL ? -ENOMEM : 0;

	if (r == 0) {
		walk->txn = txn;
		walk->place = from;
		r = catalog_store_cursor_open(txn, CATALOG_TABLE_ARRIVALS, &walk->cursor);
	}
	if (r == 0)
		r = catalog_hidden_generation(txn, &walk->generation);
	if (r == 0) {
		r = catalog_store_cursor_seek_back(walk->cursor, key_of(bytes, from), &key, &value);
		if (r == -ENOENT)
			r = catalog_store_cursor_seek(walk->cursor, key_of(bytes, from), &key,
						      &value);
		if (r == 0)
			r = read_row(key, value, &walk->row);
		walk->has_row = r == 0;
	}
	if (r != 0 && r != -ENOENT) {
		catalog_arrival_walk_close(walk);
		return r;
	}
	*ret_walk = walk;
	return 0;
}

void catalog_arrival_walk_close(struct catalog_arrival_walk *walk)
{
	if (walk == NULL)
		return;
	catalog_store_cursor_close(walk->cursor);
	catalog_buffer_close(&walk->bytes);
	free(walk);
}

uint64_t catalog_arrival_walk_place(const struct catalog_arrival_walk *walk)
{
	return walk->place;
}

void catalog_arrival_walk_filter(struct catalog_arrival_walk *walk,
				 struct catalog_arrival_filter filter)
{
	walk->filter = filter;
}

static uint64_t skip_others(void *arg, uint32_t log, uint64_t index)
{
	(void)index; /* the whole log is accepted or skipped */
	return log == *(uint32_t *)arg ? 0 : UINT64_MAX;
}

struct catalog_arrival_filter catalog_arrival_only(uint32_t *log)
{
	return (struct catalog_arrival_filter){skip_others, log};
}

/* Go to the row of the next place.  Returns 0, -ENOENT at the end, -EIO. */
static int find_next(struct catalog_arrival_walk *walk)
{
	int r = walk->has_row ? 0 : -ENOENT;

	while (r == 0 && walk->place >= walk->row.run.place + walk->row.run.count) {
		struct catalog_span key, value;

		r = catalog_store_cursor_next(walk->cursor, &key, &value);
		if (r == 0)
			r = read_row(key, value, &walk->row);
	}
	if (r == 0 && walk->place < walk->row.run.place)
		walk->place = walk->row.run.place;
	return r;
}

/* The same for the next place that the filter accepts. */
static int find_accepted(struct catalog_arrival_walk *walk)
{
	const struct catalog_arrival_run *run = &walk->row.run;
	int r;

	while ((r = find_next(walk)) == 0 && walk->filter.skip != NULL) {
		uint64_t at = walk->place - run->place;
		uint64_t count = walk->filter.skip(walk->filter.arg, run->log, run->index + at);

		if (count == 0)
			break;
		walk->place += count < run->count - at ? count : run->count - at;
	}
	return r;
}

/* What was pruned is passed over at once, however much of the run it is. */
static int pass_over(struct catalog_arrival_walk *walk, uint64_t index)
{
	const struct catalog_arrival_run *run = &walk->row.run;
	uint64_t held;
	int r = catalog_log_next(walk->txn, run->log, index + 1, &held);

	if (r != 0 && r != -ENOENT)
		return r;
	if (r == -ENOENT || held > run->index + run->count)
		held = run->index + run->count;
	walk->place = run->place + (held - run->index);
	return 0;
}

/* Read the entry at the walk's place.  Returns 0, -ENOENT if it is not there any more (its index
 * may be another entry's by now, which came later), -ENOMEM, -EIO. */
static int read_entry(struct catalog_arrival_walk *walk, uint64_t index,
		      struct catalog_entry *ret_entry, uint64_t *ret_stored_at)
{
	struct catalog_runs_sequence entries = catalog_log_row_entries(walk->row.run.log);
	int r = catalog_runs_find(walk->txn, &entries, index, ret_stored_at);

	if (r == 0 && *ret_stored_at > walk->place)
		r = -ENOENT;
	walk->bytes.len = 0;
	if (r == 0)
		r = catalog_log_read(walk->txn, walk->row.run.log, index, &walk->bytes);
	if (r == 0 && catalog_entry_decode(catalog_buffer_span(&walk->bytes), ret_entry) != 0)
		r = -EIO; /* it was judged */
	return r;
}

/* Whether an entry is the newest about a listing.  Returns 0, -ENOENT if not, -EIO. */
static int is_newest(struct catalog_arrival_walk *walk, const struct catalog_entry *entry,
		     uint64_t index)
{
	uint64_t newest;
	int r;

	if (!catalog_entry_is_listing(entry->kind))
		return -ENOENT;
	r = catalog_log_find(walk->txn, walk->row.run.log, CATALOG_ENTRY_PUT, entry->id, &newest,
			     NULL);
	return r == 0 && newest != index ? -ENOENT : r;
}

/* Set the hidden state of a listing's newest entry, which is stored at place.  Returns 0, -ENOENT
 * if the listing has moved on, -EIO. */
static int apply_hiding(const struct catalog_arrival_walk *walk, uint64_t place,
			struct catalog_arrival *arrival)
{
	struct catalog_hash record;
	int r;

	if (walk->generation == 0)
		return place == arrival->place ? 0 : -ENOENT;
	catalog_entry_thing(CATALOG_ENTRY_PUT, arrival->entry.id, &record);
	arrival->is_moved = place != arrival->place;
	r = follow_move(walk->txn, arrival->log, arrival->index, &record, &place);
	if (r == 0 && place != arrival->place)
		r = -ENOENT;
	if (r == 0)
		r = catalog_hidden_check_record(walk->txn, arrival->log, &record, &arrival->hidden);
	if (r != CATALOG_HIDDEN_ERROR)
		return r;
	arrival->is_hidden = true;
	arrival->entry.body.len = 0;
	return 0;
}

int catalog_arrival_walk_next(struct catalog_arrival_walk *walk, size_t entries_max,
			      struct catalog_arrival *ret_arrival)
{
	for (size_t i = 0; i < entries_max; i++) {
		struct catalog_arrival arrival = {.is_hidden = false};
		uint64_t stored_at;
		int r = find_accepted(walk);

		if (r != 0)
			return r;
		arrival.place = walk->place;
		arrival.time_s = walk->row.time_s;
		arrival.log = walk->row.run.log;
		arrival.index = walk->row.run.index + (walk->place - walk->row.run.place);
		r = read_entry(walk, arrival.index, &arrival.entry, &stored_at);
		if (r == -ENOENT) {
			if ((r = pass_over(walk, arrival.index)) != 0)
				return r;
			continue;
		}
		if (r == 0)
			r = is_newest(walk, &arrival.entry, arrival.index);
		if (r == 0)
			r = apply_hiding(walk, stored_at, &arrival);
		if (r != 0 && r != -ENOENT)
			return r;
		walk->place++;
		if (r == 0) {
			*ret_arrival = arrival;
			return 0;
		}
	}
	return -EAGAIN;
}
