/* catalog/ledger/council/beyond_return.c - first the checkpoints that count and can be reached are made known, as
 * if a peer had told of them; then the chunks are committed, as if one had sent them. */
#include "catalog/ledger/council/beyond_return.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "catalog/ledger/log/beyond_row.h"
#include "catalog/ledger/chunk/commit.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/proof/note.h"

#define GROUP_MAX 32 /* chunks committed at once */

struct way {
	const struct catalog_charter *charter;
	uint32_t log;
	bool is_told; /* make the checkpoints known */
	uint64_t end; /* the largest that is reached; 0: none */
};

/* --- what counts ------------------------------------------------------------------------------ */

/* Whether an amendment after the cause admits the member or rotates its key, and its standing has
 * not changed since the cause.  The checkpoints' signatures then show which entries are valid. */
static bool has_new_key(const struct way *way, uint64_t cause)
{
	struct catalog_amendment amendment;
	struct catalog_change change;
	bool has = false;

	for (uint64_t i = cause; i <= catalog_charter_number(way->charter); i++) {
		if (catalog_amendment_decode(catalog_charter_amendment(way->charter, i), &amendment) != 0)
			return false;
		while (catalog_amendment_next(&amendment.changes, &change, NULL) == 0) {
			if (change.verb == CATALOG_CHANGE_ADMIT)
				has |= i > cause && change.as.admit.index == way->log;
			else if (change.verb == CATALOG_CHANGE_ROTATE)
				has |= i > cause && change.as.move.member == way->log;
			else if (change.verb >= CATALOG_CHANGE_SUSPEND &&
				 change.verb <= CATALOG_CHANGE_EXPEL && change.as.move.member == way->log)
				return false;
		}
	}
	return has;
}

/* What the federation has taken away by an amendment that counts comes back only up to where it has
 * drawn another line since.  Entries that only a change of branch removed return if the discarded
 * admission or rotation is adopted again. */
static bool is_free(const struct way *way, const struct catalog_beyond_row *row)
{
	const struct catalog_hash *hash = catalog_charter_hash(way->charter, row->cause.number);
	struct catalog_charter_line line;

	return hash == NULL || !catalog_hash_equal(hash, &row->cause.hash) ||
	       (catalog_charter_line(way->charter, row->log, CATALOG_CHARTER_NEWEST, &line) == 0 &&
		(row->size <= line.size || has_new_key(way, row->cause.number)));
}

/* Make a checkpoint the log's target, or known beside it.  Returns -ESTALE if the log speaks
 * against it. */
static int tell(struct catalog_txn *txn, uint32_t log, const struct catalog_checkpoint *checkpoint,
		struct catalog_span note)
{
	int r = catalog_log_target(txn, log, checkpoint, note);

	if (r == -ESTALE)
		r = catalog_log_keep(txn, log, checkpoint, note);
	return r == -EEXIST ? 0 : r == -EPROTO || r == -EROFS ? -ESTALE : r;
}

/* Verify the checkpoint that a row is proven under, and make it known if the way is told.  Returns
 * -ESTALE if it does not count, or the log speaks against it. */
static int take_checkpoint(struct catalog_txn *txn, const struct way *way,
			   const struct catalog_beyond_row *row)
{
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note = {0}; /* what is borrowed lasts until the first change */
	int r = catalog_note_clean(row->note, &note);

	if (r == 0)
		r = catalog_charter_verify(way->charter, row->log, catalog_buffer_span(&note),
					   &checkpoint);
	if (r != -ENOMEM && (r != 0 || checkpoint.size != row->size))
		r = -ESTALE;
	if (r == 0 && row->to == row->size && way->is_told &&
	    (r = catalog_rotation_yield(txn, way->charter, row->log, &checkpoint)) == 0)
		r = tell(txn, row->log, &checkpoint, catalog_buffer_span(&note));
	catalog_buffer_close(&note);
	return r;
}

/* Follow the rows from what is held on, as far as they go without a gap. */
static int follow(struct catalog_txn *txn, void *arg)
{
	struct way *way = arg;
	struct catalog_beyond_row row = {.log = way->log};
	struct catalog_log_status status;
	uint64_t reach;
	int r = catalog_log_status(txn, way->log, &status);

	way->end = 0;
	if (r != 0 || status.health != CATALOG_LOG_GOOD)
		return r;
	reach = status.size < status.target_size ? status.size : status.target_size;
	while ((r = catalog_beyond_row_next(txn, &row, &row)) == 0 && row.log == way->log &&
	       row.from <= reach) {
		if (row.to <= reach || !is_free(way, &row))
			continue;
		r = take_checkpoint(txn, way, &row);
		if (r == -ESTALE)
			continue;
		if (r != 0)
			return r;
		reach = row.to;
		if (row.to == row.size)
			way->end = row.size;
	}
	return r == -ENOENT ? 0 : r;
}

/* --- taking back ------------------------------------------------------------------------------ */

struct group {
	size_t count;
	struct catalog_beyond_row rows[GROUP_MAX]; /* to be forgotten; what they borrow is gone */
	struct catalog_chunk *chunks[GROUP_MAX];
};

/* Read the next chunks on the way.  One that is damaged ends the group, as a row without a chunk.
 */
