/* catalog/ledger/publish/publisher.h - how a member writes its own log: gathers entries, closes each batch with a
 * state entry, signs the checkpoint, commits.
 *
 * Publishing mirrors: a listing that says what the log holds already (catalog/ledger/publish/equivalent.h) appends
 * nothing.
 * Threads  one caller at a time, and one publisher per store.  Threads of the publisher's own may
 *          commit full batches meanwhile; they have ended when flush has returned.
 * Limits   three batches in memory.
 */
#ifndef CATALOG_LEDGER_PUBLISH_PUBLISHER_H
#define CATALOG_LEDGER_PUBLISH_PUBLISHER_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/model/entry.h"
#include "catalog/store/store.h"
#include "catalog/base/value.h"

enum catalog_publisher_outcome {
	CATALOG_PUBLISHER_NEW,
	CATALOG_PUBLISHER_CHANGED,
	CATALOG_PUBLISHER_UNCHANGED,
};

struct catalog_publisher;

/* Begin publishing as member, with its secret key (copied; wiped at the end).  store and charter
 * are borrowed for the publisher's life. Returns 0, -EKEYREJECTED if secret is not the member's,
 * -EPERM if the charter has the member suspended or expelled, -ESTALE if our own log is partial
 * (pull it first), -EEXIST if this key has signed more of it than is held here and known of: the
 * charter has taken that back, and what the key signs now would be a second history of the log, so
 * the member must have another key; -ENOMEM, -EIO. */
int catalog_publisher_new(struct catalog_store *store, const struct catalog_charter *charter,
			  uint32_t member, const struct catalog_secret *secret,
			  struct catalog_publisher **ret_publisher);

/* End a publisher, having waited for a batch that is being committed; what was not flushed is
 * dropped otherwise.  NULL is allowed. */
void catalog_publisher_free(struct catalog_publisher *publisher);

/* Put a listing that catalog_listing_check() accepts.  A full batch is closed first, and is
 * committed while the next one is gathered; should that fail, it is told by the next call that
 * waits for it, and what was put after that batch is dropped with it.  Returns 0, -E2BIG, or as
 * flush. */
int catalog_publisher_put(struct catalog_publisher *publisher, const char *id,
			  const struct catalog_value *listing, int64_t now_s,
			  const uint8_t salt[CATALOG_ENTRY_SALT_BYTES],
			  enum catalog_publisher_outcome *ret_outcome);

/* The same, but if the listing would be left with older versions, append an erasing withdrawal and
 * a put in one batch, even if it is unchanged.  *ret_erased reports that, and the pair counts once
 * in catalog_publisher_kept().  With ret_erased NULL, nothing is erased. */
int catalog_publisher_put_erasing(struct catalog_publisher *publisher, const char *id,
				  const struct catalog_value *listing, int64_t now_s,
				  const uint8_t salt[CATALOG_ENTRY_SALT_BYTES],
				  enum catalog_publisher_outcome *ret_outcome, bool *ret_erased);

/* Whether a put or a withdrawal of id has been appended, and may not be committed yet. */
bool catalog_publisher_has_pending(struct catalog_publisher *publisher, const char *id);

/* Attach bytes to the batch of the entry that was just appended.  The transaction that commits the
 * batch passes all its attachments, concatenated, to store, possibly on another thread.  Returns 0,
 * -ENOMEM. */
typedef int catalog_publisher_store(struct catalog_txn *txn, uint32_t log, struct catalog_span bytes);
int catalog_publisher_attach(struct catalog_publisher *publisher, catalog_publisher_store *store,
			     struct catalog_span bytes);

/* Before the first entry: have watch called for each encoded withdrawal and the entry after it (may
 * be empty), in the transaction that commits them, while the older versions can still be read. */
typedef int catalog_publisher_watcher(struct catalog_txn *txn, uint32_t log,
				      struct catalog_span entry, struct catalog_span next);
void catalog_publisher_watch(struct catalog_publisher *publisher, catalog_publisher_watcher *watch);

/* Before the first entry: have record called in the transaction of each batch, after it is signed.
 * That may be on another thread.  arg is borrowed.  An error drops the batch. */
