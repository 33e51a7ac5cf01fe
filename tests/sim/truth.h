/* tests/sim/truth.h - what each member's log really is, as its writer wrote it and as the charter
 * cut it, and whether what a node holds is that.
 *
 * It knows a log by its entries' bytes, and computes leaf hashes and roots by itself, with
 * libsodium.  It records every history and every signed checkpoint.  The log under a charter, of
 * any branch, ends at the largest checkpoint that this charter's keys and cut-offs allow.  Only a
 * distrusted member or a stolen key may sign two histories.
 */
#ifndef TESTS_SIM_TRUTH_H
#define TESTS_SIM_TRUTH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/log.h"
#include "catalog/store/store.h"

#define TRUTH_WHY_BYTES 400

struct truth;

struct truth *truth_new(size_t log_count);
void truth_free(struct truth *truth);
void truth_distrust(struct truth *truth, uint32_t log);

enum truth_writer { TRUTH_MEMBER, TRUTH_THIEF };

/* A log's writer has written, or might have: learn what its store holds more.  Returns whether that
 * goes on from what was known; if not, `why` says how it does not. */
bool truth_learn(struct truth *truth, struct catalog_store *store,
		 const struct catalog_charter *charter, uint32_t log, enum truth_writer writer,
		 char why[TRUTH_WHY_BYTES]);

/* Forget the member's checkpoints above a size, because their only copy was destroyed.  Returns
 * their number. */
size_t truth_forget(struct truth *truth, uint32_t log, uint64_t size);

/* The number of entries in a log under a charter. */
uint64_t truth_size(const struct truth *truth, uint32_t log, const struct catalog_charter *charter);

/* Whether the log under a charter starts with this tree. */
bool truth_contains(const struct truth *truth, uint32_t log, const struct catalog_charter *charter,
		    uint64_t size, const struct catalog_hash *root);

/* Whether one history has both trees, of which the second is not larger. */
bool truth_share(const struct truth *truth, uint32_t log, uint64_t size,
		 const struct catalog_hash *root, uint64_t prefix_size,
		 const struct catalog_hash *prefix_root);

/* Whether no later entry of the log under a charter supersedes this one. */
bool truth_is_current(const struct truth *truth, uint32_t log,
		      const struct catalog_charter *charter, uint64_t index);

/* Whether that log has a thief's entry at or after an index. */
bool truth_has_stolen_entry(const struct truth *truth, uint32_t log,
			    const struct catalog_charter *charter, uint64_t from);

/* The first index at which a thief wrote under a checkpoint whose key the charter still accepts;
 * UINT64_MAX if there is none. */
uint64_t truth_theft(const struct truth *truth, uint32_t log,
		     const struct catalog_charter *charter);

/* The first index, starting at from, of an erased listing that is current again; or UINT64_MAX. */
uint64_t truth_next_erased(const struct truth *truth, uint32_t log,
			   const struct catalog_charter *charter, uint64_t from);

/* Whether a signed erasure, in any history, applies to an entry of the log under a charter. */
bool truth_is_erased(const struct truth *truth, uint32_t log, const struct catalog_charter *charter,
		     uint64_t index);

/* Whether an entry is a withdrawal that erases. */
bool truth_erases(const struct catalog_entry *entry);

/* Whether a listing that was erased after a cut-off is current again. */
bool truth_brings_back(const struct truth *truth, uint32_t log,
		       const struct catalog_charter *charter);

/* Whether what a store says of a log is true.  The second looks at every entry and at what is
 * current, too. */
bool truth_check(const struct truth *truth, struct catalog_txn *txn,
		 const struct catalog_charter *charter, uint32_t log, char why[TRUTH_WHY_BYTES]);
bool truth_check_entries(const struct truth *truth, struct catalog_txn *txn,
			 const struct catalog_charter *charter, uint32_t log,
			 char why[TRUTH_WHY_BYTES]);

#endif
