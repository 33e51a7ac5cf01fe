#include "node/decision/revoked.h"

#include <errno.h>

#include "catalog/ledger/log/ahead.h"
#include "catalog/ledger/log/batch.h"
#include "catalog/ledger/log/signed.h"
#include "catalog/ledger/log/view.h"

/* Entries that arrive later are erased when they are appended (catalog/ledger/log/ahead.h). */
static int keep_erasure(struct catalog_txn *txn, struct catalog_log_batch *batch,
			const struct catalog_member *member, const struct catalog_hash *record,
			struct catalog_ahead erasure)
{
	struct catalog_view_row row;
	int r = catalog_ahead_keep_revoked(txn, member->index, record, erasure);

	if (r == 0 && (r = catalog_view_get(txn, member->index, record, &row)) == 0 &&
	    row.index < erasure.index)
		r = catalog_log_batch_erase(batch, member, record, row.index, erasure.time_s);
	return r == -ENOENT ? 0 : r;
}

static int keep_erasures(struct catalog_txn *txn, const struct node_decision_revoked *from)
{
	const struct catalog_hash *after = NULL;
	struct catalog_log_batch *batch = NULL;
	struct catalog_ahead erasure;
	struct catalog_hash record;
	int r = catalog_log_batch_new(txn, CATALOG_LOG_BATCH_ROOT_NOW, &batch);

	while (r == 0 && (r = catalog_ahead_next_revoked(from->replaced, from->member->index, after,
							 &record, &erasure)) == 0) {
		r = keep_erasure(txn, batch, from->member, &record, erasure);
		after = &record;
	}
	if (r == -ENOENT)
		r = catalog_log_batch_finish(batch);
	catalog_log_batch_free(batch);
	return r;
}

int node_decision_revoked_keep(struct catalog_txn *txn, void *arg)
{
	const struct node_decision_revoked *from = arg;
	const struct catalog_key *key = &from->member->key;
	uint64_t size;
	int r = catalog_signed_largest_revoked(from->replaced, key, &size);

	if (r == 0)
		r = catalog_signed_note_revoked(txn, key, size);
	return r != 0 ? r : keep_erasures(txn, from);
}
