/* node/answer/prove.h - the answer to "prove": a receipt that is checked without this node
 * (catalog/ledger/publish/receipt.h).  What the request takes and gives is in node/answer/control.h; its shape was
 * checked there.
 *
 * Threads  any, several at once.
 */
#ifndef NODE_ANSWER_PROVE_H
#define NODE_ANSWER_PROVE_H

#include "catalog/ledger/publish/receipt.h"
#include "node/answer/control.h"

/* Makes the inside of "ok", which the caller owns, from one snapshot of the store; the receipt was
 * verified as a stranger would.  Returns 0, -ENOENT (no such member or listing), -EPERM (absence
 * was asked for, and it is listed), -EAGAIN (the member's log is partial, and no checkpoint covers
 * what is held), -EINVAL, -EKEYREJECTED (what is held does not verify), -ENOMEM, -EIO. */
int node_prove_answer(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);

/* What a receipt's claim is called in answers and in --json: "current", "withdrawn", "superseded",
 * "absent", "member details" or "not understood". */
const char *node_prove_claim(const struct catalog_receipt_outcome *outcome);

/* The entry that was proven, likewise; null if it is absence.  The caller owns it; NULL when out of
 * memory. */
struct catalog_value *node_prove_entry(const struct catalog_receipt_outcome *outcome);

#endif
