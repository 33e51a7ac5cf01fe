/* node/source/decide_row.c - the row and the waiting record that an item leaves behind.
 *
 * For example, a steward edits the title of listing 7.  An edit leaves the base alone, which is why
 * the title counts as an edit when the source next brings its record.  That record is merged, and
 * its hashes become the new base.  If the record comes from a reviewed plan, the approval has that
 * base, and says what still waits.  An answer changes only what the next run will find.
 *
 * Invariants
 * - A held record never replaces the base of a listing, so edits are still known after a release.
 * - A held row keeps the hashes of its title, link and description, and of its earlier wordings, so
 *   that it is recognised under another id.
 * - A row is queued only if it changes, so an unchanged input costs no write per record.
 */
#include "node/source/decide.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/source/gate_holds.h"
#include "node/source/gate_record.h"

#define NONE CATALOG_ENTRY_PREV_NONE

/* --- records ---------------------------------------------------------------------------------- */

/* Copy the stored base if a held record has a new identifier, which must still match later. */
static int renumber(struct node_source_step *step, uint64_t identifier)
{
	struct catalog_buffer *out = &step->merged.base;
	struct node_base base;
	int r;

	if (node_base_decode(step->base, &base) != 0 || identifier == 0 ||
	    identifier == base.keys.exact[NODE_BASE_IDENTIFIER])
		return 0;
	base.keys.exact[NODE_BASE_IDENTIFIER] = identifier;
	r = node_base_begin(base.rules, 0, &base.keys, out);
	for (size_t i = 0; r == 0 && i < base.count; i++)
		r = node_base_add(node_base_at(&base, i), out);
	return r;
}

/* Keep the identity of a held record, but not in place of a base that a later merge will need. */
static int identify(struct node_source_step *step)
{
	struct catalog_buffer *base = &step->merged.base;
	struct node_base old = {0}, now;
	int r;

	if (step->item->listing == NULL && base->len == 0)
		return 0;
	r = base->len > 0
		    ? node_base_decode(catalog_buffer_span(base), &now)
		    : node_base_keys_of(&step->source->hashing, step->item->listing, &now.keys);
	base->len = 0;
	if (r == 0 && step->state.index != NONE && !step->state.is_erased)
		return renumber(step, now.keys.exact[NODE_BASE_IDENTIFIER]);
	/* Empty keys stand for an erased listing of which only the id is known. */
	if (r == 0 && step->state.hold != NODE_REASON_NONE &&
	    step->state.hold != NODE_REASON_VISIBILITY &&
	    (node_base_decode(step->base, &old) == 0 || step->state.is_erased))
		r = node_base_remember(&old, &now.keys, base);
	if (r == 0)
		r = node_base_begin(NODE_BASE_CURRENT_RULES, 0, &now.keys, base);
	return r == -E2BIG ? 0 : r;
}

/* The row waits until a person has answered the question about one of its cells. */
static int wait_for_cell(struct node_source_step *step, enum node_reason reason)
{
	static const char refusal[] = {NODE_SOURCE_REFUSED, '\n', '\0'};
	bool refuses = catalog_values_contain_text(step->item->choices.keep, "");
	int r = 0;

	if (strchr(step->waited.like, '\n') != NULL) /* answers for the next merge */
		step->waits = step->waited;
	if (refuses)
		step->waits.like = refusal;
	step->waits.reason = reason;
	step->outcome.waits = true;
	step->outcome.is_news = step->waited.reason != reason;
	/* Ask about its links now, so that one further run can answer everything. */
	if (step->record != NULL && !refuses && reason == NODE_REASON_UNDECIDED)
		r = node_source_decide_links(step);
	return r < 0 ? r : 0;
}

/* Whether the row was withdrawn as private for another cause than this undecided cell.  An answer
 * about the cell must not publish it again. */
static bool was_private_before(const struct node_source_step *step, const struct node_hold *hold)
{
	return step->state.was_private &&
	       (step->waited.reason == NODE_REASON_WAS_PRIVATE ||
		(step->state.hold == NODE_REASON_VISIBILITY && step->row.column[0] != '\0' &&
		 strcmp(step->row.column, hold->column) != 0));
}

