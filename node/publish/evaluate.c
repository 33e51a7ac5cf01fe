/* node/publish/evaluate.c - the one evaluation that stands between any input and a signature.
 *
 * THE PROBLEM
 *
 * A listing can come from a file, a portal, a form, a workbook, `PUT`, a scan, Undo, or the entries
 * that a cut-off has revoked.  A signature cannot be recalled, so each of these must meet the same
 * guards, and a preview must say what the real run does.  If each had its own checks, they would
 * differ sooner or later.  So each only makes items (node/item/item.h), and this file decides.
 *
 * AN EXAMPLE
 *
 * Listing 7 is "Wells", for non-commercial use only.  The next file calls it "Village wells", and
 * its cell of rights is empty.  The item is {RECORD, "7", that record}.
 *
 *   1. The id.       The dataset is listed under no other id, so it keeps "7" (alias.c).
 *   2. The guards.   The id is the source's own and is not held.  The guard for terms merges the
 * new title, but keeps the rights, because absence is no statement (guards.c).
 *   3. The row.      It gets the record's hashes, and the note that a value waits as "absent".
 *   4. The verdict.  The charter accepts the merged listing, and it differs: CHANGED.
 *
 * A run passes this outcome to sign.c, and a dry run only counts it.  The editor stores it in a
 * plan.  After the approval, it sends the item again with that listing, and expects the entry that
 * the approver saw.  Step 2 then runs on a copy, and can only make the item stale.
 *
 * If the row had been held, step 2 would have ended with HELD.  Its record would then be merged on
 * trial, taking only stricter terms, and the outcome would have that listing as `restricted`.  The
 * policy only_restricts treats every changed record like that.
 *
 * INVARIANTS
 *
 * 1. Evaluation writes nothing, and does not know whether its caller signs.
 * 2. Every listing in an outcome that may be signed has passed the charter.
 * 3. An operation changes only what it names.  A scan that also sends another title keeps the
 *    published one, and a revoked version returns as it was or not at all.
 * 4. Guards can refuse an approved item, but never alter it.  It is not merged again, so a plan of
 *    an earlier release, or one that is partly signed, still finishes.
 * 5. An approver may leave out one of two similar rows.  Once that is stored, the other would wait
 * as its copy.  So a whole plan is verified before its rows are stored, and later evaluations of it
 *    have the policy is_verified.
 * 6. A listing and its row come in one outcome, and sign.c stores them in one transaction.
 */
#include "node/publish/evaluate.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/council/revoked.h"
#include "catalog/ledger/publish/newest.h"
#include "catalog/model/stored.h"
#include "node/publish/alias.h"
#include "node/publish/guards.h"
#include "node/source/decide.h"
#include "node/source/derived.h"
#include "node/source/restore.h"

/* --- 1. the id -------------------------------------------------------------------------------- */

static bool uses_aliases(const struct node_evaluation *evaluation, const struct node_item *item)
{
	bool names_its_id =
		item->keeps_id || item->expects != NODE_EXPECTS_ANY || node_item_is_approved(item);
	bool is_offered = node_item_offers_listing(item) || evaluation->source->policy.is_review;

	if (names_its_id || !is_offered || evaluation->limits.live == 0)
		return false;
	/* A source's records without an identifier have been matched where the file was read. */
	return item->operation == NODE_OP_EDIT ||
	       (item->operation == NODE_OP_RECORD &&
		catalog_value_get(item->listing, "identifier") != NULL);
}

static int open_step(struct node_evaluation *evaluation, struct catalog_txn *txn,
		     const struct node_item *item)
{
	const struct node_alias_search search = {txn, evaluation->source->log,
						 evaluation->source->prefix, &evaluation->items};
	int r = uses_aliases(evaluation, item)
			? node_alias_find(&search, item->id, item->listing, &evaluation->known_as,
					  evaluation->alias)
			: -ENOENT;

	if (r != 0 && r != -ENOENT)
		return r;
	r = node_source_step_open(evaluation->source, txn, item,
				  r == 0 ? evaluation->alias : item->id, &evaluation->step);
	evaluation->step.limits = &evaluation->limits;
	return r;
}

