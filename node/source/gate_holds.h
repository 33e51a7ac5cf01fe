/* node/source/gate_holds.h - holds a record that lacks the terms of a lost column, or that matches
 * an erased or withheld row or another source's listing.
 *
 * Threads  as node/source/gate_record.h.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_GATE_HOLDS_H
#define NODE_SOURCE_GATE_HOLDS_H

#include "node/source/step.h"

/* Hold a merged record that must wait, and set `waits`.  A whole listing is rejected instead,
 * except in a review. */
[[nodiscard]] int node_gate_holds_check(struct node_source_step *step);

/* If an automatic source's record has the id of another list's dataset, it waits as `replaced`. The
 * row stays that list's, so nothing is stored. */
[[nodiscard]] int node_gate_holds_check_id(struct node_source_step *step);

/* A copy of the record with the last version's values of lost columns; NULL if there are none. */
struct catalog_value *node_gate_holds_keep_lost(int *error, const struct node_source_step *step);

/* Complete `waits`.  A question about terms stays open while the source lacks a column of terms,
 * stored answers stay until a record is merged, and a conflict with an edit is remembered. */
void node_gate_holds_keep_question(struct node_source_step *step);

/* The hold (node/answer/source.h) of a record that waits as a whole; NULL when out of memory. */
struct catalog_value *node_gate_holds_describe(const struct node_source_waiting *waiting);

#endif
