#include "tools/editor/draft/plan_item.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/source/row.h"

static bool has(const struct editor_item *item, unsigned flags)
{
	return (item->flags & flags) != 0;
}

void editor_plan_item_make(const struct node_item *record, struct editor_item *item)
{
	if (record->operation == NODE_OP_RECORD) {
		item->action = EDITOR_ACTION_RECORD;
		item->outcome = EDITOR_OUTCOME_UNCHANGED;
		item->listing = record->encoded;
		item->flags = record->statement == NODE_STATES_ALL    ? EDITOR_ITEM_STATED
			      : record->statement == NODE_STATES_OPEN ? EDITOR_ITEM_OPEN
								      : 0;
		return;
	}
	item->action =
		record->operation == NODE_OP_DOUBTFUL ? EDITOR_ACTION_STAY : EDITOR_ACTION_HIDE;
	item->outcome = EDITOR_OUTCOME_LEFT_OUT;
	item->hidden = record->hidden;
	item->kind = catalog_reader_hidden_name(record->hidden);
	item->reason = node_source_row_reason(record->hidden);
	item->path = record->hold.column;
	item->found = record->hold.value;
	item->flags =
		(node_reason_get(record->hold.reason)->waits_cell ? EDITOR_ITEM_UNDECIDED : 0U) |
		(record->hold.reason == NODE_REASON_REMARK ? EDITOR_ITEM_RESTORES_OR_REMARK : 0U);
	if (record->encoded.len <= CATALOG_ENTRY_BYTES_MAX)
		item->record = record->encoded;
}

/* --- asking ----------------------------------------------------------------------------------- */

static enum node_operation operation_of(const struct editor_item *item, enum editor_purpose purpose)
{
	static const enum node_operation operations[EDITOR_ACTION_COUNT] = {
		[EDITOR_ACTION_PUT] = NODE_OP_EDIT,
		[EDITOR_ACTION_RECORD] = NODE_OP_RECORD,
		[EDITOR_ACTION_KEEP] = NODE_OP_PRESENT,
		[EDITOR_ACTION_HIDE] = NODE_OP_PRIVATE,
		[EDITOR_ACTION_STAY] = NODE_OP_DOUBTFUL,
		[EDITOR_ACTION_WITHDRAW] = NODE_OP_WITHDRAW,
		[EDITOR_ACTION_ERASE] = NODE_OP_ERASE,
		[EDITOR_ACTION_MISSING] = NODE_OP_MISSING};

	assert(item->action != EDITOR_ACTION_FIXED && item->action < EDITOR_ACTION_COUNT);
	if (item->action == EDITOR_ACTION_KEEP && purpose == EDITOR_TO_PUT)
		return NODE_OP_EDIT; /* erasing its older versions signs the current one again */
	if (item->action == EDITOR_ACTION_PUT && editor_item_restores(item) &&
	    (purpose == EDITOR_TO_REVIEW || item->outcome <= EDITOR_OUTCOME_CHANGED))
		return NODE_OP_RESTORE;
	return operations[item->action];
}

static struct node_hold hold_of(const struct editor_item *item)
{
	enum node_reason reason =
		editor_item_has_remark(item) ? NODE_REASON_REMARK : NODE_REASON_UNDECIDED;

	return (struct node_hold){has(item, EDITOR_ITEM_UNDECIDED) ? reason
								   : NODE_REASON_VISIBILITY,
				  item->path, item->found};
}

static void ask_review(const struct editor_item *item, struct node_item *ask)
{
	if (item->action == EDITOR_ACTION_STAY)
		ask->encoded = item->record;
	else if (item->action == EDITOR_ACTION_PUT || item->action == EDITOR_ACTION_RECORD)
		ask->encoded = item->listing;
	if (item->seen != EDITOR_ENTRY_ANY)
		node_item_expect(ask, item->seen);
	ask->keeps_id = item->action == EDITOR_ACTION_PUT || has(item, EDITOR_ITEM_RENAMED);
	ask->has_derived = has(item, EDITOR_ITEM_SCANNED);
	if (has(item, EDITOR_ITEM_UNTICKED))
		ask->choices.row = NODE_CHOICE_REFUSE;
	if (editor_item_is_edit(item) && has(item, EDITOR_ITEM_SHOWS_LINKS))
		ask->choices.links = NODE_CHOICE_ACCEPT;
	ask->choices.reset = NULL; /* these take effect when the item is published */
	ask->choices.move = NULL;
}

