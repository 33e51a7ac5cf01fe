/* catalog/ledger/chunk/spool_erase.c - applies the erasures that enter a spool.
 *
 * Only an erasing withdrawal counts.  A changed lineage also suggests an erasure, but older signers
 * change it with every entry, and the copy has no verified later version to show instead. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/chunk/spool_rows.h"
#include "catalog/ledger/log/ahead.h"
#include "catalog/ledger/log/batch.h"
#include "catalog/ledger/log/beyond_row.h"
#include "catalog/ledger/log/view.h"

struct erasure {
	struct catalog_hash record; /* first, for by_prefix() */
	uint64_t index, prev;
	int64_t time_s;
	struct catalog_hash leaf;
};

/* A stored put that one of the erasures may be about. */
struct match {
	const struct erasure *erasure;
	uint64_t index;
};

int catalog_spool_erase_find(const struct catalog_chunk *chunk, struct catalog_buffer *erasures)
{
	int r = 0;

	for (size_t i = 0; i < chunk->item_count && r == 0; i++) {
		const struct catalog_log_entry *entry = chunk->items[i].entry;
		bool erases;

		/* An invalid entry is found when the spool replaces the copy. */
		if (entry != NULL && catalog_entry_erases(entry->kind, entry->body, &erases) == 0 &&
		    erases)
			r = catalog_buffer_append(erasures,
						  &(struct erasure){entry->thing,
								    chunk->items[i].at, entry->prev,
								    entry->time_s, entry->leaf},
						  sizeof(struct erasure));
	}
	return r;
}

static int erase_in_copy(struct catalog_txn *txn, const struct catalog_member *member,
			 const struct erasure *erasures, size_t count)
{
	struct catalog_log_batch *batch = NULL;
	int r = catalog_log_batch_new(txn, CATALOG_LOG_BATCH_ROOT_LATER, &batch);

	for (const struct erasure *one = erasures; one < erasures + count && r == 0; one++) {
		struct catalog_view_row row;

		r = catalog_view_get(txn, member->index, &one->record, &row);
		if (r == 0 && row.index >= one->index)
			continue; /* the copy has passed this erasure */
		if (r == 0)
			r = catalog_log_batch_erase(batch, member, &one->record, row.index,
						    one->time_s);
		if (r == 0 || r == -ENOENT)
			r = catalog_beyond_row_erase(txn, member->index, &one->record, one->prev,
						     &one->leaf);
		if (r == 0)
			r = catalog_ahead_keep(txn, member->index, &one->record,
					       (struct catalog_ahead){one->index, one->time_s});
	}
	if (r == 0)
		r = catalog_log_batch_finish(batch);
	catalog_log_batch_free(batch);
	return r;
}

static int by_prefix(const void *a, const void *b)
{
	return memcmp(a, b, sizeof(((struct catalog_spool_put *)NULL)->record));
}

static int match_row(struct catalog_span row, const struct erasure *erasures, size_t count,
		     struct catalog_buffer *matches)
{
	const struct catalog_spool_put *puts = (const void *)row.bytes;
	int r = 0;

	for (const struct catalog_spool_put *put = puts; put < puts + row.len / sizeof *put;
	     put++) {
		const struct erasure *one = bsearch(put, erasures, count, sizeof *one, by_prefix);
		uint64_t index;

		if (one == NULL)
			continue;
		index = catalog_number_get(put->index, sizeof put->index);
		while (one > erasures && by_prefix(one - 1, put) == 0)
			one--;
		for (; r == 0 && one < erasures + count && by_prefix(one, put) == 0; one++)
			if (index < one->index)
				r = catalog_buffer_append(matches, &(struct match){one, index},
							  sizeof(struct match));
	}
	return r;
}

/* Gaps break the chains of versions, so all puts are compared, once for each transaction. */
static int erase_in_spool(struct catalog_txn *txn, uint32_t log, const struct erasure *erasures,
			  size_t count)
{
	struct catalog_buffer matches = {0};
	struct catalog_span found, row;
	struct catalog_cursor *cursor;
	struct catalog_spool_key key;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_SPOOL, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(
		cursor, catalog_spool_rows_key(&key, log, CATALOG_SPOOL_PUTS, 0), &found, &row);
	while (r == 0 && found.len == sizeof key.bytes &&
	       memcmp(found.bytes, key.bytes, CATALOG_SPOOL_PREFIX_BYTES) == 0 &&
	       (r = match_row(row, erasures, count, &matches)) == 0)
		r = catalog_store_cursor_next(cursor, &found, &row);
	catalog_store_cursor_close(cursor);
	r = r == -ENOENT ? 0 : r;
	for (size_t i = 0; i < matches.len / sizeof(struct match) && r == 0; i++) {
		const struct match *match = (const struct match *)(const void *)matches.bytes + i;

		r = catalog_spool_rows_erase(txn, log, match->index, &match->erasure->record);
	}
	catalog_buffer_close(&matches);
	return r;
}

int catalog_spool_erase_apply(struct catalog_txn *txn, const struct catalog_member *member,
			      struct catalog_buffer *erasures)
{
	struct erasure *list = (struct erasure *)(void *)erasures->bytes;
	size_t count = erasures->len / sizeof *list;
	int r = erase_in_copy(txn, member, list, count);

	qsort(list, count, sizeof *list, by_prefix);
	return r != 0 ? r : erase_in_spool(txn, member->index, list, count);
}
