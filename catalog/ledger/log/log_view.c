#include "catalog/ledger/log/log_view.h"

#include <errno.h>

#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/row.h"
#include "catalog/ledger/log/view.h"

#define PART_ENTRIES 65536 /* at most in a part: 2 MB of hashes; a smaller log has no parts */

static bool is_behind(const struct catalog_log_status *status, uint64_t to)
{
	return to > PART_ENTRIES && to > status->view_size + CATALOG_LOG_TXN_ENTRIES_MAX;
}

static int look(struct catalog_store *store, uint32_t log, struct catalog_log_status *ret_status)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_log_status(txn, log, ret_status);
	catalog_store_end(txn);
	return r;
}

bool catalog_log_view_is_behind(struct catalog_store *store, uint32_t log, uint64_t to)
{
	struct catalog_log_status status;

	return to > PART_ENTRIES && look(store, log, &status) == 0 && is_behind(&status, to);
}

struct ahead {
	uint32_t log;
	struct catalog_log_status status; /* when it began */
	unsigned bits;                    /* that tell the parts apart */
	uint32_t part;
};

static int hash_part(struct catalog_txn *txn, void *arg)
{
	const struct ahead *ahead = arg;

	return catalog_view_hash_part(txn, ahead->log, ahead->bits, ahead->part,
				      ahead->status.view_size);
}

static int hash_above(struct catalog_txn *txn, void *arg)
{
	const struct ahead *ahead = arg;
	struct catalog_log_status status;
	int r = catalog_log_status(txn, ahead->log, &status);

	if (r != 0)
		return r;
	if (status.size != ahead->status.size ||
	    !catalog_hash_equal(&status.root, &ahead->status.root))
		return -EAGAIN;
	r = catalog_view_hash_above(txn, ahead->log, ahead->bits, &status.view_root);
	status.view_size = status.size;
	return r != 0 ? r : catalog_log_row_put(txn, ahead->log, &status);
}

int catalog_log_view_ahead(struct catalog_store *store, uint32_t log)
{
	struct ahead ahead = {.log = log};
	int r = look(store, log, &ahead.status);

	if (r != 0 || !is_behind(&ahead.status, ahead.status.size))
		return r;
	while (ahead.status.size >> ahead.bits > PART_ENTRIES &&
	       ahead.bits < CATALOG_VIEW_PART_BITS_MAX)
		ahead.bits++;
	for (; r == 0 && ahead.part >> ahead.bits == 0; ahead.part++)
		r = catalog_store_write(store, hash_part, &ahead);
	return r != 0 ? r : catalog_store_write(store, hash_above, &ahead);
}
