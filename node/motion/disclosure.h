/* node/motion/disclosure.h - tells voters about kept keys, and keeps them out of the council. */
#ifndef NODE_MOTION_DISCLOSURE_H
#define NODE_MOTION_DISCLOSURE_H

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/error.h"

/* Whether the member's details say that its host keeps its current key.  Returns 1, 0, -ENOMEM,
 * -EIO. */
int node_disclosure_is_current(struct catalog_txn *txn, const struct catalog_member *member);

/* Add "custody", the names of the members with a kept key whose key or standing the changes affect.
 * Nothing is added if there are none.  Returns 0, -ENOMEM, -EIO. */
int node_disclosure_add_names(struct catalog_value **fields, struct catalog_txn *txn,
			      const struct catalog_charter *charter, struct catalog_span changes);

/* Check the seats that the changes add to the council.  dir is the node directory, or NULL; its
 * keys count even if they have never signed.  Unless warnings is NULL, {member, text} is appended
 * for each hosted member.  Returns 0, -EPERM with a message for a kept key, -ENOMEM, -EIO. */
int node_disclosure_check_seats(struct catalog_txn *txn, const char *dir,
				const struct catalog_charter *charter, struct catalog_span changes,
				struct catalog_value *warnings, struct node_error *ret_error);

#endif