typedef int catalog_publisher_recorder(struct catalog_txn *txn, void *arg);
void catalog_publisher_record(struct catalog_publisher *publisher,
			      catalog_publisher_recorder *record, void *arg);

/* Before the first entry: have screen called with each batch's encoded entries, in its transaction
 * and before it is signed.  An error drops the batch, and is returned as by flush. */
typedef int catalog_publisher_screener(struct catalog_txn *txn, const struct catalog_member *member,
				       const struct catalog_span *entries, size_t count,
				       int64_t now_s);
void catalog_publisher_screen(struct catalog_publisher *publisher,
			      catalog_publisher_screener *screen);

enum catalog_publisher_withdrawal {
	CATALOG_PUBLISHER_WITHDRAW,
	CATALOG_PUBLISHER_ERASE, /* and the bodies of all its versions go from every node that this
				    reaches; their salted hashes stay */
};

/* Withdraw a listing; reason may be NULL.  Returns 0, -ENOENT if there is none (one that is
 * withdrawn can still be erased), as put. */
int catalog_publisher_withdraw(struct catalog_publisher *publisher, const char *id,
			       enum catalog_publisher_withdrawal withdrawal, const char *reason,
			       int64_t now_s, const uint8_t salt[CATALOG_ENTRY_SALT_BYTES]);

/* Append an entry that is about no listing: what a node is (CATALOG_ENTRY_NODE), a motion or a vote
 * (catalog/ledger/council/motion.h).  id is one as of a listing; body is one msgpack value.  One that the log
 * holds already as the newest of its thing appends nothing.  Returns 0, -E2BIG, or as put. */
int catalog_publisher_append(struct catalog_publisher *publisher, enum catalog_entry_kind kind,
			     const char *id, struct catalog_span body, int64_t now_s,
			     const uint8_t salt[CATALOG_ENTRY_SALT_BYTES],
			     enum catalog_publisher_outcome *ret_outcome);

/* Close the batch: what was erased and is current again, since the charter has drawn a line before
 * that, is withdrawn again if the batch says nothing of it; state entry, checkpoint, one synced
 * transaction.  Nothing happens if there is nothing pending. salt is for the state entry.  When
 * this returns 0 all that was put is durable and signed.  On failure nothing is kept of the batch
 * that failed, and nothing after it.  Returns 0, -ESTALE if the log is no longer as this publisher
 * left it (somebody else has the key, and signed more), -EROFS if it is marked, -ENOSPC, -EIO,
 * -ENOMEM. */
int catalog_publisher_flush(struct catalog_publisher *publisher, int64_t now_s,
			    const uint8_t salt[CATALOG_ENTRY_SALT_BYTES]);

/* With a new publisher, once the log is confirmed: sign the entries that a routine rotation has
 * kept (catalog/ledger/log/rotation.h), if any.  If a revoked entry has erased one of them, a batch
 * follows that withdraws it again.  Returns as catalog_publisher_flush(). */
int catalog_publisher_finish_rotation(struct catalog_publisher *publisher, int64_t now_s,
				      const uint8_t salt[CATALOG_ENTRY_SALT_BYTES]);

/* Decide whether a member should sign a new state, because the newest time in its log is in the
 * future.  If half of the other logs are in the future too, this clock is taken to be behind.
 * If some of their members have a node in the charter, only these count.  It should also sign if
 * peers cannot fetch its log until an erasure is repeated, which every state does.
 * Returns 1 if it should, 0 if not, -ENOMEM, -EIO. */
int catalog_publisher_needs_state(struct catalog_txn *txn, const struct catalog_charter *charter,
				  uint32_t member, int64_t now_s);

/* As catalog_publisher_flush(), but sign a state entry even if nothing is pending. */
int catalog_publisher_sign_state(struct catalog_publisher *publisher, int64_t now_s,
				 const uint8_t salt[CATALOG_ENTRY_SALT_BYTES]);

/* How many entries of this publisher's calls are durable and signed by now, as far as it has waited
 * for that: those of a batch that is being committed are not counted yet. */
uint64_t catalog_publisher_kept(const struct catalog_publisher *publisher);

#endif
