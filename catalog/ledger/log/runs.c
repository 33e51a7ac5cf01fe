/* catalog/ledger/log/runs.c - a row of the table of runs says: from this number on, so many items are at this
 * place and on.  An append that goes on where the sequence's last run ends, at the end of the
 * table, makes that run longer; any other begins a run. */
#include "catalog/ledger/log/runs.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "catalog/base/number.h"

#define SEQUENCE_BYTES (1 + 4 + 1)
#define KEY_BYTES      (SEQUENCE_BYTES + 8)
#define ROW_BYTES      (8 + 8)
#define ITEM_BYTES     (8 + 1)

struct run {
	uint64_t first; /* the number of its first item */
	uint64_t place;
	uint64_t count;
};

static struct catalog_span run_key(uint8_t key[KEY_BYTES],
				   const struct catalog_runs_sequence *sequence, uint64_t first)
{
	uint8_t *at = catalog_number_put(key, sequence->table, 1);

	at = catalog_number_put(catalog_number_put(at, sequence->log, 4), sequence->level, 1);
	at = catalog_number_put(at, first, 8);
	assert(at == key + KEY_BYTES);
	return (struct catalog_span){key, KEY_BYTES};
}

static struct catalog_span item_key(uint8_t key[ITEM_BYTES], uint64_t place, uint8_t part)
{
	catalog_number_put(catalog_number_put(key, place, 8), part, 1);
	return (struct catalog_span){key, ITEM_BYTES};
}

/* The last run that begins at index or before; or the first that begins there or after.  Returns 0,
 * -ENOENT, -EIO. */
typedef int (*seek_run)(struct catalog_cursor *cursor, struct catalog_span key,
			struct catalog_span *ret_key, struct catalog_span *ret_value);
static int find_run_by(seek_run seek, struct catalog_txn *txn,
		       const struct catalog_runs_sequence *sequence, uint64_t index,
		       struct run *ret_run)
{
	struct catalog_cursor *cursor;
	struct catalog_span found, row;
	uint8_t key[KEY_BYTES];
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_RUNS, &cursor);

	if (r != 0)
		return r;
	r = seek(cursor, run_key(key, sequence, index), &found, &row);
	if (r == 0 && (found.len != KEY_BYTES || memcmp(found.bytes, key, SEQUENCE_BYTES) != 0))
		r = -ENOENT; /* another sequence's */
	if (r == 0 && row.len != ROW_BYTES)
		r = -EIO;
	if (r == 0)
		*ret_run = (struct run){catalog_number_get(found.bytes + SEQUENCE_BYTES, 8),
					catalog_number_get(row.bytes, 8),
					catalog_number_get(row.bytes + 8, 8)};
	catalog_store_cursor_close(cursor);
	return r;
}

static int find_run(struct catalog_txn *txn, const struct catalog_runs_sequence *sequence,
		    uint64_t index, struct run *ret_run)
{
	return find_run_by(catalog_store_cursor_seek_back, txn, sequence, index, ret_run);
}

/* Where the next item of a table goes.  Places are given once: what was dropped or cut leaves its
 * place empty, for a run may still name it. */
int catalog_runs_end(struct catalog_txn *txn, enum catalog_table table, uint64_t *ret_place)
{
	uint8_t key = (uint8_t)table;
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_RUNS, (struct catalog_span){&key, 1}, &value);

	if (r == -ENOENT) {
		*ret_place = 0;
		return 0;
	}
	if (r == 0 && value.len != 8)
		r = -EIO;
	if (r == 0)
		*ret_place = catalog_number_get(value.bytes, 8);
	return r;
}

static int put_end(struct catalog_txn *txn, enum catalog_table table, uint64_t place)
{
	uint8_t key = (uint8_t)table, value[8];

	catalog_number_put(value, place, sizeof value);
	return catalog_store_put(txn, CATALOG_TABLE_RUNS, (struct catalog_span){&key, 1},
				 (struct catalog_span){value, sizeof value});
}

int catalog_runs_skip(struct catalog_txn *txn, enum catalog_table table, uint64_t *ret_place)
{
	int r = catalog_runs_end(txn, table, ret_place);

	return r != 0 ? r : put_end(txn, table, *ret_place + 1);
}

