/* catalog/ledger/log/beyond_row.h - the table of what was set aside (catalog/beyond): a row is one chunk.
 *
 * Its key is log u32, from u64, size u64 and mark (8 bytes): where the chunk begins, and the
 * checkpoint that it is proven under.  Its value is time u64, the number u64 and hash of the
 * amendment that took it away, to u64, the lengths of the next two as u32, what the chunk puts (the
 * first 8 bytes of each listing's thing and its index u64), the checkpoint's note, and the chunk as
 * it travels (catalog/ledger/chunk).
 *
 * For example, a member erases a listing at index 5 and puts it again at 9, and a cut-off at 7 makes
 * the node fetch the log again.  The erasure then arrives a second time, and must not delete entry 9.
 * The puts therefore also list each earlier erasure of those listings, with the first 8 bytes of its
 * leaf hash in place of a thing.
 */
#ifndef CATALOG_LEDGER_LOG_BEYOND_ROW_H
#define CATALOG_LEDGER_LOG_BEYOND_ROW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/model/entry.h"
#include "catalog/base/hash.h"
#include "catalog/store/store.h"

#define CATALOG_BEYOND_ROW_PUT_BYTES 16

/* Tells a checkpoint from another of its size. */
struct catalog_beyond_mark {
	uint8_t bytes[8];
};

/* The amendment that took it away.  It is kept for a grace from time_s on. */
struct catalog_beyond_cause {
	uint64_t number;
	struct catalog_hash hash;
	int64_t time_s;
};

struct catalog_beyond_row {
	uint32_t log;
	uint64_t from, to; /* the chunk's entries */
	uint64_t size;     /* of the checkpoint */
	struct catalog_beyond_mark mark;
	struct catalog_beyond_cause cause;
	struct catalog_span puts;        /* catalog_beyond_row_put_of() each */
	struct catalog_span note, chunk; /* the three are borrowed */
};

/* Local notes about a log's revoked entries; all zero at first. */
struct catalog_beyond_notes {
	uint64_t dismissed; /* the last amendment whose revoked changes were dismissed */
	uint64_t lost_amendment, lost_index; /* of the newest row that an erasure deleted */
};

/* Read the notes; write them inside catalog_store_write().  Return 0, -ENOSPC, -EIO. */
int catalog_beyond_row_get_notes(struct catalog_txn *txn, uint32_t log,
				 struct catalog_beyond_notes *ret_notes);
int catalog_beyond_row_set_notes(struct catalog_txn *txn, uint32_t log,
				 const struct catalog_beyond_notes *notes);

/* Returns 0, -EBADMSG if it is no note. */
int catalog_beyond_row_mark(struct catalog_span note, struct catalog_beyond_mark *ret_mark);

/* Append what a row says of a listing that its chunk puts.  Returns 0, -ENOMEM. */
int catalog_beyond_row_put_of(const struct catalog_hash *thing, uint64_t index,
			      struct catalog_buffer *puts);

/* Inside catalog_store_write(): keep a row; forget one.  Return 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_beyond_row_keep(struct catalog_txn *txn, const struct catalog_beyond_row *row);
int catalog_beyond_row_drop(struct catalog_txn *txn, const struct catalog_beyond_row *row);

/* The next row after one of which log, from, size and mark are given (all zero: the first), of any
 * log.  One that is damaged has an empty chunk.  What it borrows lasts until the transaction's next
 * change or end.  Returns 0, -ENOENT, -ENOMEM, -EIO. */
int catalog_beyond_row_next(struct catalog_txn *txn, const struct catalog_beyond_row *after,
			    struct catalog_beyond_row *ret_row);

/* Whether the row's checkpoint is one that is known for its log.  Returns 0, -ENOMEM, -EIO. */
int catalog_beyond_row_is_known(struct catalog_txn *txn, const struct catalog_beyond_row *row,
				bool *ret_is_known);

/* Inside catalog_store_write(): forget the rows with entries that a member has erased: those that
 * put a listing at index up_to or before, or in another history than that of the erasing entry,
 * which has this leaf hash.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_beyond_row_erase(struct catalog_txn *txn, uint32_t log,
			     const struct catalog_hash *thing, uint64_t up_to,
			     const struct catalog_hash *leaf);

/* Inside catalog_store_write(): forget rows of before before_s, at most max.  *ret_count is how
 * many.  Returns 0, -ENOMEM, -ENOSPC, -EIO. */
int catalog_beyond_row_expire(struct catalog_txn *txn, int64_t before_s, size_t max,
			      bool (*is_exempt)(const void *arg, uint32_t log), const void *arg,
			      size_t *ret_count);

#endif