/* The item is current while the id is as the approver saw it. */
static void expect(const struct editor_item *item, enum editor_purpose purpose,
		   struct node_item *ask)
{
	if (item->outcome == EDITOR_OUTCOME_LEFT_OUT) /* it has nothing to withdraw */
		*ask = (struct node_item){.id = item->id, .expects = NODE_EXPECTS_UNLISTED};
	else if (item->action == EDITOR_ACTION_KEEP && purpose == EDITOR_TO_CHECK) /* any version */
		ask->expects = strcmp(item->kind, "withdrawn") == 0 ? NODE_EXPECTS_UNLISTED
								    : NODE_EXPECTS_LISTED;
	else if (item->entry == EDITOR_ENTRY_NONE)
		ask->expects = NODE_EXPECTS_ABSENT;
	else
		node_item_expect(ask, item->entry);
}

/* Add what the review has decided about a source's row. */
static void add_row(const struct editor_item *item, struct node_item *ask)
{
	enum node_reason waits = editor_item_waiting(item), hold = node_reason_parse(item->hold);
	struct catalog_span record = item->record.len > 0 ? item->record : item->listing;

	if (editor_item_is_missing(item)) {
		ask->choices.row = NODE_CHOICE_REFUSE;
	} else if (editor_item_is_hidden(item)) {
		ask->encoded = record;
	} else if (editor_item_is_left_out(item) && waits == NODE_REASON_NONE) {
		ask->choices.row = NODE_CHOICE_REFUSE;
		if (item->entry >= 0 &&
		    (hold == NODE_REASON_WITHDRAWN || hold == NODE_REASON_ERASED))
			ask->hold.reason = hold;
		if (has(item, EDITOR_ITEM_UNLISTED))
			ask->encoded = record;
	} else {
		ask->approval.base = item->base;
		ask->approval.waits = waits;
		ask->approval.like = waits != NODE_REASON_NONE ? item->expected : NULL;
	}
	if (editor_item_is_left_out(item))
		ask->choices.take = NULL;
}

int editor_plan_item_ask(const struct editor_plan_summary *summary, const struct editor_item *item,
			 enum editor_purpose purpose, struct node_item *ret_item,
			 struct catalog_value **ret_decoded)
{
	bool has_paths = item->paths.len > 0 && purpose != EDITOR_TO_CHECK;
	struct catalog_value *paths = NULL;
	int r = has_paths ? catalog_value_decode(item->paths, &paths) : 0;

	*ret_decoded = paths;
	*ret_item = (struct node_item){
		.operation = operation_of(item, purpose),
		.id = item->id,
		.statement = summary->source == NULL || has(item, EDITOR_ITEM_STATED)
				     ? NODE_STATES_ALL
			     : has(item, EDITOR_ITEM_OPEN) ? NODE_STATES_OPEN
							   : NODE_STATES_VALUES,
		.hidden = item->hidden,
		.resembles = catalog_value_find_text(paths, "resembles"),
		.choices = {.row = has(item, EDITOR_ITEM_RELEASED) ? NODE_CHOICE_ACCEPT
								   : NODE_CHOICE_NONE,
			    .take = catalog_value_get(paths, "take"),
			    .keep = catalog_value_get(paths, "keep"),
			    .reset = catalog_value_get(paths, "reset"),
			    .move = catalog_value_find_text(paths, "move")}};
	if (editor_item_is_hidden(item))
		ret_item->hold = hold_of(item);
	if (purpose == EDITOR_TO_REVIEW) {
		ask_review(item, ret_item);
		return r;
	}
	ret_item->approval.base = "";
	ret_item->reason = item->reason;
	if (purpose == EDITOR_TO_PUT) {
		ret_item->approval.encoded = item->listing;
		ret_item->has_derived = has(item, EDITOR_ITEM_SCANNED);
	}
	if (purpose != EDITOR_TO_CHECK && summary->source != NULL)
		add_row(item, ret_item);
	if (purpose != EDITOR_TO_STORE)
		expect(item, purpose, ret_item);
	return r;
}

/* --- taking an outcome ------------------------------------------------------------------------ */

/* The reason of a hold that needs a release. */
static enum node_reason hold_in(const struct node_outcome *outcome)
{
	enum node_reason reason = node_reason_in(outcome->hold, "reason");

	return reason != NODE_REASON_VISIBILITY ? reason : NODE_REASON_NONE;
}

/* Hold an item that would restore a listing which has changed since the user saw it.  A release
 * applies to one version.  Returns whether the item is held or released for this reason. */
static bool hold_if_changed(struct editor_item *item, struct node_outcome *outcome)
{
	if (item->entry != outcome->entry)
		item->flags &= ~(unsigned)EDITOR_ITEM_RELEASED;
	if (outcome->is_stale)
		item->hold = node_reason_get(NODE_REASON_CHANGED)->name;
	if (node_reason_parse(item->hold) != NODE_REASON_CHANGED ||
	    outcome->verdict == NODE_VERDICT_UNCHANGED || outcome->verdict == NODE_VERDICT_REJECTED)
		return false;
	outcome->is_stale = false;
	if (has(item, EDITOR_ITEM_RELEASED))
		item->seen = outcome->entry;
	else
		outcome->verdict = NODE_VERDICT_HELD;
	return true;
}

