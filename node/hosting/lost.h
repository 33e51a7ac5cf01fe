/* node/hosting/lost.h - finds the members whose kept keys a host should have, but cannot use.
 *
 * Counting the key files cannot show that one is gone.  A member's signed details name its keeper,
 * and peers give them back after a restore, so they are compared with the files instead.  For
 * example, the museum joins on Tuesday, and Monday's backup is restored on a new machine.  Once the
 * host has fetched the museum's log, the result is {"museum": "missing"}.
 */
#ifndef NODE_HOSTING_LOST_H
#define NODE_HOSTING_LOST_H

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* All borrowed. */
struct node_hosting_keeper {
	const char *dir, *name;
	const struct catalog_charter *charter;
	struct catalog_txn *txn;
	bool is_running;                     /* otherwise the keys are not decrypted */
	const struct catalog_secret *secret; /* of custody.key; NULL: it did not open */
};

/* Create a map from the name of each such member, or only of `only` unless that is NULL, to one of:
 *   missing    the key has no file
 *   damaged    the file is unreadable, or custody.key does not open it
 *   no-secret  custody.key is missing, unreadable or has been replaced
 *   unlisted   the member has left the host list without a removal
 * The caller owns it; NULL when out of memory. */
struct catalog_value *node_hosting_lost_find(const struct node_hosting_keeper *keeper,
					     const char *only);

#endif
