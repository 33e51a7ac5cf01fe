#include "catalog/ledger/log/growth.h"

#include <assert.h>
#include <errno.h>

#include "catalog/ledger/log/log.h"

#define DAY_S 86400

struct reading {
	struct catalog_txn *txn;
	uint32_t log;
	struct catalog_buffer bytes;
	struct catalog_entry entry; /* the last one that was read */
};

/* Read the first stored entry at or after *index, and set *index to its position.  Returns 0,
 * -ENOENT, -ENOMEM, -EIO. */
static int read_from(struct reading *reading, uint64_t *index)
{
	int r = catalog_log_next(reading->txn, reading->log, *index, index);

	reading->bytes.len = 0;
	if (r == 0)
		r = catalog_log_read(reading->txn, reading->log, *index, &reading->bytes);
	if (r == 0 &&
	    catalog_entry_decode(catalog_buffer_span(&reading->bytes), &reading->entry) != 0)
		r = -EIO; /* stored entries were validated */
	return r;
}

/* Binary search from `from` for the first entry later than `day`.  The entry at `end` must be
 * later. */
static int find_later(struct reading *reading, int64_t day, uint64_t from, uint64_t end,
		      uint64_t *ret_index)
{
	while (from < end) {
		uint64_t middle = from + (end - from) / 2, index = middle;
		int r = read_from(reading, &index);

		if (r != 0)
			return r;
		if (reading->entry.time_s / DAY_S > day)
			end = middle;
		else
			from = index + 1;
	}
	*ret_index = end;
	return 0;
}

/* Read the first state entry at or after index.  Every batch ends with one. */
static int read_state(struct reading *reading, uint64_t index, struct catalog_log_growth *ret_point)
{
	struct catalog_state state;
	int r = -ENOENT;

	for (unsigned i = 0; i <= CATALOG_LOG_BATCH_ENTRIES_MAX; i++, index++) {
		r = read_from(reading, &index);
		if (r != 0 || reading->entry.kind == CATALOG_ENTRY_STATE)
			break;
		r = -ENOENT;
	}
	if (r == 0 && catalog_entry_decode_state(reading->entry.body, &state) != 0)
		r = -EIO;
	if (r == 0)
		*ret_point = (struct catalog_log_growth){reading->entry.time_s, state.live};
	return r;
}

/* Sample the log at even intervals.  When a sample is on a later day than the previous one, add a
 * point for the end of the earlier day. */
static int read_days(struct reading *reading, uint64_t size, size_t most,
		     struct catalog_log_growth *points, size_t *count)
{
	uint64_t from = 0;
	int64_t day;
	int r = read_from(reading, &from);

	day = r == 0 ? reading->entry.time_s / DAY_S : 0;
	for (size_t i = 1; r == 0 && i < most; i++) {
		uint64_t at = size / most * i, later;
		int64_t next;

		r = read_from(reading, &at);
		next = r == 0 ? reading->entry.time_s / DAY_S : day;
		if (next > day && at > from) {
			r = find_later(reading, day, from, at, &later);
			if (r == 0)
				r = read_state(reading, later > 0 ? later - 1 : 0, &points[*count]);
			*count += r == 0;
		}
		day = next;
		from = at;
	}
	return r;
}

int catalog_log_growth_read(struct catalog_txn *txn, uint32_t log, size_t most,
			    struct catalog_log_growth ret_points[CATALOG_LOG_GROWTH_MAX],
			    size_t *ret_count)
{
	struct reading reading = {.txn = txn, .log = log};
	struct catalog_log_status status;
	size_t count = 0;
	int r = catalog_log_status(txn, log, &status);

	assert(most >= 1);
	assert(most <= CATALOG_LOG_GROWTH_MAX);
	if (r == 0 && status.state_end > 0)
		r = read_days(&reading, status.state_end, most, ret_points, &count);
	catalog_buffer_close(&reading.bytes);
	if (r != 0 && r != -ENOENT) /* pruned entries at the end are not an error */
		return r;
	if (status.size > 0)
		ret_points[count++] = (struct catalog_log_growth){status.time_s, status.live};
	*ret_count = count;
	return 0;
}

int catalog_log_growth_is_fast(struct catalog_txn *txn, uint32_t log, int64_t now_s)
{
	struct reading reading = {.txn = txn, .log = log};
	struct catalog_log_status status;
	uint64_t limit, index;
	int r = catalog_log_status(txn, log, &status);

	if (r != 0)
		return r;
	limit = CATALOG_LOG_GROWTH_FACTOR * (status.live + status.withdrawn);
	limit = limit > CATALOG_LOG_GROWTH_FLOOR ? limit : CATALOG_LOG_GROWTH_FLOOR;
	if (status.size < limit || status.size < status.target_size)
		return 0;
	index = status.size - limit;
	r = read_from(&reading, &index);
	catalog_buffer_close(&reading.bytes);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	/* After a pruned range, the entry that was found says nothing about the start. */
	return status.size - index + CATALOG_LOG_BATCH_ENTRIES_MAX > limit &&
	       reading.entry.time_s > (status.time_s > now_s ? status.time_s : now_s) - DAY_S;
}
