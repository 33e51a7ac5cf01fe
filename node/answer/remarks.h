/* node/answer/remarks.h - writes and lists remarks on motions (catalog/ledger/council/remark.h).
 *
 * A listed motion has [note: {member, title, time, text or hidden}], [marks] and objections: maps
 * like note, with voted (the member has since voted in favour).
 */
#ifndef NODE_ANSWER_REMARKS_H
#define NODE_ANSWER_REMARKS_H

#include "catalog/ledger/council/remark.h"
#include "catalog/ledger/council/seat.h"
#include "node/answer/control.h"

/* Add a remark with a request's note and marks to a batch; a reason without either is left out.
 * Returns 0, -ENOMEM, or -EPERM with a code as in node/answer/officers.h. */
int node_remarks_write(const struct node_control_options *options,
		       const struct catalog_value *request, enum catalog_remark_role role,
		       const struct catalog_hash *motion, struct catalog_span amendment,
		       struct catalog_seat_batch *batch, struct node_error *ret_error);

/* Add marks, from each change's field confirmed, and takes_note to the response to officer-draft.
 */
void node_remarks_add_marks(struct catalog_value **fields, const struct catalog_value *changes,
			    struct catalog_span body);

/* Add a listed motion's fields, and their approximate size to *bytes.  Returns 0, -ENOMEM, -EIO. */
int node_remarks_add(struct catalog_value **fields, struct catalog_txn *txn,
		     const struct catalog_charter *charter, const struct catalog_motion *motion,
		     size_t *bytes);

#endif
