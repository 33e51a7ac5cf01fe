/* node/publish/evaluate.h - gives an item its outcome, for every way of publishing.  evaluate.c
 * explains how.
 *
 * Threads  any, each with its own evaluation.
 */
#ifndef NODE_PUBLISH_EVALUATE_H
#define NODE_PUBLISH_EVALUATE_H

#include "node/source/step.h"

/* What the items of one run or comparison share.  The caller sets the first three fields, and may
 * replace the items between two requests. */
struct node_evaluation {
	struct node_source *source; /* with the charter and the policy; borrowed */
	struct node_source_limits limits;
	struct node_items items;        /* of the request, whose ids no alias may take; borrowed */
	struct catalog_value *known_as; /* NULL, or the aliases so far, as in alias.h */

	/* The last outcome borrows these. */
	struct node_source_step step;
	struct catalog_value *made, *restricted, *base, *old;
	char alias[CATALOG_ID_BYTES_MAX + 1];
};

/* The outcome lasts until the next call, also if the transaction ends; the item must last as long.
 * Returns 0, -EINVAL for an invalid approval or answer, NODE_SOURCE_FULL, -ENOMEM, -EIO. */
[[nodiscard]] int node_evaluate(struct node_evaluation *evaluation, struct catalog_txn *txn,
				const struct node_item *item, struct node_outcome *ret_outcome);

/* The same in a transaction of its own. */
[[nodiscard]] int node_evaluate_in(struct node_evaluation *evaluation, struct catalog_store *store,
				   const struct node_item *item, struct node_outcome *ret_outcome);

/* Complete the last outcome for a person who reviews it, in the same transaction.  It then borrows
 * from that too.  Returns 0, -ENOMEM, -EIO. */
[[nodiscard]] int node_details_add(struct node_evaluation *evaluation, bool wants_old,
				   struct node_outcome *outcome);

void node_evaluate_close(struct node_evaluation *evaluation);

#endif
