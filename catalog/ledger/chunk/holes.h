/* catalog/ledger/chunk/holes.h - the holes of a chunk (catalog/ledger/log/hole.h).
 *
 * A chunk with holes has format 3, and one more field before its items: [index, id, ...].  For
 * example, [3, "rice"] says that entry 3, which lies in a pruned item, is the current put of
 * "rice". Only the view root at the checkpoint proves that.
 */
#ifndef CATALOG_LEDGER_CHUNK_HOLES_H
#define CATALOG_LEDGER_CHUNK_HOLES_H

#include "catalog/ledger/chunk/chunk.h"

static constexpr size_t CATALOG_CHUNK_HOLES_MAX = 256;

/* Count the holes from index `from` on and before `to`, but stop at one more than a chunk takes.
 * Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_chunk_holes_count(struct catalog_txn *txn, uint32_t log, uint64_t from,
					    uint64_t to, size_t *ret_count);

/* Append that field, or nothing if the range has no holes.  Returns 0, -ENOENT if no peer would
 * accept them, -ENOMEM, -EIO. */
[[nodiscard]] int catalog_chunk_holes_write(struct catalog_txn *txn, uint32_t log, uint64_t from,
					    uint64_t to, struct catalog_buffer *field);

/* Read the field into a chunk whose frame has been read, and advance.  Returns 0, -EBADMSG,
 * -ENOMEM. */
[[nodiscard]] int catalog_chunk_holes_read(struct catalog_span *rest, struct catalog_chunk *chunk);

/* Check that each hole lies in a pruned item.  Returns 0, -EBADMSG. */
[[nodiscard]] int catalog_chunk_holes_check(const struct catalog_chunk *chunk);

/* Get the index after the last hole of an encoded chunk; 0 if it has none.  Returns like
 * catalog_chunk_holes_read(). */
[[nodiscard]] int catalog_chunk_holes_end(struct catalog_span wire, uint64_t *ret_end);

#endif
