/* catalog/upkeep/hiding_upkeep.c - brings hidden listings up to date when a store is opened. */
#include "catalog/upkeep/hiding_upkeep.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/ledger/hiding/hiding.h"
#include "catalog/ledger/log/subscriber.h"
#include "catalog/search/index/index.h"

struct sweep {
	struct catalog_txn *txn;
	uint32_t log;
	struct catalog_buffer indexed; /* struct catalog_subscriber_visibility each */
};

static int add_if_indexed(void *arg, uint64_t index, const struct catalog_hash *record)
{
	struct sweep *sweep = arg;
	struct catalog_subscriber_visibility listing = {index, *record, true};
	bool is_indexed;
	int r = catalog_index_has(sweep->txn, sweep->log, index, &is_indexed);

	if (r != 0 || !is_indexed)
		return r;
	return catalog_buffer_append(&sweep->indexed, &listing, sizeof listing);
}

/* Report a member's hidden listings that are in the index to the subscriber.  Without a subscriber,
 * return -ESTALE if there are any. */
static int sweep_member(struct catalog_txn *txn, const struct catalog_member *member,
			const struct catalog_subscriber *subscriber)
{
	struct sweep sweep = {.txn = txn, .log = member->index};
	int r = catalog_hidden_each(txn, member->index, add_if_indexed, &sweep);
	struct catalog_subscriber_visibility *listings = (void *)sweep.indexed.bytes;
	size_t count = sweep.indexed.len / sizeof *listings;

	if (r == 0 && count > 0 && subscriber == NULL) {
		r = -ESTALE;
	} else if (r == 0 && count > 0) {
		qsort(listings, count, sizeof *listings, catalog_subscriber_visibility_compare);
		r = subscriber->hide(txn, member, listings, count);
	}
	catalog_buffer_close(&sweep.indexed);
	return r;
}

static int sweep_all(struct catalog_txn *txn, const struct catalog_charter *charter,
		     const struct catalog_subscriber *subscriber)
{
	bool is_needed;
	int r = catalog_hidden_any(txn, CATALOG_HIDDEN_ALL_LOGS, &is_needed);

	if (r == 0 && is_needed) /* an index in another format is never searched */
		r = catalog_index_is_readable(txn, &is_needed);
	for (size_t i = 0; r == 0 && is_needed && i < catalog_charter_member_count(charter); i++)
		r = sweep_member(txn, catalog_charter_member_at(charter, i), subscriber);
	return r;
}

int catalog_hiding_upkeep_check(struct catalog_store *store, const struct catalog_charter *charter,
				int64_t now_s)
{
	struct catalog_txn *txn;
	int64_t until_s = 0;
	int r = catalog_hiding_check_store(store, charter);

	if (r == 0)
		r = catalog_store_begin(store, &txn);
	if (r != 0)
		return r;
	r = sweep_all(txn, charter, NULL);
	if (r == 0)
		r = catalog_hiding_rule_next_expiry(txn, &until_s);
	catalog_store_end(txn);
	return r == 0 && until_s != 0 && until_s <= now_s ? -ETIME : r;
}

struct upkeep {
	const struct catalog_charter *charter;
	int64_t now_s;
};

static int update(struct catalog_txn *txn, void *arg)
{
	const struct upkeep *upkeep = arg;
	uint64_t expired;
	int r = catalog_hiding_reconcile(txn, upkeep->charter);

	if (r == 0)
		r = sweep_all(txn, upkeep->charter,
			      catalog_store_subscriber(catalog_store_of(txn)));
	return r != 0 ? r : catalog_hiding_expire(txn, upkeep->charter, upkeep->now_s, &expired);
}

int catalog_hiding_upkeep_run(struct catalog_store *store, const struct catalog_charter *charter,
			      int64_t now_s)
{
	int r, due = catalog_hiding_upkeep_check(store, charter, now_s);

	if (due != -ESTALE && due != -ETIME)
		return due;
	r = catalog_store_write(store, update, &(struct upkeep){charter, now_s});
	return r == -ENOSPC && due == -ETIME ? 0 : r;
}