/* Store the hold of a record that is not public or is left out. */
static int leave_out(struct node_source_step *step)
{
	struct node_hold hold = step->item->hold;
	bool follows_log =
		hold.reason == NODE_REASON_WITHDRAWN || hold.reason == NODE_REASON_ERASED;
	bool is_free =
		step->state.hold == NODE_REASON_NONE || step->state.hold == NODE_REASON_VISIBILITY;
	int r = 0;

	if (follows_log)
		return identify(step);
	if (step->item->choices.row == NODE_CHOICE_REFUSE) {
		node_source_row_set_hold(&step->row, NODE_REASON_UNTICKED, "", "");
		return identify(step);
	}
	if (hold.reason == NODE_REASON_UNDECIDED &&
	    (node_source_decide_was_marked_by(step, "missing") ||
	     was_private_before(step, &hold))) {
		step->waits = step->waited; /* an open question outlasts its column */
		return identify(step);
	}
	if (step->state.is_erased || (hold.column[0] == '\0' && hold.reason != NODE_REASON_REMARK))
		hold.column = hold.value = "";
	if (step->row.hold != NODE_REASON_UNTICKED)
		node_source_row_set_hold(&step->row, NODE_REASON_VISIBILITY, hold.column,
					 hold.value);
	if (node_reason_get(hold.reason)->waits_cell && is_free)
		r = wait_for_cell(step, hold.reason);
	return r != 0 ? r : identify(step);
}

/* Store the base of a reviewed record, and what still waits. */
static int take_approval(struct node_source_step *step)
{
	const struct node_approval *approval = &step->item->approval;
	const struct node_reason_facts *waits = node_reason_get(approval->waits);
	struct catalog_buffer *given = &step->merged.base;
	struct node_base base = {0};
	int r = approval->base[0] != '\0' ? node_base_from_text(approval->base, given) : 0;

	if (r != 0)
		return r == -EBADMSG ? -EINVAL : r;
	node_source_row_set_hold(&step->row, NODE_REASON_NONE, "", "");
	step->row.is_released |= step->item->choices.row == NODE_CHOICE_ACCEPT;
	if (approval->waits == NODE_REASON_NONE)
		return 0;
	if (!waits->waits_whole && !waits->waits_value)
		return -EINVAL;
	/* A held record does not replace the base of a listing, so its hash is not known here. */
	if (!waits->waits_whole || step->state.index == NONE)
		(void)node_base_decode(given->len > 0 ? catalog_buffer_span(given) : step->base,
				       &base);
	step->waits = (struct node_source_waiting){
		.reason = approval->waits,
		.hash = base.keys.exact[NODE_BASE_CONTENT],
		.like = catalog_id_check(approval->like) == 0 ? approval->like : ""};
	return 0;
}

static int decide_with_source(struct node_source_step *step)
{
	const struct node_item *item = step->item;

	if (item->operation == NODE_OP_MISSING) { /* it stays until the input has had it again */
		step->row.is_moved |= step->state.is_listed && step->row.hold == NODE_REASON_NONE;
		step->waits = step->waited;
		return 0;
	}
	if (node_source_decide_is_left_out(step))
		return leave_out(step);
	if (item->operation == NODE_OP_ANSWER) {
		if (item->choices.row != NODE_CHOICE_ACCEPT)
			return -EINVAL;
		node_source_row_set_hold(&step->row, NODE_REASON_NONE, "", "");
		step->row.is_released = true;
		step->waits = step->waited;
		return 0;
	}
	if (node_item_is_approved(item))
		return take_approval(step);
	return step->outcome.verdict == NODE_VERDICT_HELD ? identify(step) : 0;
}

/* --- edits and answers ------------------------------------------------------------------------ */

/* Put the source's values that a restored version replaces in conflict.  That version is in the
 * item, or is already the newest if a browser has signed it. */
static int reopen(struct node_source_step *step, struct catalog_buffer *base)
{
	const struct catalog_value *restored = step->item->approval.listing;
	struct catalog_value *newest = NULL, *previous = NULL;
	struct node_source_state before = step->state;
	struct node_base_source hashing;
	int r = node_source_hashing(catalog_value_get(step->source->all, step->row.source),
				    &hashing);

	if (r == 0)
		r = node_source_row_listing(step->txn, step->source->log, &step->state, &newest);
	before.is_listed = false;
	if (r == 0 && restored == NULL)
		r = node_source_row_listing(step->txn, step->source->log, &before, &previous);
	if (r == 0 && (restored != NULL ? newest : previous) != NULL &&
	    catalog_listing_check(restored != NULL ? newest : previous, NULL) == 0 &&
	    catalog_listing_check(restored != NULL ? restored : newest, NULL) == 0)
		r = node_merge_edits_reopen(&hashing, step->base,
					    restored != NULL ? newest : previous,
					    restored != NULL ? restored : newest, base);
	catalog_value_free(newest);
	catalog_value_free(previous);
	return r == -EBADMSG ? 0 : r;
}