/* --- 2. the guards ---------------------------------------------------------------------------- */

static int apply_guards(struct node_source_step *step)
{
	int r = node_guards_apply(step, NODE_GUARD_EXPECTED, NODE_GUARD_COPIES);

	return r == 0 && step->withheld != NULL ? node_restore_finish(step) : r;
}

/* An approved item is stale if a guard would stop it now, or withhold a restored value. */
static int verify(struct node_source_step *step)
{
	struct node_source_step trial = node_source_step_fork(step, step->item);
	int r = apply_guards(&trial);
	bool restores_less = step->item->operation == NODE_OP_RESTORE && trial.merged.reset != NULL;

	step->outcome.is_stale = trial.outcome.is_stale ||
				 trial.outcome.verdict != NODE_VERDICT_OPEN || restores_less;
	if (trial.outcome.verdict == NODE_VERDICT_TAKEN && step->item->approval.listing == NULL)
		step->outcome.verdict = NODE_VERDICT_TAKEN;
	node_source_step_close(&trial);
	return r;
}

/* Merge the item's record into its listing without any answers.  The caller closes *ret_trial. */
static int merge_on_trial(const struct node_source_step *step, bool is_held, struct node_item *room,
			  struct node_source_step *ret_trial)
{
	int r;

	*room = *step->item;
	room->choices.take = room->choices.keep = NULL;
	*ret_trial = node_source_step_fork(step, room);
	ret_trial->is_held = is_held;
	ret_trial->waited = ret_trial->waits;
	r = node_source_step_load(ret_trial);
	return r != 0 || ret_trial->last == NULL
		       ? r
		       : node_guards_apply(ret_trial, NODE_GUARD_LINKS, NODE_GUARD_TERMS);
}

/* A review also lists the values of an unchanged record that edits of its listing replace. */
static int find_differences(struct node_source_step *step)
{
	struct catalog_value *edits = NULL;
	struct node_source_step trial;
	struct node_item item;
	int r = catalog_values_match(step->merged.listing, step->record)
			? 0
			: node_merge_edits_find(&step->source->hashing, step->base,
						step->merged.listing, &edits);

	if (catalog_value_count(edits) > 0) {
		r = merge_on_trial(step, false, &item, &trial);
		step->merged.differences = trial.merged.differences;
		trial.merged.differences = NULL;
		node_source_step_close(&trial);
	}
	catalog_value_free(edits);
	return r;
}

static bool restricts(const struct node_source_step *step)
{
	const struct node_item *item = step->item;
	bool has_own_listing = step->source->settings != NULL && step->state.is_listed &&
			       strcmp(step->state.row.source, step->source->name) == 0;

	if (!has_own_listing || item->listing == NULL || node_item_is_approved(item))
		return false;
	if (item->choices.row == NODE_CHOICE_REFUSE)
		return true;
	if (item->operation == NODE_OP_DOUBTFUL) /* a copy's terms say nothing about the original */
		return item->hidden != CATALOG_READER_COPY;
	return item->operation == NODE_OP_RECORD && step->outcome.verdict == NODE_VERDICT_HELD;
}

/* Stricter terms and omitted columns reach a listing even if its record is not published.  If the
 * charter refuses the result, the hold stays, and the outcome has the problem. */
