/* tools/editor/draft/restriction.c - reduces the plan of a list to its restrictions.
 *
 * For example, row 7 has a new title and has become "On request", and row 8 is new.  The node
 * compares the plan again as if a person had left row 7 out, which gives the published listing with
 * only the stricter access.  The reduced plan signs that listing, and lacks row 8.
 *
 * Invariants:
 * - Only the node decides which terms are stricter.
 * - No base advances for a postponed change, and no row becomes unticked.
 * - An item keeps its record, so a later comparison, which needs a new approval, shows all of it.
 */
#include "tools/editor/draft/restriction.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "tools/editor/draft/classify.h"
#include "tools/editor/draft/plan_file.h"
#include "tools/editor/draft/revision.h"

static bool is_postponed(const struct editor_item *item)
{
	return item->outcome <= EDITOR_OUTCOME_CHANGED && editor_item_is_optional(item) &&
	       !editor_item_is_left_out(item);
}

static struct catalog_value *refuse_changes(const struct editor_plan *plan)
{
	struct catalog_value *choices = catalog_map_new();
	struct editor_item item;

	for (uint64_t i = 0; editor_plan_at(plan, EDITOR_OUTCOME_CHANGED, i, &item) == 0; i++)
		if (is_postponed(&item))
			catalog_map_named(&choices, item.id,
					  catalog_map_of("publish", catalog_value_new_bool(false)));
	return choices;
}

static void postpone(struct editor_item *item, const struct editor_plan *trial)
{
	struct editor_item refused;

	if (item->record.len == 0)
		item->record = item->listing;
	if (editor_plan_find(trial, item->id, &refused) == 0 && refused.entry == item->entry &&
	    refused.outcome == EDITOR_OUTCOME_CHANGED && editor_item_is_left_out(&refused)) {
		item->listing = refused.listing;
	} else {
		item->outcome = EDITOR_OUTCOME_UNCHANGED;
		item->listing = item->old;
		item->old = (struct catalog_span){};
	}
	item->kind = item->base = "";
	if (editor_item_waiting(item) == NODE_REASON_NONE)
		item->flags &= ~(unsigned)EDITOR_ITEM_SAVES_ROW;
}

static int write_reduced(const struct editor_plan *plan, const struct editor_plan *trial, int file)
{
	struct editor_plan_summary summary = *editor_plan_summary(plan);
	struct editor_plan_writer *writer = nullptr;
	struct editor_item item;
	int r = editor_plan_writer_new(file, &writer);

	for (size_t cursor = 0; r == 0 && (r = editor_plan_next(plan, &cursor, &item)) == 0;) {
		if (is_postponed(&item) && item.outcome == EDITOR_OUTCOME_NEW)
			continue;
		if (is_postponed(&item))
			postpone(&item, trial);
		r = editor_plan_writer_add(writer, &item);
	}
	summary.stamp = ""; /* these outcomes are not the node's */
	if (r == -ENOENT)
		r = editor_plan_writer_finish(writer, &summary);
	editor_plan_writer_free(writer);
	return r;
}

static int install(struct editor_drafts *drafts, const char *id, const struct editor_plan *before,
		   struct editor_temporary *temporary, struct node_error *error)
{
	struct editor_plan *plan = nullptr;
	struct editor_draft draft = {};
	int r = editor_storage_fail(editor_plan_open(temporary->path, &plan), error);

	editor_storage_lock(drafts);
	if (r == 0)
		r = editor_storage_load_open(drafts, id, &draft, error);
	if (r == 0 &&
	    (draft.is_partial || strcmp(draft.digest, editor_plan_summary(before)->digest) != 0))
		r = node_error_set(error, -ESTALE, "the draft has changed; send the file again");
	if (r == 0)
		r = editor_classify_install(drafts, id, &draft, temporary, plan, error);
	editor_storage_unlock(drafts);
	editor_draft_close(&draft);
	editor_plan_close(plan);
	return r;
}

int editor_restriction_apply(struct editor_drafts *drafts, const char *id,
			     struct node_error *ret_error)
{
	struct editor_plan *plan = nullptr, *trial = nullptr;
	struct editor_listings *listings = nullptr;
	struct catalog_value *choices = nullptr;
	struct editor_temporary temporary = {};
	int r = editor_drafts_plan(drafts, id, &plan, ret_error);

	if (r == 0 && (choices = refuse_changes(plan)) == nullptr)
		r = editor_storage_fail(-ENOMEM, ret_error);
	if (r == 0)
		r = editor_listings_open(drafts, &listings, ret_error);
	if (r == 0)
		r = editor_revision_classify(drafts, listings, plan, choices, &temporary, &trial,
					     ret_error);
	editor_storage_end(&temporary);
	if (r == 0)
		r = editor_storage_fail(editor_storage_begin(drafts, &temporary), ret_error);
	if (r == 0)
		r = editor_storage_fail(write_reduced(plan, trial, temporary.file), ret_error);
	if (r == 0)
		r = install(drafts, id, plan, &temporary, ret_error);
	editor_storage_end(&temporary);
	editor_listings_close(listings);
	catalog_value_free(choices);
	editor_plan_close(trial);
	editor_plan_close(plan);
	return r;
}
