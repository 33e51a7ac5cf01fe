/* node/officer/roster.h - the officers of this node and their passkeys.  They are in the store, so
 * they are backed up, and the editor cannot change them.  node/answer/officers.h has the requests.
 *
 * Threads  "officer-list" and "officer-invitation" any; the others only the writer.
 */
#ifndef NODE_OFFICER_ROSTER_H
#define NODE_OFFICER_ROSTER_H

#include "catalog/base/hash.h"
#include "catalog/base/value.h"
#include "catalog/store/store.h"
#include "node/error.h"

/* Answer any officer request except "officer-draft".  For "officer-act", this only verifies the
 * assertion and uses up its nonce.  member is the node's own, or "".  The caller owns *ret_answer.
 * Returns 0 or a negative errno. */
int node_officer_roster_answer(struct catalog_store *store, const struct catalog_hash *federation,
			       const char *member, const struct catalog_value *request,
			       struct catalog_value **ret_answer, struct node_error *ret_error);

#endif