static void take_hidden(struct editor_item *item, const struct node_outcome *outcome)
{
	item->kind = catalog_reader_hidden_name(item->hidden);
	item->outcome = outcome->verdict == NODE_VERDICT_WITHDRAWS ? EDITOR_OUTCOME_WITHDRAW
			: outcome->restricted != NULL              ? EDITOR_OUTCOME_CHANGED
								   : EDITOR_OUTCOME_LEFT_OUT;
	if (outcome->state != NODE_STATE_LISTED)
		item->entry = EDITOR_ENTRY_NONE;
	else if (item->action == EDITOR_ACTION_STAY && !editor_item_is_only_filtered(item))
		item->flags |= EDITOR_ITEM_UNDECIDED; /* it stays public until a decision */
}

static void take_verdict(struct editor_item *item, const struct node_outcome *outcome)
{
	bool may_be_renamed =
		item->former_id[0] != '\0' && !has(item, EDITOR_ITEM_RENAMED | EDITOR_ITEM_KEPT);

	item->kind = item->path = item->found = item->expected = "";
	switch (outcome->verdict) {
	case NODE_VERDICT_NEW:
		item->outcome = may_be_renamed ? EDITOR_OUTCOME_LEFT_OUT : EDITOR_OUTCOME_NEW;
		item->kind = may_be_renamed ? EDITOR_KIND_RENAMED : "";
		break;
	case NODE_VERDICT_CHANGED:
		item->outcome = outcome->is_lost ? EDITOR_OUTCOME_NEW : EDITOR_OUTCOME_CHANGED;
		break;
	case NODE_VERDICT_WITHDRAWS: item->outcome = EDITOR_OUTCOME_WITHDRAW; break;
	case NODE_VERDICT_ERASES: item->outcome = EDITOR_OUTCOME_ERASE; break;
	case NODE_VERDICT_UNCHANGED:
		item->outcome = EDITOR_OUTCOME_UNCHANGED;
		item->kind = outcome->state == NODE_STATE_LISTED ? "" : "withdrawn";
		return;
	case NODE_VERDICT_LEFT_OUT:
	case NODE_VERDICT_HELD:
		item->outcome = outcome->restricted != NULL ? EDITOR_OUTCOME_CHANGED
							    : EDITOR_OUTCOME_LEFT_OUT;
		item->kind = "held";
		item->expected = catalog_value_get_text(outcome->hold, "like");
		return;
	case NODE_VERDICT_TAKEN:
		item->outcome = EDITOR_OUTCOME_REJECTED;
		item->kind = "taken";
		item->found = outcome->source;
		return;
	case NODE_VERDICT_OPEN:
	case NODE_VERDICT_REJECTED:
		editor_plan_item_reject(item, "node", &outcome->problem);
		return;
	}
	if (outcome->is_stale)
		item->outcome = EDITOR_OUTCOME_CONFLICT;
}

void editor_plan_item_reject(struct editor_item *item, const char *kind,
			     const struct catalog_problem *problem)
{
	item->outcome = EDITOR_OUTCOME_REJECTED;
	item->kind = kind;
	if (problem == NULL)
		return;
	item->path = problem->path;
	item->found = problem->found;
	item->expected = problem->expected;
}

/* Whether the approver may have the item's older versions erased. */
static bool offers_erasing(const struct editor_item *item, const struct node_outcome *outcome)
{
	if (!outcome->has_older || editor_item_is_left_out(item) || editor_item_is_hidden(item))
		return false;
	if (item->action == EDITOR_ACTION_KEEP)
		return outcome->old != NULL;
	return item->outcome <= EDITOR_OUTCOME_UNCHANGED && item->listing.len > 0;
}

static bool saves_row(const struct editor_item *item, const struct node_outcome *outcome,
		      bool has_source)
{
	bool is_undecided = node_reason_get(outcome->waited)->waits_cell;
	bool has_new_value =
		item->path[0] != '\0' && !catalog_value_has(outcome->hold, "value", item->found);

	if (!has_source)
		return item->paths.len > 0 && editor_item_is_optional(item) &&
		       item->outcome != EDITOR_OUTCOME_LEFT_OUT;
	if (editor_item_may_be_renamed(item)) /* with a row, it would not be asked about again */
		return false;
	if (editor_item_is_hidden(item))
		return hold_in(outcome) == NODE_REASON_NONE &&
		       (outcome->hold == NULL || is_undecided != has(item, EDITOR_ITEM_UNDECIDED) ||
			has_new_value);
	return editor_item_is_optional(item) &&
	       (outcome->base != NULL || has(item, EDITOR_ITEM_UNTICKED) ||
		(has(item, EDITOR_ITEM_REFUSED) && node_reason_named(item->hold)->waits_whole));
}

