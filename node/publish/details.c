/* node/publish/details.c - the parts of an outcome that a review shows, and that a run does not
 * need. */
#include "node/publish/evaluate.h"

#include <errno.h>

#include "catalog/base/value_get.h"
#include "catalog/model/stored.h"

/* Name the source that has the id, and the hold that is stored. */
static int add_source(struct node_source_step *step, struct node_outcome *outcome)
{
	const struct node_source_state *state = &step->state;
	const struct catalog_value *owner = catalog_value_get(step->source->all, state->row.source);
	struct node_source_waiting waiting;
	int r;

	outcome->had_source = catalog_value_get_bool(owner, "removed");
	if (!node_source_is_named(owner))
		return 0;
	outcome->source = state->row.source;
	if (state->hold == NODE_REASON_NONE)
		return 0;
	if (step->hold == NULL &&
	    (outcome->hold = step->hold = node_source_row_hold(state)) == NULL)
		return -ENOMEM;
	r = node_source_row_waiting(step->txn, step->source->log, NODE_SOURCE_WAITING, step->id,
				    &waiting);
	outcome->waited = waiting.reason;
	return r;
}

int node_details_add(struct node_evaluation *evaluation, bool wants_old,
		     struct node_outcome *outcome)
{
	struct node_source_step *step = &evaluation->step;
	bool has_base = step->item->operation == NODE_OP_RECORD &&
			!node_item_is_approved(step->item) && outcome->row.len > 0;
	int r = add_source(step, outcome);

	if (r == 0)
		r = node_source_step_older(step, outcome);
	if (r == 0 && has_base) {
		evaluation->base = node_base_to_value(catalog_buffer_span(&step->merged.base));
		outcome->base = catalog_value_text(evaluation->base);
		r = evaluation->base != NULL ? 0 : -ENOMEM;
	}
	if (r == 0 && wants_old && outcome->current.len > 0 &&
	    step->equivalence == CATALOG_EQUIVALENT_NOT)
		r = catalog_stored_decode(outcome->current, CATALOG_LISTING_KNOWN_KEYS,
					  &evaluation->old);
	outcome->old = evaluation->old;
	return r == -EBADMSG ? 0 : r; /* an invalid version is not shown */
}