static int restrict_listing(struct node_evaluation *evaluation)
{
	struct node_source_step *step = &evaluation->step, trial;
	struct node_item item;
	int r = merge_on_trial(step, true, &item, &trial);

	trial.outcome.listing = trial.merged.listing;
	if (r == 0 && trial.outcome.verdict == NODE_VERDICT_OPEN && trial.last != NULL &&
	    !catalog_value_equal(trial.merged.listing, trial.last)) {
		r = node_guards_apply(&trial, NODE_GUARD_CHARTER, NODE_GUARD_CHARTER);
		step->outcome.problem = trial.outcome.problem;
		if (trial.outcome.verdict == NODE_VERDICT_OPEN) {
			step->outcome.restricted = evaluation->restricted = trial.merged.listing;
			trial.merged.listing = NULL;
		}
	}
	node_source_step_close(&trial);
	return r;
}

/* Leave out a record that would be published.  Its row is not stored, so that the next run finds
 * the same changes again. */
static int postpone(struct node_evaluation *evaluation)
{
	struct node_source_step *step = &evaluation->step;
	bool is_listed = step->outcome.verdict == NODE_VERDICT_CHANGED;

	if (!is_listed && step->outcome.verdict != NODE_VERDICT_NEW)
		return 0;
	step->outcome.verdict = NODE_VERDICT_LEFT_OUT;
	step->outcome.listing = NULL;
	step->queue.len = 0;
	catalog_map_drop(&step->merged.loosened);
	return is_listed && !node_item_is_approved(step->item) ? restrict_listing(evaluation) : 0;
}

/* --- 4. the verdict --------------------------------------------------------------------------- */

/* Set the listing that would be signed.  One that was not merged still needs its scan results and
 * translations. */
static int choose_listing(struct node_evaluation *evaluation)
{
	struct node_source_step *step = &evaluation->step;
	const struct node_item *item = step->item;
	const struct catalog_value *listing = step->offered;
	int r = 0;

	if (node_item_is_approved(item) || step->merged.listing != NULL) {
		step->outcome.listing =
			node_item_is_approved(item) ? item->approval.listing : step->merged.listing;
		return 0;
	}
	if (item->operation == NODE_OP_DERIVE) {
		r = step->state.is_listed ? node_source_step_load(step) : 0;
		listing = step->last;
	}
	if (r == 0 && listing != NULL)
		r = item->has_derived || item->operation == NODE_OP_DERIVE
			    ? node_derived_replace(listing, step->offered, step->source->bytes_max,
						   &evaluation->made)
			    : node_derived_keep(listing, step->outcome.current,
						step->source->bytes_max, &evaluation->made);
	step->outcome.listing = evaluation->made != NULL ? evaluation->made : listing;
	step->is_current &= evaluation->made == NULL;
	return r;
}

/* Find out whether the log has the listing already, and may keep that entry. */
static int compare_with_current(struct node_source_step *step)
{
	struct catalog_buffer *bytes = &step->source->bytes;
	int r = step->state.is_listed
			? catalog_newest_may_stay(step->txn, step->source->log, step->state.index)
			: 0;

	if (r <= 0)
		return r;
	if (step->is_current) {
		step->equivalence = CATALOG_EQUIVALENT_FULLY;
		return 0;
	}
	bytes->len = 0;
	r = catalog_value_encode(step->outcome.listing, bytes);
	return r != 0 ? r
		      : catalog_equivalent_compare(step->outcome.current,
						   catalog_buffer_span(bytes), &step->equivalence);
}

static int decide_put(struct node_evaluation *evaluation)
{
	struct node_source_step *step = &evaluation->step;
	struct node_outcome *outcome = &step->outcome;
	/* Another notation is a change if the old one is to be erased. */
	enum catalog_equivalence enough = step->source->policy.erases_older
						  ? CATALOG_EQUIVALENT_FULLY
						  : CATALOG_EQUIVALENT_RENOTATED;
	int r = choose_listing(evaluation);

	if (r == 0 && outcome->listing == NULL)
		node_source_step_reject(
			step, (struct catalog_problem){.path = "id",
						       .found = "no listing",
						       .expected = "the id of a valid listing"});
	if (r == 0)
		r = node_guards_apply(step, NODE_GUARD_CHARTER, NODE_GUARD_CHARTER);
	if (r != 0 || outcome->verdict != NODE_VERDICT_OPEN)
		return r;
	r = compare_with_current(step);
	outcome->verdict = outcome->state != NODE_STATE_LISTED ? NODE_VERDICT_NEW
			   : step->equivalence >= enough       ? NODE_VERDICT_UNCHANGED
							       : NODE_VERDICT_CHANGED;
	return r;
}

