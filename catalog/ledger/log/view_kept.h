/* catalog/ledger/log/view_kept.h - the hashes of inner nodes that are kept beside the rows of a view
 * (catalog/ledger/log/view.h): where each stands, and all of them at once, while the rows go by in order.
 */
#ifndef CATALOG_LEDGER_LOG_VIEW_KEPT_H
#define CATALOG_LEDGER_LOG_VIEW_KEPT_H

#include <stdint.h>

#include "catalog/base/hash.h"
#include "catalog/store/store.h"
#include "catalog/ledger/log/view.h"

#define CATALOG_VIEW_KEPT_ABOVE 8 /* leaves; a smaller subtree is computed from its rows */

struct catalog_view_kept_key {
	uint8_t bytes[4 + 1 + sizeof(struct catalog_hash)];
};

/* Make the key of a node: its bit, and the bits before it, which all things below it share; below
 * is one of them.  The span is of *key. */
struct catalog_span catalog_view_kept_of(struct catalog_view_kept_key *key, uint32_t log,
					 unsigned bit, const struct catalog_hash *below);

enum catalog_view_kept_act {
	CATALOG_VIEW_KEPT_PUT,     /* write what is kept beside the rows */
	CATALOG_VIEW_KEPT_COMPARE, /* it must be there, and right */
};

struct catalog_view_kept_sweep;

/* Begin with no row; txn is borrowed.  The caller owns *ret_sweep and ends it with
 * catalog_view_kept_sweep_free().  Returns 0, -ENOMEM. */
int catalog_view_kept_sweep_new(struct catalog_txn *txn, uint32_t log,
				enum catalog_view_kept_act act,
				struct catalog_view_kept_sweep **ret_sweep);
void catalog_view_kept_sweep_free(struct catalog_view_kept_sweep *sweep);

/* Take the next row, in order of things.  After a failure only _free() may follow.
 * Returns 0, -EPROTO if what is kept is not so, -ENOSPC, -EIO. */
int catalog_view_kept_sweep_add(struct catalog_view_kept_sweep *sweep,
				const struct catalog_view_row *row);

/* All rows went by: tell the hash over them.  Returns likewise. */
int catalog_view_kept_sweep_end(struct catalog_view_kept_sweep *sweep,
				struct catalog_hash *ret_hash);

#endif
