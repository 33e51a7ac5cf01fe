/* node/publish/rows.h - stores the rows of items for which this node signs nothing: answers, the
 * rows that a plan leaves out, and those of a batch that a browser has signed.
 */
#ifndef NODE_PUBLISH_ROWS_H
#define NODE_PUBLISH_ROWS_H

#include "node/source/source.h"

/* Store the selected settings, if any, and the rows of a list of items in their socket form, which
 * may be NULL.  Returns 0; -EINVAL if an item is invalid or would be signed; -EPERM if an id
 * belongs to another source; NODE_SOURCE_FULL, -ENOSPC, -ENOMEM, -EIO. */
[[nodiscard]] int node_rows_commit(struct node_source *source, struct catalog_txn *txn,
				   const struct catalog_value *list);

#endif
