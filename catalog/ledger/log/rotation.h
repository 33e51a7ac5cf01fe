/* catalog/ledger/log/rotation.h - the local records that let a routine key rotation keep the
 * entries that this node signs during the vote.
 *
 * A record has the new key, the cut-off and an end.  The end advances only over batches that this
 * store signs directly after it, so it never passes a received entry, which may be a thief's.
 *
 * If the council adopts exactly that key and cut-off, the log keeps its entries up to the end.  It
 * is then "unsigned": its size exceeds its target_size, and peers see only the cut-off.  That lasts
 * until catalog_publisher_finish_rotation() or the next batch signs the tree with the new key.
 *
 * Limits   the newest CATALOG_ROTATION_RECORDS_MAX proposals of a log are recorded.
 * Errors   -ENOMEM, -EIO; -ENOSPC when writing.
 */
#ifndef CATALOG_LEDGER_LOG_ROTATION_H
#define CATALOG_LEDGER_LOG_ROTATION_H

#include "catalog/ledger/log/log.h"

#define CATALOG_ROTATION_RECORDS_MAX 32

/* Record a routine rotation to a new key, before proposing it.  The proposal must use the cut-off
 * *ret_size: the newest complete checkpoint, or 0.  Earlier proposals stay valid.  Returns -ENOENT
 * if there is no such member. */
[[nodiscard]] int catalog_rotation_begin(struct catalog_store *store,
					 const struct catalog_charter *charter, uint32_t log,
					 const struct catalog_key *key, uint64_t *ret_size);

/* Forget the proposals that the council has not adopted, so that they keep no entries. */
[[nodiscard]] int catalog_rotation_cancel(struct catalog_store *store,
					  const struct catalog_member *member);

/* After a restore: add the records in a row of the replaced store.  The backup's own ends still
 * apply until the newer entries have returned.  If the row is later, proposals that it lacks were
 * cancelled, and are removed.  Returns their number. */
[[nodiscard]] int catalog_rotation_merge(struct catalog_txn *txn, struct catalog_span key,
					 struct catalog_span row, bool is_later);

/* Whether a recorded rotation awaits the council or the new key's signature.  Returns 1 or 0. */
[[nodiscard]] int catalog_rotation_is_open(struct catalog_txn *txn,
					   const struct catalog_member *member);

/* Whether the log has kept entries that the member's key must still sign.  Returns 1 or 0. */
[[nodiscard]] int catalog_rotation_is_unsigned(struct catalog_txn *txn,
					       const struct catalog_member *member);

/* The size of the stored log that survives a rotation to key at a cut-off: the recorded end, or the
 * cut-off itself. */
[[nodiscard]] int catalog_rotation_end(struct catalog_txn *txn, uint32_t log,
				       const struct catalog_key *key,
				       const struct catalog_line *cut_off, uint64_t *ret_end);

/* Whether this store has recorded such a rotation.  Returns 1 or 0. */
[[nodiscard]] int catalog_rotation_is_routine(struct catalog_txn *txn, uint32_t log,
					      const struct catalog_key *key,
					      const struct catalog_line *cut_off);

/* Whether such a rotation was to keep entries that the stored log no longer has.  Returns 1 or 0.
 */
[[nodiscard]] int catalog_rotation_lacks_entries(struct catalog_txn *txn, uint32_t log,
						 const struct catalog_key *key,
						 const struct catalog_line *cut_off);

/* Whether a rotation to key is recorded, and every such proposal would keep a batch signed now.
 * cut_off, unless NULL, selects one proposal.  Returns 1 or 0. */
[[nodiscard]] int catalog_rotation_keeps_next(struct catalog_txn *txn, uint32_t log,
					      const struct catalog_key *key,
					      const struct catalog_line *cut_off);

/* Whether a recorded rotation keeps the entry before this size.  Returns 1 or 0. */
[[nodiscard]] int catalog_rotation_covers(struct catalog_txn *txn, uint32_t log, uint64_t size);

/* The earliest cut-off that was proposed for the same key as this one, or else cut_off itself. */
[[nodiscard]] int catalog_rotation_earliest(struct catalog_txn *txn, uint32_t log, uint64_t cut_off,
					    uint64_t *ret_size);

/* In a batch's transaction: the member has signed the batch that follows the tree with this root.
 */
[[nodiscard]] int catalog_rotation_advance(struct catalog_txn *txn,
					   const struct catalog_member *member,
					   const struct catalog_hash *previous_root);

/* Before catalog_log_target() with a received checkpoint: if it shows that the new key has already
 * signed another tree, as after a restore, roll an unsigned log back to its cut-off. */
[[nodiscard]] int catalog_rotation_yield(struct catalog_txn *txn,
					 const struct catalog_charter *charter, uint32_t log,
					 const struct catalog_checkpoint *checkpoint);

#endif
