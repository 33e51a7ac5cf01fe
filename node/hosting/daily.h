/* node/hosting/daily.h - the daily limit on a hosted member's batches, and its exception.
 *
 * A steward who has published 60 batches notices that one of them was a mistake.  She must be able
 * to undo it today, so a batch that only withdraws, restricts or erases is always accepted.  The
 * exception cannot be repeated without end, because each such entry leaves less to withdraw,
 * restrict or erase.
 *
 * Both functions are called before the entries are appended, and have the type that
 * catalog_publisher_screen() takes.  They return 0, NODE_HOSTING_DAILY_ERROR, -ENOMEM, -EIO.
 */
#ifndef NODE_HOSTING_DAILY_H
#define NODE_HOSTING_DAILY_H

#include <errno.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

#define NODE_HOSTING_DAILY_ERROR (-EMLINK)

/* On the host, which counts the batches in its host list. */
int node_hosting_daily_check(struct catalog_txn *txn, const struct catalog_member *member,
			     const struct catalog_span *entries, size_t count, int64_t now_s);

/* Before `--via` signs, by the batches in the log.  A signed batch that the host refuses cannot be
 * discarded, and a later withdrawal would have to wait behind it. */
int node_hosting_daily_predict(struct catalog_txn *txn, const struct catalog_member *member,
			       const struct catalog_span *entries, size_t count, int64_t now_s);

/* Whether an encoded listing only restricts its old version.  False after any failure. */
bool node_hosting_daily_restricts(struct catalog_span old, struct catalog_span listing);

#endif
