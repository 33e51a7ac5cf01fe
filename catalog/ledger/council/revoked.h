/* catalog/ledger/council/revoked.h - the changes to listings and the node key withdrawals that a
 * cut-off has undone, and the motions that would undo more.
 *
 * The changes are read from the revoked entries (beyond.h).  Only the last change to each listing
 * counts, and only until the member changes that listing again.
 *
 * Memory   about 100 bytes for each revoked entry of the log.
 * Errors   -ENOMEM, -EIO; -ENOSPC when writing.
 */
#ifndef CATALOG_LEDGER_COUNCIL_REVOKED_H
#define CATALOG_LEDGER_COUNCIL_REVOKED_H

#include "catalog/ledger/charter/charter.h"
#include "catalog/ledger/log/node.h"
#include "catalog/model/entry.h"
#include "catalog/store/store.h"

struct catalog_revoked_change {
	struct catalog_hash thing, leaf;
	uint64_t amendment, cut_off, index;
	uint64_t current; /* the listing's newest valid entry, or CATALOG_ENTRY_PREV_NONE */
	size_t position;  /* among the log's stored revoked entries about listings */
	int64_t time_s;
	bool is_put;
	bool erases;       /* this or an earlier revoked entry erased the listing's versions */
	bool is_uncertain; /* a put that an entry which is no longer stored may have superseded */
};

struct catalog_revoked_withdrawal {
	struct catalog_node_key key;
	uint64_t amendment;
	int64_t time_s;
};

struct catalog_revoked {
	uint32_t log;
	struct catalog_revoked_change *changes;
	size_t count, room;
	struct catalog_revoked_withdrawal
		withdrawals[CATALOG_NODE_PLACES + CATALOG_CHARTER_NODES_MAX];
	size_t withdrawal_count;
	struct catalog_hash digest; /* identifies both lists */
};

/* Find a log's revoked changes.  The caller frees ret_revoked->changes, also after an error. */
[[nodiscard]] int catalog_revoked_find(struct catalog_txn *txn,
				       const struct catalog_charter *charter, uint32_t log,
				       bool with_dismissed, struct catalog_revoked *ret_revoked);

/* After catalog_revoked_find(), add each node key that has a revoked withdrawal and is valid, or
 * will be on readmission.  Later authorisations do not hide it: they may be a thief's, or automatic
 * renewals. */
[[nodiscard]] int catalog_revoked_find_withdrawals(struct catalog_txn *txn,
						   const struct catalog_charter *charter,
						   bool with_dismissed, int64_t now_s,
						   struct catalog_revoked *revoked);

/* In the same transaction, call each for the changes from number first on.  Its arguments are
 * borrowed; a result other than 0 stops the walk and is returned. */
typedef int (*catalog_revoked_each)(void *arg, const struct catalog_revoked_change *change,
				    const struct catalog_entry *entry);
[[nodiscard]] int catalog_revoked_read(struct catalog_txn *txn,
				       const struct catalog_revoked *revoked, size_t first,
				       catalog_revoked_each each, void *arg);

/* Inside catalog_store_write(): stop reporting these changes.  The entries stay stored. */
[[nodiscard]] int catalog_revoked_dismiss(struct catalog_txn *txn,
					  const struct catalog_revoked *revoked);

/* Append to a list the name of each member that an open motion would rotate or suspend (verb).
 * only_revoking skips the motions that would keep a batch which this store signs now. */
[[nodiscard]] int catalog_revoked_pending(struct catalog_txn *txn,
					  const struct catalog_charter *charter,
					  enum catalog_change_verb verb, bool only_revoking,
					  int64_t now_s, struct catalog_value *names);

#endif