static int gather(struct catalog_txn *txn, const struct way *way, struct group *group)
{
	struct catalog_beyond_row row = {.log = way->log};
	const struct catalog_chunk_reader reader = {catalog_store_codec(catalog_store_of(txn)),
						    SIZE_MAX, 0};
	struct catalog_log_status status;
	size_t bytes = 0;
	int r = catalog_log_status(txn, way->log, &status);

	while (r == 0 && group->count < GROUP_MAX && bytes < CATALOG_LOG_TXN_BYTES_MAX &&
	       (r = catalog_beyond_row_next(txn, &row, &row)) == 0 && row.log == way->log &&
	       row.from <= status.size) {
		struct catalog_chunk **chunk = &group->chunks[group->count];
		bool is_known;

		if (row.to <= status.size || row.size > way->end || !is_free(way, &row))
			continue;
		r = catalog_beyond_row_is_known(txn, &row, &is_known);
		if (r != 0 || !is_known)
			continue;
		/* Another key's copy must remain for the next change of branch. */
		r = take_checkpoint(txn, &(struct way){.charter = way->charter}, &row);
		if (r != 0) {
			r = r == -ESTALE ? 0 : r;
			continue;
		}
		group->rows[group->count++] = row;
		r = catalog_chunk_read(row.chunk, &reader, chunk);
		if (r != 0)
			return r == -ENOMEM ? r : 0;
		bytes += catalog_chunk_plain(*chunk);
		status.size = row.to;
	}
	return r == -ENOENT ? 0 : r;
}

static int drop_body(struct catalog_txn *txn, void *arg)
{
	const struct group *group = arg;
	int r = 0;

	for (size_t i = 0; i < group->count && r == 0; i++)
		r = catalog_beyond_row_drop(txn, &group->rows[i]);
	return r;
}

/* Commit a group.  What is in the log now, or will never be, is forgotten.  *ret_goes_on: all of it
 * was taken, and there may be more. */
static int commit(struct catalog_store *store, const struct way *way, struct group *group,
		  bool *ret_goes_on)
{
	const struct catalog_chunk *chunks[GROUP_MAX];
	int results[GROUP_MAX];
	size_t good = 0;

	while (good < group->count && group->chunks[good] != NULL) {
		chunks[good] = group->chunks[good];
		good++;
	}
	catalog_chunk_commit_all(store, way->charter, chunks, good, results);
	*ret_goes_on = group->count > 0 && good == group->count;
	for (size_t i = 0; i < good; i++) {
		int r = results[i];

		if (r == 0 || r == -ESTALE)
			continue;
		*ret_goes_on = false;
		if (r == -ENOMEM || r == -ENOSPC || r == -EIO)
			return r;
		group->count = r == -EAGAIN ? i : i + 1; /* what is behind it waits */
		break;
	}
	return group->count == 0 ? 0 : catalog_store_write(store, drop_body, group);
}

static int take_group(struct catalog_store *store, const struct way *way, bool *ret_goes_on)
{
	struct group group = {0};
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = gather(txn, way, &group);
	catalog_store_end(txn);
	if (r == 0)
		r = commit(store, way, &group, ret_goes_on);
	for (size_t i = 0; i < GROUP_MAX; i++)
		catalog_chunk_free(group.chunks[i]);
	return r;
}

int catalog_beyond_return_log(struct catalog_store *store, const struct catalog_charter *charter,
			      uint32_t log)
{
	struct way way = {.charter = charter, .log = log};
	struct catalog_txn *txn;
	bool goes_on = true;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = follow(txn, &way);
	catalog_store_end(txn);
	if (r != 0 || way.end == 0)
		return r;
	way.is_told = true;
	r = catalog_store_write(store, follow, &way);
	while (r == 0 && way.end > 0 && goes_on)
		r = take_group(store, &way, &goes_on);
	return r;
}

int catalog_beyond_return_in(struct catalog_txn *txn, const struct catalog_charter *charter,
			     uint32_t log)
{
	struct way way = {.charter = charter, .log = log, .is_told = true};
	int r = follow(txn, &way);

	for (bool goes_on = way.end > 0; r == 0 && goes_on;) {
		struct group group = {0};

		r = gather(txn, &way, &group);
		goes_on = group.count > 0 && group.chunks[group.count - 1] != NULL;
		for (size_t i = 0; i < GROUP_MAX; i++) {
			if (r == 0 && group.chunks[i] != NULL)
				r = catalog_chunk_commit_in(txn, charter, &group.chunks[i], 1);
			catalog_chunk_free(group.chunks[i]);
		}
	}
	return r;
}

/* The first log after one (at < 0: of all) that something was set aside of.  Returns -ENOENT. */
static int next_log(struct catalog_store *store, int64_t at, uint32_t *ret_log)
{
	struct catalog_beyond_row row = {.log = (uint32_t)(at + 1)};
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_beyond_row_next(txn, &row, &row);
	catalog_store_end(txn);
	if (r == 0)
		*ret_log = row.log;
	return r;
}

int catalog_beyond_return_all(struct catalog_store *store, const struct catalog_charter *charter)
{
	int64_t at = -1;
	uint32_t log;
	int r;

	while ((r = next_log(store, at, &log)) == 0 &&
	       (r = catalog_beyond_return_log(store, charter, log)) == 0)
		at = log;
	return r == -ENOENT ? 0 : r;
}