/* Whether erasing an erased id again changes anything.  It may replace the reason, cancel the
 * release of a source's row, or remove revoked entries.  In any case of doubt, it does. */
static bool must_erase_again(const struct node_source_step *step)
{
	struct catalog_revoked revoked = {0};
	struct catalog_value *body = NULL;
	bool is_done = step->state.hold == NODE_REASON_ERASED &&
		       catalog_stored_withdrawal(step->state.body, &body) == 0 && body != NULL &&
		       catalog_value_has(body, "reason", step->item->reason) &&
		       catalog_revoked_find(step->txn, step->source->charter, step->source->log,
					    true, &revoked) == 0 &&
		       revoked.count == 0;

	free(revoked.changes);
	catalog_value_free(body);
	return !is_done;
}

static bool erases(const struct node_source_step *step)
{
	bool is_own_erasure =
		step->item->expects == NODE_EXPECTS_ENTRY && step->item->entry != step->state.index;

	if (step->outcome.state != NODE_STATE_ERASED)
		return step->outcome.state != NODE_STATE_ABSENT;
	return !step->source->policy.is_review && !is_own_erasure && must_erase_again(step);
}

/* The verdict of an item that no guard has stopped, and that puts no listing. */
static enum node_verdict decide_other(const struct node_source_step *step)
{
	bool is_listed = step->outcome.state == NODE_STATE_LISTED;

	switch (step->item->operation) {
	case NODE_OP_ERASE: return erases(step) ? NODE_VERDICT_ERASES : NODE_VERDICT_UNCHANGED;
	case NODE_OP_MISSING:
	case NODE_OP_WITHDRAW: return is_listed ? NODE_VERDICT_WITHDRAWS : NODE_VERDICT_UNCHANGED;
	case NODE_OP_PRIVATE: return is_listed ? NODE_VERDICT_WITHDRAWS : NODE_VERDICT_LEFT_OUT;
	case NODE_OP_DOUBTFUL: return NODE_VERDICT_LEFT_OUT;
	default: return NODE_VERDICT_UNCHANGED;
	}
}

static int give_verdict(struct node_evaluation *evaluation)
{
	struct node_source_step *step = &evaluation->step;
	struct node_outcome *outcome = &step->outcome;
	const struct node_item *item = step->item;
	bool is_open = outcome->verdict == NODE_VERDICT_OPEN;
	bool puts = node_item_is_approved(item) ? item->approval.listing != NULL
						: item->listing != NULL;
	int r = 0;

	if (is_open && puts)
		r = decide_put(evaluation);
	else if (is_open ||
		 (item->operation == NODE_OP_PRIVATE && outcome->verdict == NODE_VERDICT_LEFT_OUT))
		outcome->verdict = decide_other(step);
	else if (outcome->verdict == NODE_VERDICT_HELD && outcome->is_unlinked)
		outcome->listing = step->offered;
	if (outcome->verdict == NODE_VERDICT_REJECTED) {
		outcome->listing = NULL;
		outcome->is_stale |= node_item_is_approved(item);
	}
	/* A review has shown what the item would do, but a person has left it out. */
	if (item->choices.row == NODE_CHOICE_REFUSE && item->operation != NODE_OP_PRIVATE &&
	    !node_item_is_approved(item) && outcome->verdict != NODE_VERDICT_TAKEN) {
		if (outcome->verdict != NODE_VERDICT_HELD)
			outcome->verdict = NODE_VERDICT_LEFT_OUT;
		outcome->problem = (struct catalog_problem){0};
	}
	return r;
}

