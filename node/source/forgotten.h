/* node/source/forgotten.h - notices that decisions about a source's rows may have been lost.
 *
 * Omitted columns, held rows, bases and the hashes of erased text are local.  For example, a
 * steward removes a name at noon, and the morning's backup is restored.  Peers return her erasure,
 * but not the name's hash, so the gate would let a new row publish that name again.
 *
 * The sign of such a loss is an entry about a listing that no stored publication covers
 * (publication.h).  A source is affected until it adds a listing, which a person must then have
 * confirmed.  A new source is affected if it adopts such a listing, as after a change of host, or
 * one of a removed source.
 *
 * In a review of an affected source, unlisted rows wait (gate_holds.c), and every difference from a
 * listing without a base is a conflict (merge.c).
 */
#ifndef NODE_SOURCE_FORGOTTEN_H
#define NODE_SOURCE_FORGOTTEN_H

#include "node/source/source.h"

/* Set source->may_have_forgotten for the selected source.  Returns 0, -ENOMEM, -EIO. */
int node_forgotten_check(struct node_source *source, struct catalog_txn *txn);

#endif
