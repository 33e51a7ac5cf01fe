/* node/answer/show.h - the answer about one listing: what it says, and what proves it.
 *
 * Threads  as node/answer/answer.h says.
 */
#ifndef NODE_ANSWER_SHOW_H
#define NODE_ANSWER_SHOW_H

#include "node/answer/control.h"

/* Answer "show".  "entry" is the index of a version (node/answer/version.h), and "unlinked" omits its
 * withheld links instead of returning -EPERM.
 * Returns 0, -ENOENT (no such member, or no such listing), -EAGAIN (not here, and
 * the member's log is partial), -ENOMEM, -EIO. */
int node_show_answer(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error);

/* The pin of a response's entry (catalog/ledger/proof/entry_pin.h), borrowed; NULL if it has none.
 */
const char *node_show_pin(const struct catalog_value *answer);

struct node_version;

/* Mark a response as that of an earlier version.  listing is the current one, and may be NULL.
 * *answer is as in catalog/base/map.h. */
void node_show_supersede(struct catalog_value **answer, const struct node_version *version,
			 const struct catalog_value *listing);

#endif