/* Change the base for whichever source owns the id. */
static int reset(struct node_source_step *step, const struct catalog_value *paths)
{
	const struct catalog_value *listing = step->record;
	struct catalog_value *published = NULL;
	struct node_base_source hashing;
	int r = node_source_hashing(catalog_value_get(step->source->all, step->row.source),
				    &hashing);

	if (r == 0 && listing == NULL) {
		r = node_source_row_listing(step->txn, step->source->log, &step->state, &published);
		listing = published;
	}
	if (r == 0 && listing != NULL && step->base.len > 0 &&
	    catalog_listing_check(listing, NULL) == 0)
		r = node_merge_edits_reset(&hashing, step->base, listing, paths,
					   &step->merged.base);
	catalog_value_free(published);
	return r == 0 || r == -EBADMSG ? node_gate_record_answer(step, paths, false) : r;
}

static bool reopens(const struct node_source_step *step)
{
	return step->item->operation == NODE_OP_RESTORE && node_item_is_approved(step->item) &&
	       step->base.len > 0;
}

/* The item restores a version, resets edits, or both. */
static int rebase(struct node_source_step *step)
{
	const struct catalog_value *paths = step->item->choices.reset;
	const struct catalog_span stored = step->base;
	struct catalog_buffer reopened = {0};
	int r = reopens(step) ? reopen(step, &reopened) : 0;

	if (reopened.len > 0)
		step->base = catalog_buffer_span(&reopened);
	if (r == 0)
		r = paths != NULL ? reset(step, paths)
				  : catalog_buffer_append(&step->merged.base, reopened.bytes,
							  reopened.len);
	step->base = stored;
	catalog_buffer_close(&reopened);
	return r;
}

/* Store an answer for the next run.  If no run has reported a record, accepting is a reset. */
static int answer(struct node_source_step *step)
{
	const struct catalog_value *accepted = step->item->choices.take;
	struct node_source_waiting waiting;
	int r = node_source_row_waiting(step->txn, step->source->log, NODE_SOURCE_WAITING, step->id,
					&waiting);

	if (r != 0 || step->row.source[0] == '\0')
		return r;
	if (accepted == NULL)
		return node_gate_record_answer(step, step->item->choices.keep, true);
	return waiting.hash != 0 ? node_gate_record_answer(step, accepted, false)
				 : reset(step, accepted);
}

/* Give a listing to another source.  It keeps its base, and so its edits, and any hold. */
static int move(struct node_source_step *step, const char *name)
{
	const struct catalog_value *all = step->source->all, *target = catalog_value_get(all, name);

	if (!node_source_takes_moves(target) || !step->state.is_listed)
		return -EINVAL;
	if (strcmp(step->row.source, name) == 0)
		return 0;
	if (strcmp(catalog_value_get_text(catalog_value_get(all, step->row.source), "salt"),
		   catalog_value_get_text(target, "salt")) != 0)
		step->base.len = 0;
	step->row.source = name;
	step->row.is_moved = step->row.hold == NODE_REASON_NONE;
	return 0;
}

/* --- the queue -------------------------------------------------------------------------------- */

static int count_unpublished(void *arg, const char *id, const struct node_source_row *row)
{
	struct node_source *source = arg;

	(void)id;
	source->unpublished +=
		row->versions[0].index == NONE && strcmp(row->source, source->name) == 0;
	return 0;
}

/* Limit the rows of ids that are not in the log, because its quotas do not cover them.  A review
 * leaves this to the request that stores its rows. */
static int check_limit(const struct node_source_step *step)
{
	struct node_source *source = step->source;
	bool is_new_row = step->state.index == NONE && step->state.row.source[0] == '\0';
	bool is_put =
		step->outcome.verdict != NODE_VERDICT_HELD && node_item_offers_listing(step->item);
	int r = 0;

	if (!is_new_row || is_put || source->policy.is_review)
		return 0;
	if (source->unpublished == 0)
		r = node_source_row_each(step->txn, source->log, "", count_unpublished, source);
	return r == 0 && ++source->unpublished > NODE_SOURCE_HELD_MAX ? NODE_SOURCE_FULL : r;
}

