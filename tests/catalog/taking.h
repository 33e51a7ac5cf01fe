/* tests/catalog/taking.h - have a store take entries that no checkpoint was signed for, after gaps
 * of any length: a member can make both as it likes. */
#ifndef TESTS_CATALOG_TAKING_H
#define TESTS_CATALOG_TAKING_H

#include <stdio.h>

#include "catalog/ledger/log/batch.h"
#include "tests/catalog/pair.h"
#include "tests/test.h"

#define LONG ((uint64_t)1 << 39) /* nobody walks so many leaves one by one */

/* Entries that a store takes at once, after what was pruned up to leaf `from`. */
struct taken {
	const struct catalog_member *member;
	uint64_t from;
	size_t count;
	struct catalog_entry entries[3];
};

static inline int fill_gap(struct catalog_txn *txn, struct catalog_log_batch *batch,
			   const struct taken *taken)
{
	static const struct catalog_hash hash = {{1}};
	struct catalog_log_status status;
	int r;

	while ((r = catalog_log_status(txn, PAIR_SELF, &status)) == 0 &&
	       status.size < taken->from) {
		unsigned level = 0;

		while (status.size % ((uint64_t)2 << level) == 0 &&
		       status.size + ((uint64_t)2 << level) <= taken->from)
			level++;
		r = catalog_log_batch_append_pruned(batch, taken->member, level, &hash);
		if (r != 0)
			break;
	}
	return r;
}

static inline int take_body(struct catalog_txn *txn, void *arg)
{
	const struct taken *taken = arg;
	struct catalog_log_entry entries[3];
	struct catalog_buffer bytes[3] = {{0}};
	struct catalog_log_batch *batch;
	int r;

	assert_int_equal(catalog_log_batch_new(txn, CATALOG_LOG_BATCH_ROOT_LATER, &batch), 0);
	r = fill_gap(txn, batch, taken);
	for (size_t i = 0; i < taken->count; i++) {
		assert_int_equal(catalog_entry_encode(&taken->entries[i], &bytes[i]), 0);
		catalog_log_entry_read(catalog_buffer_span(&bytes[i]), &entries[i]);
	}
	if (r == 0)
		r = catalog_log_batch_append(batch, taken->member, entries, taken->count);
	if (r == 0)
		r = catalog_log_batch_finish(batch);
	catalog_log_batch_free(batch);
	for (size_t i = 0; i < taken->count; i++)
		catalog_buffer_close(&bytes[i]);
	return r;
}

static inline void take(struct pair *pair, size_t store, struct taken taken)
{
	taken.member = catalog_charter_member(pair->charter, PAIR_SELF);
	assert_int_equal(catalog_store_write(pair->stores[store], take_body, &taken), 0);
}

static inline struct catalog_entry put_of(const char *id, uint64_t prev)
{
	struct catalog_entry entry = {.kind = CATALOG_ENTRY_PUT, .time_s = 100, .prev = prev};

	snprintf(entry.id, sizeof entry.id, "%s", id);
	entry.body = (struct catalog_span){(const uint8_t *)"\x80", 1};
	return entry;
}

static inline struct catalog_entry erasure_of(const char *id, uint64_t prev)
{
	struct catalog_entry entry = put_of(id, prev);

	entry.kind = CATALOG_ENTRY_WITHDRAW;
	entry.body = (struct catalog_span){(const uint8_t *)"\x81\xa5"
							    "erase\xc3",
					   8};
	return entry;
}

#endif
