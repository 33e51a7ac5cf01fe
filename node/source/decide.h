/* node/source/decide.h - the rules about the owner and the hold of an id, and the row that is
 * stored for it.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_DECIDE_H
#define NODE_SOURCE_DECIDE_H

#include "node/source/step.h"

/* Stop an item whose id belongs to another source, or to another dataset. */
[[nodiscard]] int node_source_decide_owner(struct node_source_step *step);

/* Hold a source's record that is not public or is left out, or whose id needs a release. */
[[nodiscard]] int node_source_decide_hold(struct node_source_step *step);

/* Settle an item that no later rule can change, such as a record that has been merged already. */
[[nodiscard]] int node_source_decide_unchanged(struct node_source_step *step);

/* Reject a listing that adds a URL with a password. */
[[nodiscard]] int node_source_decide_password(struct node_source_step *step);

/* After the guards, queue the id's row and waiting record, if they change (decide_row.c).  Also
 * returns -EINVAL for an invalid approval or answer, and NODE_SOURCE_FULL. */
[[nodiscard]] int node_source_decide_row(struct node_source_step *step);

/* These are shared by decide.c and decide_row.c. */

/* Whether the item itself says that its record is not published. */
bool node_source_decide_is_left_out(const struct node_source_step *step);

/* Whether a cell withheld the row, in a column that the layout now lists under this state. */
bool node_source_decide_was_marked_by(const struct node_source_step *step, const char *state);

/* For a record that is not merged: note if its links need an answer.  Returns 1 if the answer is
 * "no", so that the listing must lose them. */
[[nodiscard]] int node_source_decide_links(struct node_source_step *step);

#endif
