/* catalog/ledger/council/charter_store.h - the charter in the store, and the logs as it draws their lines.
 *
 * An amendment and what it does to the logs are one transaction: a log that holds more than counts
 * now steps back, checkpoints that count no more go, and the newest line's checkpoint becomes the
 * target of a log that knows none as large.  So the members' logs are always what the charter in
 * the store allows, in whatever order amendments and entries arrive.
 *
 * Delistings take effect in the same transaction (catalog/ledger/hiding/hiding.h).
 *
 * Rivals are two fully signed amendments with the same predecessor; the store keeps them as a proof
 * (catalog/ledger/charter/conflict.h).  An amendment with a successor is final, and the newest
 * amendment is replaced only by a rival whose successor also meets the threshold of the node's
 * current council.
 *
 * A node switches branches in one transaction, which also applies the new cut-offs.  Entries that
 * only the discarded branch revoked are restored (beyond.h).
 *
 * Threads  none of its own; amendments are taken one after the other, and not while anybody else
 *          writes to logs by an older charter.
 */
#ifndef CATALOG_LEDGER_COUNCIL_CHARTER_STORE_H
#define CATALOG_LEDGER_COUNCIL_CHARTER_STORE_H

#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Bring the store and a charter that was read elsewhere together: both say then what counts of the
 * two, and what follows it.  charter may be any one of the federation's.
 * Returns 0, -EPROTO if the store is of another federation or the charter's amendments cannot be
 * beside the store's (ret_why says), -ENOMEM, -ENOSPC, -EIO. */
int catalog_charter_store_open(struct catalog_store *store, struct catalog_charter *charter,
			       char ret_why[CATALOG_CHANGE_WHY_BYTES]);

/* Let charter say what the longer of the two says, and change nothing in the store: for whoever
 * only reads.  Returns 0, -EPROTO if the store is of another federation, -ENOMEM, -EIO. */
int catalog_charter_store_read(struct catalog_store *store, struct catalog_charter *charter,
			       char ret_why[CATALOG_CHANGE_WHY_BYTES]);

/* Whether charter has the amendments that the store holds: for a moment after one was kept it has
 * not.  Returns 0, -ESTALE, -EIO. */
int catalog_charter_store_is_whole(struct catalog_txn *txn, const struct catalog_charter *charter);

/* Whether the amendments that the store holds are a charter's.  Returns 0, -ENOMEM, or -EIO if they
 * are damaged. */
int catalog_charter_store_check(struct catalog_txn *txn);

/* Take amendments (one or more, concatenated) from anybody into the store and charter, which is
 * what the store holds.  Those that are known are passed over, and so are those that follow one
 * that does not count.  Returns 0, -ENOTUNIQ if one shows, for the first time, that the council
 * signed two of its number (all are taken; the charter may have changed course), -EAGAIN if one
 * before the first is missing, -EPROTO if one follows another than ours (those behind such a one
 * are judged all the same), -EPROTONOSUPPORT if the council signed one in a form that only a later
 * version knows, else as catalog_charter_amend() or -ENOSPC, -EIO; those before the one
 * that failed have been taken. */
int catalog_charter_store_take(struct catalog_store *store, struct catalog_charter *charter,
			       struct catalog_span amendments,
			       char ret_why[CATALOG_CHANGE_WHY_BYTES]);

/* The last rival from one source, whose successor may arrive later.  Initialise it with zeros, and
 * close `branch` after use. */
struct catalog_charter_store_rival {
	uint64_t number;              /* 0: there is none */
	struct catalog_hash last;     /* the newest amendment seen on its branch */
	struct catalog_buffer branch; /* the rival, while it may still win */
};

/* Like catalog_charter_store_take(), for a source that delivers a branch in several calls. */
int catalog_charter_store_take_from(struct catalog_store *store, struct catalog_charter *charter,
				    struct catalog_span amendments,
				    struct catalog_charter_store_rival *rival,
				    char ret_why[CATALOG_CHANGE_WHY_BYTES]);

/* Switch to a branch (a rival and any successors) on the operator's order, regardless of the rules
 * above.  Returns 0, -EPROTO if the first amendment is not a rival, else as catalog_charter_amend()
 * or -ENOSPC, -EIO. */
int catalog_charter_store_replace(struct catalog_store *store, struct catalog_charter *charter,
				  struct catalog_span branch,
				  char ret_why[CATALOG_CHANGE_WHY_BYTES]);

#endif
