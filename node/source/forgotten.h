/* node/source/forgotten.h - notices that decisions about a source's rows may have been lost.
 *
 * Omitted columns, held rows, bases and the hashes of erased text are local.  For example, a
 * steward removes a name at noon, and the morning's backup is restored.  Peers return her erasure,
 * but not the name's hash, so the gate would let a new row publish that name again.
 *
 * The sign of such a loss is a gap: an entry about a listing that no stored publication covers
 * (publication.h).
 *
 *   the gap has                      these wait                       until the source publishes
 *   any entry                        new rows, in a review            a new listing
 *   a removed or replaced value      new rows and values, in any run  a new listing or value
 *
 * A person must have confirmed that publication, so no further state is stored.  The first line
 * also applies to a new source that adopts a listing of a gap, as after a change of host, or one of
 * a removed source.  In both cases, every difference from a listing without a base is a conflict.
 * gate_holds.c holds the rows as "forgotten", and merge.c the values as "unchecked".
 *
 * Invariants
 * - Withdrawals, removed values, access levels and policies do not wait for this, and confirm
 *   nothing.  Terms in free text do wait, because they can contain a name.
 * - A row or value that has begun to wait needs its own answer.
 */
#ifndef NODE_SOURCE_FORGOTTEN_H
#define NODE_SOURCE_FORGOTTEN_H

#include "catalog/store/store.h"

struct node_source;

/* What a source may have lost.  Each level includes the earlier ones. */
enum node_history : uint8_t {
	NODE_HISTORY_TRUSTED,
	NODE_HISTORY_LOST_ROWS,    /* the first line of the table above */
	NODE_HISTORY_LOST_REMOVAL, /* the second */
};

/* Set the history of the selected source.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int node_forgotten_check(struct node_source *source, struct catalog_txn *txn,
				       bool is_review);

#endif
