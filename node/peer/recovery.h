/* node/peer/recovery.h - records whether a node's store may lack part of its member's log, so that
 * the node applies the strict rule of gossip/confirm.h before it signs.
 *
 * Two files in the node's directory hold the state:
 *
 *   new          the public key of a member that has never signed; its empty store is not a loss
 *   recovering   the store was restored, or was found empty or shortened
 *
 * A directory with neither file, as all earlier versions left it, is judged by its store.
 *
 * Threads  any.  The caller holds the directory's lock, or has just made the directory.
 */
#ifndef NODE_PEER_RECOVERY_H
#define NODE_PEER_RECOVERY_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/error.h"
#include "node/peer/seen.h"

/* Record that a key was generated for this directory and has not signed yet.  Returns as
 * node_datadir_write(). */
int node_recovery_mark_new(const char *dir, const struct catalog_key *key,
			   struct node_error *ret_error);

/* Record that the store may be out of date.  Returns as node_datadir_write(). */
int node_recovery_begin(const char *dir, struct node_error *ret_error);

/* Whether the file `recovering` exists. */
bool node_recovery_is_marked(const char *dir);

/* Check whether the member's log once had more entries than the store knows of.  Entries that the
 * charter has revoked do not count.  Returns 0, -ENOMEM, -EIO, or -ENODATA if it had: then
 * *ret_held is the number of entries in the store and *ret_had the number before. */
int node_recovery_find_loss(struct catalog_store *store, const struct catalog_member *member,
			    struct node_seen *seen, uint64_t *ret_held, uint64_t *ret_had);

/* Whether the node has to recover: it is marked, or its store is shortened, unreadable, or empty
 * and not new.  member is NULL for a node without a member's key.  Changes nothing; a caller that
 * can add entries to the store must call node_recovery_begin() first, because they hide the loss.
 */
bool node_recovery_is_needed(const char *dir, struct catalog_store *store,
			     const struct catalog_charter *charter,
			     const struct catalog_member *member, struct node_seen *seen);

/* End the recovery, if there is one: the other members have confirmed a log of this many entries,
 * or the node has signed one.  If the disk fails, the next start recovers again. */
void node_recovery_end(const char *dir, const struct catalog_key *key, uint64_t entries);

/* Remove the file `new`, because the member's log has entries. */
void node_recovery_unmark_new(const char *dir);

#endif
