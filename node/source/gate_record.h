/* node/source/gate_record.h - passes a record through the gate, with or without a source: applies
 * the rules of node/source/gate.h, holds a record that matches a withheld one, and remembers which
 * record waits for confirmation.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_GATE_RECORD_H
#define NODE_SOURCE_GATE_RECORD_H

#include "node/source/step.h"

/* Load what all records of a request share, unless that was done. */
[[nodiscard]] int node_gate_record_prepare(struct node_source *source, struct catalog_txn *txn);

/* These are guards, in their order.  The first withholds closed links, and the second finds the
 * erased texts that must not return. */
[[nodiscard]] int node_gate_record_links(struct node_source_step *step);
[[nodiscard]] int node_gate_record_erased(struct node_source_step *step);

/* Merge the offered record into the last version, with the answers that cover it.  Without a
 * source, there is a merged listing only if the gate has kept a value. */
[[nodiscard]] int node_gate_record_terms(struct node_source_step *step);

/* Hold a merged record that must wait as a whole (gate_holds.h), and complete `waits`. */
[[nodiscard]] int node_gate_record_copies(struct node_source_step *step);

/* Call this when the settings replace `old`.  If they omit a column, each row with an edit of its
 * property keeps the old choices, because the next run may lack that row.  Also returns -ENOSPC. */
[[nodiscard]] int node_gate_record_mark_edits(struct node_source *source, struct catalog_txn *txn,
					      const struct catalog_value *old);

/* Accept or refuse changes for the next run of the source.  An acceptance covers only the record
 * that waits; a refusal covers any. */
[[nodiscard]] int node_gate_record_answer(struct node_source_step *step,
					  const struct catalog_value *paths, bool is_refusal);

#endif