int catalog_runs_extend(struct catalog_txn *txn, const struct catalog_runs_sequence *sequence,
			uint64_t index, uint64_t count, uint64_t *ret_place)
{
	uint8_t key[KEY_BYTES], row[ROW_BYTES];
	struct run run;
	uint64_t end;
	int r = catalog_runs_end(txn, sequence->table, &end);

	assert(count > 0);
	if (r != 0)
		return r;
	r = find_run(txn, sequence, index, &run);
	if (r == -ENOENT ||
	    (r == 0 && (index - run.first != run.count || run.place + run.count != end))) {
		run = (struct run){index, end, 0};
		r = 0;
	}
	if (r != 0)
		return r;
	catalog_number_put(catalog_number_put(row, run.place, 8), run.count + count, 8);
	r = catalog_store_put(txn, CATALOG_TABLE_RUNS, run_key(key, sequence, run.first),
			      (struct catalog_span){row, sizeof row});
	if (r == 0)
		r = put_end(txn, sequence->table, end + count);
	if (r == 0)
		*ret_place = end;
	return r;
}

int catalog_runs_each(struct catalog_txn *txn, enum catalog_table table, catalog_runs_run each,
		      void *arg)
{
	struct catalog_cursor *cursor;
	struct catalog_span key, row;
	uint8_t first = (uint8_t)table;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_RUNS, &cursor);

	if (r != 0)
		return r;
	for (r = catalog_store_cursor_seek(cursor, (struct catalog_span){&first, 1}, &key, &row);
	     r == 0 && key.len > 0 && key.bytes[0] == first;
	     r = catalog_store_cursor_next(cursor, &key, &row)) {
		struct catalog_runs_sequence sequence = {.table = table};

		if (key.len == 1)
			continue; /* where the next item goes */
		if (key.len != KEY_BYTES || row.len != ROW_BYTES) {
			r = -EIO;
			break;
		}
		sequence.log = (uint32_t)catalog_number_get(key.bytes + 1, 4);
		sequence.level = key.bytes[5];
		r = each(arg, &sequence, catalog_number_get(key.bytes + SEQUENCE_BYTES, 8),
			 catalog_number_get(row.bytes, 8), catalog_number_get(row.bytes + 8, 8));
		if (r != 0)
			break;
	}
	catalog_store_cursor_close(cursor);
	return r == -ENOENT ? 0 : r;
}

int catalog_runs_append(struct catalog_txn *txn, enum catalog_table table, uint64_t place,
			uint8_t part, struct catalog_span value)
{
	uint8_t key[ITEM_BYTES];

	return catalog_store_append(txn, table, item_key(key, place, part), value);
}

int catalog_runs_find(struct catalog_txn *txn, const struct catalog_runs_sequence *sequence,
		      uint64_t index, uint64_t *ret_place)
{
	struct run run;
	int r = find_run(txn, sequence, index, &run);

	if (r == 0 && index - run.first >= run.count)
		r = -ENOENT;
	if (r == 0)
		*ret_place = run.place + (index - run.first);
	return r;
}

/* The last place of a run, up to count items of it, at which something is.
 * Returns 0, -ENOENT, -ENOMEM, -EIO. */
