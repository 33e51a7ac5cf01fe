/* catalog/ledger/publish/publisher_batch.h - entries that a member signs together: gathered, made ready, committed
 * with their state entry and checkpoint in one synchronised transaction.
 *
 * Threads  one at a time has a batch.  Who commits it only reads what the signer is.
 * Nobody but catalog/publisher includes this.
 */
#ifndef CATALOG_LEDGER_PUBLISH_PUBLISHER_BATCH_H
#define CATALOG_LEDGER_PUBLISH_PUBLISHER_BATCH_H

#include <stdbool.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/entry.h"
#include "catalog/ledger/log/subscriber.h"

#define CATALOG_PUBLISHER_BATCH_MAX    (CATALOG_LOG_BATCH_ENTRIES_MAX - 1) /* and the state entry */
#define CATALOG_PUBLISHER_BATCH_BYTES  (4u * 1024 * 1024)                  /* of its entries */
#define CATALOG_PUBLISHER_BATCH_PLACES 2048u                               /* of things by hash */

_Static_assert(CATALOG_PUBLISHER_BATCH_MAX * 2 < CATALOG_PUBLISHER_BATCH_PLACES,
	       "a free place is near, and ends every search");

/* Who signs, and where: the same for all batches. */
struct catalog_publisher_signer {
	struct catalog_store *store;
	const struct catalog_charter *charter;
	const struct catalog_member *member;
	struct catalog_secret *secret; /* in guarded memory */
	int (*watch)(struct catalog_txn *txn, uint32_t log, struct catalog_span entry,
		     struct catalog_span next); /* see catalog_publisher_watch(); may be NULL */
	int (*screen)(struct catalog_txn *txn, const struct catalog_member *member,
		      const struct catalog_span *entries, size_t count, int64_t now_s); /* likewise */
	int (*record)(struct catalog_txn *txn, void *arg); /* likewise */
	void *record_arg;
};

/* Whether the charter lets who signs publish, as it is now.  Returns 0, -EKEYREJECTED if its key is
 * no longer that of the log's member, -EPERM if the member is suspended or expelled. */
int catalog_publisher_batch_may_sign(const struct catalog_publisher_signer *signer);

struct catalog_publisher_batch {
	const struct catalog_publisher_signer *signer;
	struct catalog_buffer bytes;              /* of the entries, one after the other */
	size_t ends[CATALOG_PUBLISHER_BATCH_MAX]; /* where each ends in bytes */
	struct catalog_hash things[CATALOG_PUBLISHER_BATCH_MAX]; /* what each is about */
	uint16_t table[CATALOG_PUBLISHER_BATCH_PLACES];          /* 1 + place in things; 0: free */
	size_t count;
	size_t pairs; /* erasing withdrawals that are directly followed by a put of the same id */
	struct catalog_buffer attached; /* see catalog_publisher_attach() */
	int (*store_attached)(struct catalog_txn *txn, uint32_t log, struct catalog_span bytes);
	/* Once it is prepared: */
	struct catalog_log_entry entries[CATALOG_PUBLISHER_BATCH_MAX];
	struct catalog_buffer packed;
	struct catalog_subscriber_prepared prepared;
	/* For who commits it: */
	uint64_t size; /* of the log that it continues */
	int64_t now_s;
	bool needs_state; /* it gets a state entry even if it is empty */
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES]; /* of its state entry */
};

void catalog_publisher_batch_empty(struct catalog_publisher_batch *batch); /* room is kept */
void catalog_publisher_batch_free(struct catalog_publisher_batch *batch);  /* NULL is allowed */

/* Whether it has an entry about a thing; whether count more, of len bytes in all, may follow. */
bool catalog_publisher_batch_has(const struct catalog_publisher_batch *batch,
				 const struct catalog_hash *thing);
bool catalog_publisher_batch_has_room(const struct catalog_publisher_batch *batch, size_t count,
				      size_t len);

/* Add an entry about a thing that the batch does not have, if there is room.
 * Returns 0, -ENOMEM. */
int catalog_publisher_batch_add(struct catalog_publisher_batch *batch, struct catalog_span entry,
				const struct catalog_hash *thing);

/* Likewise add an erasing withdrawal, which is the first len bytes, and a put: both or neither. */
int catalog_publisher_batch_add_pair(struct catalog_publisher_batch *batch,
				     struct catalog_span entries, size_t len,
				     const struct catalog_hash *thing);

/* Read and pack the entries, and gather their words: before the transaction, which nobody else can
 * write beside.  Returns 0, -ENOMEM. */
int catalog_publisher_batch_prepare(struct catalog_publisher_batch *batch);

/* Commit a prepared batch.  Returns 0 when it is durable, -ESTALE if the log is not what the batch
 * continues, -EAGAIN if the store has an amendment that the signer's charter lacks, and did not get
 * soon, -EROFS, -ENOMEM, -ENOSPC, -EIO.  The entries that a routine rotation has kept are signed
 * first; an empty batch does only that. */
int catalog_publisher_batch_commit(struct catalog_publisher_batch *batch);

#endif
