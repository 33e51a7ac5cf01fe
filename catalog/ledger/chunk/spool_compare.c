/* catalog/ledger/chunk/spool_compare.c - finds the first entry at which a spool and its copy
 * differ.
 *
 * A copy has 400,000 entries, and the spool 400,050.  The spool has hashes for 42 versions that the
 * copy still stores, but that is no difference: only something that the copy lacks and needs is.
 * So only the end of the log is replaced, and the writer is blocked only briefly.
 *
 * Each chunk is compared when it enters the spool.  The copy may change afterwards, so the result
 * is only a guess, which the check of the view confirms. */
#include <errno.h>
#include <sys/param.h>

#include "catalog/base/number.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/chunk/spool_rows.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/row.h"
#include "catalog/ledger/log/view.h"

/* Whether the copy's view has nothing about a record from this index on.  Returns 1, 0, -EIO. */
static int is_behind(struct catalog_txn *txn, uint32_t log, const struct catalog_hash *record,
		     uint64_t index)
{
	struct catalog_view_row row;
	int r = catalog_view_get(txn, log, record, &row);

	return r == 0 ? row.index < index : r == -ENOENT ? 1 : r;
}

/* Whether the copy lacks an entry that is current or erases.  Returns 1, 0, -ENOMEM, -EIO. */
static int needs_entry(struct catalog_txn *txn, uint32_t log, const struct catalog_chunk_item *item)
{
	const struct catalog_log_entry *entry = item->entry;
	struct catalog_erased erased;
	uint64_t held;
	bool erases;
	int r = catalog_log_next(txn, log, item->at, &held);

	if (r != -ENOENT && (r != 0 || held == item->at))
		return r;
	if (entry->kind == CATALOG_ENTRY_STATE)
		return 0;
	r = catalog_erased_get(txn, log, item->at, &erased);
	if (r == 0 && !erased.is_received && catalog_hash_equal(&erased.thing, &entry->thing))
		return is_behind(txn, log, &entry->thing, item->at);
	if ((r != 0 && r != -ENOENT) ||
	    (r = catalog_entry_erases(entry->kind, entry->body, &erases)) != 0)
		return r;
	return erases ? 1 : is_behind(txn, log, &entry->thing, item->at + 1);
}

int catalog_spool_compare_chunk(struct catalog_txn *txn, const struct catalog_chunk *chunk,
				uint64_t held)
{
	struct catalog_spool_key key;
	uint64_t first = held;
	int r = 0;

	for (size_t i = 0; r == 0 && i < chunk->item_count && chunk->items[i].at < first; i++)
		if (chunk->items[i].entry != NULL &&
		    (r = needs_entry(txn, chunk->log, &chunk->items[i])) == 1)
			first = chunk->items[i].at;
	for (size_t i = 0; r >= 0 && i < chunk->hole_count && chunk->holes[i].index < first; i++) {
		struct catalog_hash record;

		catalog_entry_thing(CATALOG_ENTRY_PUT, chunk->holes[i].id, &record);
		if ((r = is_behind(txn, chunk->log, &record, chunk->holes[i].index)) == 1)
			first = chunk->holes[i].index;
	}
	if (r < 0 || first == held)
		return MIN(r, 0);
	return catalog_store_put(
		txn, CATALOG_TABLE_SPOOL,
		catalog_spool_rows_key(&key, chunk->log, CATALOG_SPOOL_DIFFERENCE, first),
		(struct catalog_span){&(uint8_t){1}, 1});
}

/* Lower *at to a place between two items of the spool, and after a stored entry of the copy.  No
 * pruned subtree spans such a place. */
static int align(struct catalog_txn *txn, uint32_t log, uint64_t *at)
{
	struct catalog_runs_sequence entries = catalog_log_row_entries(log);
	uint64_t start, last;
	int r;

	do {
		r = catalog_spool_rows_seek_back(txn, log, CATALOG_SPOOL_ITEM, *at, &start, NULL);
		if (r == 0)
			r = catalog_runs_before(txn, &entries, start, &last);
		*at = r == 0 ? last + 1 : 0;
	} while (r == 0 && *at != start);
	return r == -ENOENT ? 0 : r;
}

int catalog_spool_compare_first(struct catalog_txn *txn, const struct catalog_chunk *last,
				uint64_t *ret_index)
{
	uint64_t noted = UINT64_MAX, hole = UINT64_MAX;
	struct catalog_log_status status;
	int r = catalog_log_status(txn, last->log, &status);

	if (r != 0)
		return r;
	r = catalog_spool_rows_seek(txn, last->log, CATALOG_SPOOL_DIFFERENCE, 0, &noted, NULL);
	if ((r == 0 || r == -ENOENT) && status.has_gap) /* an unverified hole may be false */
		r = catalog_hole_next(txn, last->log, CATALOG_HOLE_RECEIVED, status.settled, &hole,
				      NULL);
	if (r != 0 && r != -ENOENT)
		return r;
	*ret_index = MIN(status.size, MIN(noted, hole));
	return *ret_index == last->size ? 0 : align(txn, last->log, ret_index);
}