static bool is_same_row(const struct node_source_row *a, const struct node_source_row *b)
{
	return a->hold == b->hold && a->is_moved == b->is_moved &&
	       a->is_released == b->is_released && strcmp(a->source, b->source) == 0 &&
	       strcmp(a->column, b->column) == 0 && strcmp(a->value, b->value) == 0;
}

/* Queue the row, unless it equals the stored one. */
static int queue_if_changed(struct node_source_step *step)
{
	const struct node_source_state *state = &step->state;
	struct catalog_span base = catalog_buffer_span(&step->merged.base);
	bool keeps_base = base.len == 0 || (base.len == step->base.len &&
					    memcmp(base.bytes, step->base.bytes, base.len) == 0);
	bool is_held = step->hold != NULL || state->hold != NODE_REASON_NONE;
	/* A listing that is about to be put needs a row that refers to its entry. */
	bool needs_entry = !state->is_listed && step->row.source[0] != '\0' && !is_held;

	if (keeps_base && !needs_entry && state->valid.index == state->row.versions[0].index &&
	    is_same_row(&step->row, &state->row))
		return 0;
	step->row.versions[0].base = keeps_base ? step->base : base;
	return node_source_row_queue(step->id, &step->row, &step->queue);
}

static int queue_waiting(struct node_source_step *step)
{
	const struct node_source_waiting *old = &step->waited, *now = &step->waits;
	bool is_same = old->reason == NODE_REASON_NONE || now->reason == NODE_REASON_NONE
			       ? old->reason == now->reason
			       : old->hash == now->hash && old->reason == now->reason &&
					 strcmp(old->like, now->like) == 0;

	return is_same ? 0
		       : node_source_row_queue_waiting(node_source_waiting_part(step->source),
						       step->id, &step->waits, &step->queue);
}

static int decide_without_source(struct node_source_step *step)
{
	const struct node_choices *choices = &step->item->choices;
	bool is_answer = step->item->operation == NODE_OP_ANSWER;
	int r = choices->reset == NULL ? queue_waiting(step) : 0;

	if (r != 0 || step->outcome.verdict == NODE_VERDICT_REJECTED)
		return r;
	if (choices->reset != NULL || reopens(step))
		r = rebase(step);
	else if (choices->move[0] != '\0' && step->record == NULL)
		r = move(step, choices->move);
	else if (is_answer)
		r = choices->take != NULL || choices->keep != NULL ? answer(step) : -EINVAL;
	else if (step->record != NULL)
		return 0;
	return r != 0 ? r : queue_if_changed(step);
}

/* Whether the operation can change a row at all. */
static bool has_row(const struct node_source_step *step)
{
	switch (step->item->operation) {
	case NODE_OP_RECORD:
	case NODE_OP_EDIT:
	case NODE_OP_RESTORE:
	case NODE_OP_ANSWER: return true;
	case NODE_OP_PRIVATE:
	case NODE_OP_DOUBTFUL: return step->source->settings != NULL;
	case NODE_OP_MISSING:
		return step->source->settings != NULL &&
		       step->item->choices.row == NODE_CHOICE_REFUSE;
	case NODE_OP_PRESENT:
	case NODE_OP_DERIVE:
	case NODE_OP_RETURN:
	case NODE_OP_WITHDRAW:
	case NODE_OP_ERASE:
	case NODE_OP_COUNT: break;
	}
	return false;
}

int node_source_decide_row(struct node_source_step *step)
{
	enum node_verdict verdict = step->outcome.verdict;
	int r;

	/* A rejected copy keeps its question, because a release covers only the reported listing.
	 */
	if (!has_row(step) || verdict == NODE_VERDICT_TAKEN ||
	    (verdict == NODE_VERDICT_REJECTED && step->hold == NULL))
		return 0;
	if (step->source->settings == NULL)
		return decide_without_source(step);
	if (strcmp(step->row.source, step->source->name) != 0) /* see node_gate_holds_check_id() */
		return 0;
	r = decide_with_source(step);
	node_gate_holds_keep_question(step);
	if (r == 0)
		r = check_limit(step);
	if (r == 0)
		r = queue_waiting(step);
	return r != 0 ? r : queue_if_changed(step);
}