/* The edits that an omitted column resets are listed as conflicts with the reason "omitted".
 * The edits that stay follow them. */
static int encode_conflicts(const struct node_outcome *outcome, struct catalog_buffer *out)
{
	struct catalog_value *list = outcome->conflicts != NULL
					     ? catalog_value_clone(outcome->conflicts)
					     : catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_value_count(outcome->reset); i++) {
		struct catalog_value *one = catalog_map_of(
			"path", catalog_value_clone(catalog_value_at(outcome->reset, i, NULL)));

		node_reason_add(&one, "reason", NODE_REASON_OMITTED);
		catalog_map_push(&r, list, one);
	}
	for (size_t i = 0; i < catalog_value_count(outcome->differences); i++)
		catalog_map_push(
			&r, list,
			catalog_value_clone(catalog_value_at(outcome->differences, i, NULL)));
	if (r == 0)
		r = catalog_value_encode(list, out);
	catalog_value_free(list);
	return r;
}

/* The values that a withdrawn listing returns without are not edits, so its source can supply them.
 */
static int reset_withheld(struct editor_item *item, const struct catalog_value *withheld,
			  struct catalog_buffer *out)
{
	struct catalog_value *paths = NULL;
	int r = item->paths.len > 0 ? catalog_value_decode(item->paths, &paths) : 0;

	if (paths == NULL)
		paths = catalog_value_new_map();
	catalog_map_put(&r, paths, "reset", catalog_value_clone(withheld));
	out->len = 0;
	if (r == 0)
		r = catalog_value_encode(paths, out);
	item->paths = catalog_buffer_span(out);
	catalog_value_free(paths);
	return r;
}

/* Take the listing that would be signed, and the values that it lacks. */
static int take_listing(struct editor_item *item, const struct node_outcome *outcome,
			bool has_source, struct editor_plan_item_room *room)
{
	const struct catalog_value *listing =
		outcome->restricted != NULL ? outcome->restricted : outcome->listing;
	/* A later answer needs the values that the node has withheld. */
	bool needs_record = has_source || outcome->is_unlinked || outcome->conflicts != NULL ||
			    outcome->reset != NULL;
	int r = 0;

	room->listing.len = room->conflicts.len = 0;
	if (listing != NULL) {
		r = catalog_value_encode(listing, &room->listing);
		if (needs_record && !editor_item_is_hidden(item) && item->record.len == 0)
			item->record = item->listing;
		item->listing = catalog_buffer_span(&room->listing);
	}
	if (r == 0 &&
	    (outcome->differences != NULL ||
	     catalog_value_count(outcome->conflicts) + catalog_value_count(outcome->reset) > 0))
		r = encode_conflicts(outcome, &room->conflicts);
	if (item->paths.len == 0 ||
	    item->conflicts.len == 0) /* else the node omits the decided ones */
		item->conflicts = catalog_buffer_span(&room->conflicts);
	if (r == 0 && editor_item_restores(item) && outcome->reset != NULL &&
	    item->outcome == EDITOR_OUTCOME_NEW && outcome->source[0] != '\0')
		r = reset_withheld(item, outcome->reset, &room->paths);
	return r;
}

int editor_plan_item_take(const struct editor_plan_summary *summary, struct editor_item *item,
			  struct node_outcome *outcome, struct editor_plan_item_room *room)
{
	bool has_source = summary->source != NULL, is_outdated, is_held;
	int r;

	is_outdated = editor_item_restores(item) && hold_if_changed(item, outcome);
	is_held = outcome->verdict == NODE_VERDICT_HELD;
	item->entry = outcome->entry;
	item->base = outcome->base != NULL ? outcome->base : "";
	if (item->action == EDITOR_ACTION_KEEP)
		item->listing = (struct catalog_span){0}; /* of an earlier comparison */
	if (editor_item_is_hidden(item))
		take_hidden(item, outcome);
	else
		take_verdict(item, outcome);
	if (offers_erasing(item, outcome))
		item->kind = EDITOR_KIND_OLDER;
	if (!has(item, EDITOR_ITEM_RELEASED) && !is_outdated)
		item->hold = has_source || is_held ? node_reason_get(hold_in(outcome))->name : "";
	if (is_held)
		item->flags &= ~(unsigned)EDITOR_ITEM_UNTICKED;
	if (outcome->state != NODE_STATE_LISTED)
		item->flags |= EDITOR_ITEM_UNLISTED;
	r = take_listing(item, outcome, has_source, room);
	if (saves_row(item, outcome, has_source))
		item->flags |= EDITOR_ITEM_SAVES_ROW;
	return r;
}
