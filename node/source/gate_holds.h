/* node/source/gate_holds.h - holds a record that lacks the terms of a lost column, or that matches
 * an erased or withheld row or another source's listing.
 *
 * Threads  as node/source/gate_record.h.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_GATE_HOLDS_H
#define NODE_SOURCE_GATE_HOLDS_H

#include "node/source/gate_record.h"

/* Change the decision and `waits` of a merged record if it must be held.  If no source is
 * involved, a match with an erased listing only sets `republishes`. */
[[nodiscard]] int node_gate_holds_check(struct node_source_step *step);

/* Call this before node_source_decide().  If an automatic source's record has the id of another
 * list's dataset, it waits as `replaced` and nothing is stored.  Returns 1 then, with a decision
 * that the caller closes. */
[[nodiscard]] int node_gate_holds_check_id(struct node_source *source, struct catalog_txn *txn,
					   const char *id, const struct catalog_value *item,
					   struct node_source_decision *ret_decision);

/* A copy of the record with the listing's values of lost columns; NULL if there are none. */
struct catalog_value *node_gate_holds_keep_lost(int *error, const struct node_source_step *step,
						const struct catalog_value *listing);

/* Complete `waits`.  A question about terms stays open while the source lacks a column of terms,
 * stored answers stay until a record is merged, and a conflict with an edit is remembered. */
void node_gate_holds_keep_question(struct node_source_step *step);

/* Add "hold" to a map of catalog/base/map.h if the whole record waits. */
void node_gate_holds_add(const struct node_source_waiting *waiting, struct catalog_value **fields);

#endif