/* --- the evaluation --------------------------------------------------------------------------- */

static void release_outcome(struct node_evaluation *evaluation)
{
	node_source_step_close(&evaluation->step);
	evaluation->step = (struct node_source_step){0};
	catalog_map_drop(&evaluation->made);
	catalog_map_drop(&evaluation->restricted);
	catalog_map_drop(&evaluation->base);
	catalog_map_drop(&evaluation->old);
}

static void assert_invariants(const struct node_item *item, const struct node_outcome *outcome)
{
	bool puts =
		outcome->verdict == NODE_VERDICT_NEW || outcome->verdict == NODE_VERDICT_CHANGED;

	assert(outcome->verdict != NODE_VERDICT_OPEN);
	assert(!puts || (outcome->listing != NULL && !node_outcome_has_problem(outcome)));
	assert(outcome->restricted == NULL || outcome->state == NODE_STATE_LISTED);
	assert(item->operation != NODE_OP_DERIVE || outcome->verdict != NODE_VERDICT_NEW);
	if (node_item_is_approved(item)) {
		assert(outcome->listing == NULL || outcome->listing == item->approval.listing);
		assert(outcome->restricted == NULL && strcmp(outcome->id, item->id) == 0);
	}
}

int node_evaluate(struct node_evaluation *evaluation, struct catalog_txn *txn,
		  const struct node_item *item, struct node_outcome *ret_outcome)
{
	struct node_source_step *step = &evaluation->step;
	/* Another program may have signed an id that nobody can type.  It can still go missing. */
	bool may_be_any_id = item->operation == NODE_OP_MISSING && item->id[0] != '\0' &&
			     strlen(item->id) <= CATALOG_ID_BYTES_MAX;
	int r;

	release_outcome(evaluation);
	*ret_outcome = (struct node_outcome){
		.verdict = NODE_VERDICT_REJECTED, .id = item->id, .entry = NODE_ENTRY_NONE};
	if (!may_be_any_id && node_item_refuses_id(item->id, &ret_outcome->problem))
		return 0;
	r = open_step(evaluation, txn, item);
	if (r == 0)
		r = node_item_is_approved(item) ? verify(step) : apply_guards(step);
	if (r == 0 && step->is_current && step->merged.listing != NULL &&
	    step->source->policy.is_review)
		r = find_differences(step);
	if (r == 0)
		r = node_source_decide_row(step);
	if (r == 0)
		r = give_verdict(evaluation);
	if (r == 0 && restricts(step))
		r = restrict_listing(evaluation);
	if (r == 0 && step->source->policy.only_restricts)
		r = postpone(evaluation);
	if (r == 0 && step->source->policy.erases_older)
		r = node_source_step_older(step, &step->outcome);
	if (r != 0)
		return r;
	*ret_outcome = step->outcome;
	ret_outcome->row = catalog_buffer_span(&step->queue);
	ret_outcome->hold = step->hold;
	ret_outcome->conflict = step->merged.reason;
	ret_outcome->conflicts = step->merged.conflicts;
	ret_outcome->differences = step->merged.differences;
	ret_outcome->loosened = step->merged.loosened;
	ret_outcome->reset = step->merged.reset;
	evaluation->limits.created += ret_outcome->verdict == NODE_VERDICT_NEW;
	assert_invariants(item, ret_outcome);
	return 0;
}

int node_evaluate_in(struct node_evaluation *evaluation, struct catalog_store *store,
		     const struct node_item *item, struct node_outcome *ret_outcome)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = node_evaluate(evaluation, txn, item, ret_outcome);
	catalog_store_end(txn);
	return r;
}

void node_evaluate_close(struct node_evaluation *evaluation)
{
	release_outcome(evaluation);
	catalog_value_free(evaluation->known_as);
}