static int find_last(struct catalog_txn *txn, enum catalog_table table, const struct run *run,
		     uint64_t count, uint64_t *ret_place)
{
	struct catalog_cursor *cursor;
	struct catalog_span key, value;
	uint8_t bytes[ITEM_BYTES];
	uint64_t place = 0;
	int r = catalog_store_cursor_open(txn, table, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek_back(
		cursor, item_key(bytes, run->place + count - 1, UINT8_MAX), &key, &value);
	if (r == 0 && key.len != ITEM_BYTES)
		r = -EIO;
	if (r == 0)
		place = catalog_number_get(key.bytes, 8);
	catalog_store_cursor_close(cursor);
	if (r == 0 && place < run->place)
		r = -ENOENT;
	if (r == 0)
		*ret_place = place;
	return r;
}

int catalog_runs_before(struct catalog_txn *txn, const struct catalog_runs_sequence *sequence,
			uint64_t before, uint64_t *ret_index)
{
	while (before > 0) {
		uint64_t count, place;
		struct run run;
		int r = find_run(txn, sequence, before - 1, &run);

		if (r != 0)
			return r;
		count = before - run.first < run.count ? before - run.first : run.count;
		r = find_last(txn, sequence->table, &run, count, &place);
		if (r == 0)
			*ret_index = run.first + (place - run.place);
		if (r != -ENOENT)
			return r;
		before = run.first;
	}
	return -ENOENT;
}

/* The first place of a run, after skipping so many of its items, at which something is.  Returns 0,
 * -ENOENT, -ENOMEM, -EIO. */
static int find_first(struct catalog_txn *txn, enum catalog_table table, const struct run *run,
		      uint64_t skipped, uint64_t *ret_place)
{
	struct catalog_cursor *cursor;
	struct catalog_span key, value;
	uint8_t bytes[ITEM_BYTES];
	int r = catalog_store_cursor_open(txn, table, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(cursor, item_key(bytes, run->place + skipped, 0), &key,
				      &value);
	if (r == 0 && key.len != ITEM_BYTES)
		r = -EIO;
	if (r == 0)
		*ret_place = catalog_number_get(key.bytes, 8);
	catalog_store_cursor_close(cursor);
	return r == 0 && *ret_place >= run->place + run->count ? -ENOENT : r;
}

int catalog_runs_next(struct catalog_txn *txn, const struct catalog_runs_sequence *sequence,
		      uint64_t from, uint64_t *ret_index)
{
	struct run run;
	uint64_t place;
	int r = find_run(txn, sequence, from, &run);

	if (r == -ENOENT) /* none begins before */
		r = find_run_by(catalog_store_cursor_seek, txn, sequence, from, &run);
	while (r == 0) {
		uint64_t skipped = from > run.first ? from - run.first : 0;

		r = skipped < run.count ? find_first(txn, sequence->table, &run, skipped, &place)
					: -ENOENT;
		if (r == 0)
			*ret_index = run.first + (place - run.place);
		if (r != -ENOENT)
			return r;
		r = find_run_by(catalog_store_cursor_seek, txn, sequence, run.first + 1, &run);
	}
	return r;
}

int catalog_runs_get(struct catalog_txn *txn, enum catalog_table table, uint64_t place,
		     uint8_t part, struct catalog_span *ret_value)
{
	uint8_t key[ITEM_BYTES];

	return catalog_store_get(txn, table, item_key(key, place, part), ret_value);
}

/* Delete the parts of an item from part on. */
static int delete_parts(struct catalog_txn *txn, enum catalog_table table, uint64_t place,
			unsigned part)
{
	uint8_t key[ITEM_BYTES];
	int r = 0;

	for (; r == 0 && part <= UINT8_MAX; part++)
		r = catalog_store_del(txn, table, item_key(key, place, (uint8_t)part));
	return r == -ENOENT ? 0 : r;
}

int catalog_runs_drop(struct catalog_txn *txn, const struct catalog_runs_sequence *sequence,
		      uint64_t index)
{
	uint8_t key[KEY_BYTES];
	uint64_t place;
	struct run run;
	int r = find_run(txn, sequence, index, &run);

	if (r == 0 && index - run.first >= run.count)
		r = -ENOENT;
	if (r != 0)
		return r;
	place = run.place + (index - run.first);
	r = catalog_store_del(txn, sequence->table, item_key(key, place, 0));
	if (r != 0)
		return r;
	r = delete_parts(txn, sequence->table, place, 1);
	if (r == 0)
		r = find_first(txn, sequence->table, &run, 0, &place);
	if (r == -ENOENT) /* so that what is long gone leaves nothing */
		r = catalog_store_del(txn, CATALOG_TABLE_RUNS, run_key(key, sequence, run.first));
	return r;
}

int catalog_runs_cut(struct catalog_txn *txn, const struct catalog_runs_sequence *sequence,
		     uint64_t count)
{
	uint8_t key[KEY_BYTES], row[ROW_BYTES];
	struct run run;
	int r;

	while ((r = find_run(txn, sequence, UINT64_MAX, &run)) == 0 &&
	       run.first + run.count > count) {
		uint64_t kept = run.first < count ? count - run.first : 0;

		for (uint64_t i = kept; i < run.count && r == 0; i++)
			r = delete_parts(txn, sequence->table, run.place + i, 0);
		if (r == 0 && kept == 0)
			r = catalog_store_del(txn, CATALOG_TABLE_RUNS,
					      run_key(key, sequence, run.first));
		if (r == 0 && kept > 0) {
			catalog_number_put(catalog_number_put(row, run.place, 8), kept, 8);
			r = catalog_store_put(txn, CATALOG_TABLE_RUNS,
					      run_key(key, sequence, run.first),
					      (struct catalog_span){row, sizeof row});
		}
		if (r != 0)
			return r;
	}
	return r == -ENOENT ? 0 : r;
}
