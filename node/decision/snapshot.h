/* node/decision/snapshot.h - a copy of the rows of a store that no peer can supply.
 *
 * catalog/store/README.md describes the encoding.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_DECISION_SNAPSHOT_H
#define NODE_DECISION_SNAPSHOT_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

#define NODE_SNAPSHOT_BYTES_MAX ((size_t)1 << 30)

/* The numbers are stored.  Rows are ordered by kind and key. */
enum node_snapshot_kind {
	NODE_SNAPSHOT_HIDING,
	NODE_SNAPSHOT_OFFICERS,
	NODE_SNAPSHOT_HOSTED,
	NODE_SNAPSHOT_ROTATION,
	NODE_SNAPSHOT_SOURCE,
};

struct node_snapshot_row {
	enum node_snapshot_kind kind;
	struct catalog_span key, value;
};

/* Serial numbers are comparable within one history.  A new store without a file of decisions starts
 * another history.  Both are 0 in the stores of version 0.4.0 and earlier. */
struct node_snapshot_version {
	uint64_t history, serial;
};

struct node_snapshot {
	struct catalog_hash federation;
	struct node_snapshot_version version;
	struct catalog_buffer rows; /* the caller closes it, also after an error */
};

/* Copy a store's decisions.  Without is_full, published rows and publications are left out. */
int node_snapshot_take(struct catalog_store *store, const struct catalog_charter *charter,
		       bool is_full, struct node_snapshot *ret_snapshot);

/* Consume a row, which borrows the bytes.  Returns false if no complete row is left. */
bool node_snapshot_next(struct catalog_span *rest, struct node_snapshot_row *ret_row);

/* Append the encoded snapshot, or decode one.  Decoding also returns -EBADMSG. */
int node_snapshot_encode(const struct node_snapshot *snapshot, struct catalog_buffer *out);
int node_snapshot_decode(struct catalog_span bytes, struct node_snapshot *ret_snapshot);

/* For catalog_store_write(): store a struct node_snapshot_version.  Also returns -ENOSPC. */
int node_snapshot_put_version(struct catalog_txn *txn, void *version);
int node_snapshot_get_version(struct catalog_txn *txn, struct node_snapshot_version *ret_version);

#endif
