/* node/answer/history.h - the stored versions of a listing, newest first, with the differences
 * between them.
 *
 * Threads  as node/answer/answer.h.
 */
#ifndef NODE_ANSWER_HISTORY_H
#define NODE_ANSWER_HISTORY_H

#include "node/answer/control.h"

#define NODE_HISTORY_VERSIONS_MAX 20 /* of one page */

/* Handle "history".  A page starts at the index in "entry", or else at the newest entry.  "next" in
 * the response is the number, from 1, of the entry at which a further page starts.  For a
 * hole, a request with "own" gets no versions and the index in "hole"; others get
 * CATALOG_HOLE_ERROR. Returns 0, -ENOENT (no such member, or it never listed anything under this
 * id), -ENOMEM, -EIO. */
int node_history_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

#endif
