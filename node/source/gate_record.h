/* node/source/gate_record.h - passes a record through the gate, with or without a source: applies
 * the rules of node/source/gate.h, holds a record that matches a withheld one, and remembers which
 * record waits for confirmation.  Functions return 0, -ENOMEM, -EIO.
 */
#ifndef NODE_SOURCE_GATE_RECORD_H
#define NODE_SOURCE_GATE_RECORD_H

#include "node/source/source.h"

/* One item on its way to a decision. */
struct node_source_step {
	struct node_source *source;
	struct catalog_txn *txn;
	const char *id;
	const struct catalog_value *item;
	struct node_source_state state;
	struct node_source_row row;               /* to be stored */
	struct catalog_span base;                 /* the stored one */
	struct node_source_waiting waited, waits; /* stored, and to be stored */
	struct node_source_decision *decision;
	bool is_held;         /* as in node/source/merge.h */
	bool has_phrase;      /* a new listing would have a text of node/source/phrase.h */
	bool has_old_wording; /* or unconfirmed wording (node/source/wording.h) */
};

/* The record that the item gives. */
const struct catalog_value *node_gate_record_of(const struct node_source_step *step);

/* Read the gate's options from publish-begin or compare. */
void node_gate_record_configure(struct node_source *source, const struct catalog_value *request);

/* Load what all records of a request share, unless that was done. */
[[nodiscard]] int node_gate_record_prepare(struct node_source *source, struct catalog_txn *txn);

/* Merge the item's record into listing, the id's last version or NULL, and set the decision and
 * `waits`.  Without a source, there is a merged listing only if the gate has kept a value. */
[[nodiscard]] int node_gate_record(struct node_source_step *step,
				   const struct catalog_value *listing);

/* Apply the stricter terms and the omitted columns of a held or left-out record to the
 * listing of its row.  *ret_listing is NULL if that changes nothing; the caller owns it. */
[[nodiscard]] int node_gate_record_restrict(struct node_source *source, struct catalog_txn *txn,
					    const char *id, const struct catalog_value *item,
					    struct catalog_value **ret_listing);

/* Call this when the settings replace `old`.  If they omit a column, each row with an edit of its
 * property keeps the old choices, because the next run may lack that row.  Also returns -ENOSPC. */
[[nodiscard]] int node_gate_record_mark_edits(struct node_source *source, struct catalog_txn *txn,
					      const struct catalog_value *old);

/* Accept or refuse changes for the next run of the source.  An acceptance covers only the record
 * that waits; a refusal covers any. */
[[nodiscard]] int node_gate_record_answer(struct node_source_step *step,
					  const struct catalog_value *paths, bool is_refusal);

/* For a review of a record that needs no merging: list the values that edits of its listing
 * replace, in step->decision->merged.differences.  Nothing else is decided. */
[[nodiscard]] int node_gate_record_find_differences(const struct node_source_step *step,
						    const struct catalog_value *listing);

#endif
