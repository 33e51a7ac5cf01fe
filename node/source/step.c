#include "node/source/step.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "catalog/ledger/publish/newest.h"
#include "node/source/gate_record.h"

static int64_t entry_of(uint64_t index)
{
	return index != CATALOG_ENTRY_PREV_NONE ? (int64_t)index : NODE_ENTRY_NONE;
}

static enum node_state summarise(const struct node_source_state *state)
{
	if (state->index == CATALOG_ENTRY_PREV_NONE)
		return NODE_STATE_ABSENT;
	if (state->is_put)
		return NODE_STATE_LISTED;
	return state->is_erased ? NODE_STATE_ERASED : NODE_STATE_WITHDRAWN;
}

/* Set the fields that follow from the item and the stored state. */
static void start(struct node_source_step *step)
{
	const struct node_source_state *state = &step->state;
	const struct node_item *item = step->item;

	step->outcome = (struct node_outcome){.id = step->id,
					      .state = summarise(state),
					      .entry = entry_of(state->index),
					      .prev = entry_of(state->prev),
					      .is_lost = state->is_put && !state->is_listed,
					      .source = "",
					      .before_erasure = NODE_ENTRY_NONE};
	if (state->is_listed)
		step->outcome.current = state->body;
	step->record = step->offered =
		item->listing != NULL ? item->listing : item->approval.listing;
	step->waits.like = "";
	step->row = state->row;
	step->base = state->valid.base;
	if (step->source->settings != NULL) {
		step->row.source = step->source->name;
		step->base = node_source_base(step->source, state);
	}
}

int node_source_step_open(struct node_source *source, struct catalog_txn *txn,
			  const struct node_item *item, const char *id,
			  struct node_source_step *ret_step)
{
	int r;

	*ret_step = (struct node_source_step){.source = source, .txn = txn, .item = item, .id = id};
	r = node_source_row_state(txn, source->log, id, &source->entry, &ret_step->state);
	if (r == 0)
		r = node_source_row_waiting(txn, source->log, node_source_waiting_part(source), id,
					    &ret_step->waited);
	if (r == 0)
		start(ret_step);
	return r;
}

struct node_source_step node_source_step_fork(const struct node_source_step *step,
					      const struct node_item *item)
{
	struct node_source_step fork = {.source = step->source,
					.limits = step->limits,
					.txn = step->txn,
					.item = item,
					.id = step->id,
					.state = step->state,
					.waited = step->waited};

	start(&fork);
	return fork;
}

void node_source_step_close(struct node_source_step *step)
{
	catalog_value_free(step->last);
	catalog_value_free(step->allowed);
	catalog_value_free(step->withheld);
	catalog_value_free(step->kept);
	catalog_value_free(step->unlinked);
	catalog_value_free(step->hold);
	catalog_buffer_close(&step->erased.hashes);
	node_merge_close(&step->merged);
	catalog_buffer_close(&step->queue);
}

/* Forget the version that Undo has withdrawn, so that the record is new again.  If a person had
 * edited it, or had erased a text from it, the record is merged with it, and these decisions stay.
 */
static int forget_undone(struct node_source_step *step)
{
	struct node_source *source = step->source;
	struct catalog_value *edits = NULL;
	struct node_erased erased = {.hashings = catalog_buffer_span(&source->hashings)};
	int r;

	if (step->last == NULL || step->base.len == 0 ||
	    catalog_listing_check(step->last, NULL) != 0)
		return 0;
	r = node_erased_load(step->txn, source->log, step->id, step->last, &erased);
	if (r == 0)
		r = node_merge_edits_find(&source->hashing, step->base, step->last, &edits);
	if (r == 0 && erased.hashes.len == 0 && catalog_value_count(edits) == 0) {
		catalog_map_drop(&step->last);
		step->base.len = 0;
	}
	catalog_buffer_close(&erased.hashes);
	catalog_value_free(edits);
	return r == -EBADMSG ? 0 : r;
}

int node_source_step_load(struct node_source_step *step)
{
	struct node_source *source = step->source;
	int r;

	if (step->is_loaded)
		return 0;
	step->is_loaded = true;
	r = node_gate_record_prepare(source, step->txn);
	if (r == 0)
		r = node_source_row_listing(step->txn, source->log, &step->state, &step->last);
	return r == 0 && step->state.is_undone && source->settings != NULL ? forget_undone(step)
									   : r;
}

void node_source_step_reject(struct node_source_step *step, struct catalog_problem problem)
{
	step->outcome.verdict = NODE_VERDICT_REJECTED;
	step->outcome.problem = problem;
}

int node_source_step_older(const struct node_source_step *step, struct node_outcome *outcome)
{
	bool stays = step->record != NULL ? step->equivalence == CATALOG_EQUIVALENT_FULLY
					  : outcome->state == NODE_STATE_LISTED;
	uint64_t index;
	int r = step->state.is_listed ? catalog_newest_before_erasure(step->txn, step->source->log,
								      step->state.prev, &index)
				      : -ENOENT;

	if (r == 0)
		outcome->before_erasure = (int64_t)index;
	outcome->has_older = stays ? outcome->prev != NODE_ENTRY_NONE && r != 0
				   : outcome->state == NODE_STATE_LISTED ||
					     outcome->state == NODE_STATE_WITHDRAWN;
	return r == -ENOENT ? 0 : r;
}
