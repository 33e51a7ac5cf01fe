#include "tools/editor/draft/batch.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/chunk/submission.h"
#include "catalog/model/entry.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/draft/storage.h"

/* The browser adds the member's details and pending erasures to the changes of any draft. */
static bool may_be_added(const struct catalog_entry *entry)
{
	bool erases = false;

	if (entry->kind != CATALOG_ENTRY_WITHDRAW)
		return entry->kind != CATALOG_ENTRY_PUT;
	return catalog_entry_erases(entry->kind, entry->body, &erases) == 0 && erases;
}

/* Returns 0, -ENOENT if the batch is not the plan's, -EBADMSG, -ENOMEM. */
static int collect_rows(const struct editor_plan *plan, const struct catalog_submission *batch,
			struct catalog_value *rows)
{
	const struct editor_plan_summary *summary = editor_plan_summary(plan);
	bool has_item = false;
	int r = 0;

	for (uint64_t i = 0; r == 0 && batch->from + i + 1 < batch->to; i++) {
		struct catalog_entry entry;
		struct editor_item item;

		if (catalog_entry_decode(batch->entries[i], &entry) != 0)
			return -ENOENT;
		if (may_be_added(&entry))
			continue;
		has_item = true;
		r = editor_plan_find(plan, entry.id, &item);
		if (r != 0 || entry.kind != CATALOG_ENTRY_PUT)
			continue;
		if (entry.body.len != item.listing.len ||
		    memcmp(entry.body.bytes, item.listing.bytes, entry.body.len) != 0)
			return -ENOENT;
		if (summary->source != NULL || item.paths.len > 0 || editor_item_restores(&item) ||
		    (item.flags & EDITOR_ITEM_RELEASED) != 0)
			r = editor_draft_source_add_row(summary, &item, rows, &(size_t){0});
	}
	return r == 0 && !has_item ? -ENOENT : r;
}

/* A late batch must not undo newer settings.  The holds are stored after the last batch. */
static int add_source(struct editor_drafts *drafts, const struct editor_plan_summary *summary,
		      struct catalog_value **local, struct node_error *error)
{
	struct editor_listings *listings = NULL;
	bool is_stale = false;
	int r = editor_listings_open(drafts, &listings, error);

	if (r == 0)
		r = editor_draft_source_check(listings, summary, &is_stale, error);
	editor_listings_close(listings);
	catalog_map_value(local, "source",
			  is_stale ? editor_draft_source_name(summary)
				   : editor_draft_source_interim(summary));
	return r;
}

/* Whether a draft leaves one of its listings or values as it is. */
static bool is_partial(struct editor_drafts *drafts, const char *id)
{
	struct editor_plan *plan = NULL;
	struct editor_item item;
	bool is_found = editor_drafts_plan(drafts, id, &plan, &(struct node_error){0}) != 0;

	for (size_t cursor = 0; !is_found && editor_plan_next(plan, &cursor, &item) == 0;)
		is_found = item.outcome == EDITOR_OUTCOME_LEFT_OUT ||
			   item.outcome == EDITOR_OUTCOME_REJECTED ||
			   item.outcome == EDITOR_OUTCOME_CONFLICT ||
			   editor_item_waiting(&item) != NODE_REASON_NONE;
	editor_plan_close(plan);
	return is_found;
}

struct catalog_value *editor_batch_publication(struct editor_drafts *drafts, const char *id)
{
	struct catalog_value *publication = catalog_map_of("run", catalog_value_new_string(id));
	struct editor_draft draft = {0};

	if (editor_drafts_get(drafts, id, &draft, NULL) == 0) {
		uint64_t undoes = catalog_value_get_count(draft.options, "undoes");

		catalog_map_count(&publication, "undoes", undoes);
		catalog_map_bool(&publication, "partial", undoes > 0 && is_partial(drafts, id));
		catalog_map_text(&publication, "preparer",
				 draft.submitter[0] != '\0' ? draft.submitter : draft.creator);
	}
	editor_draft_close(&draft);
	return publication;
}

static int try_draft(struct editor_drafts *drafts, const char *id,
		     const struct catalog_submission *batch, struct catalog_value **ret_local,
		     struct node_error *error)
{
	struct catalog_value *rows = catalog_value_new_list(), *local;
	struct editor_plan *plan = NULL;
	int r = editor_drafts_plan(drafts, id, &plan, error);

	if (r == 0)
		r = editor_storage_fail(collect_rows(plan, batch, rows), error);
	local = catalog_map_of("rows", rows);
	catalog_map_value(&local, "publication", editor_batch_publication(drafts, id));
	if (r == 0 && editor_plan_summary(plan)->source != NULL)
		r = add_source(drafts, editor_plan_summary(plan), &local, error);
	if (r == 0)
		r = editor_storage_fail(catalog_map_close(&local, ret_local), error);
	catalog_value_free(local);
	editor_plan_close(plan);
	return r == -ENOENT || r == -EBADMSG ? 0 : r;
}

int editor_batch_find_rows(struct editor_drafts *drafts, struct catalog_span bundle,
			   struct catalog_value **ret_local, struct node_error *ret_error)
{
	struct catalog_submission *batch = NULL;
	struct editor_draft *list = NULL;
	size_t count = 0;
	const char *why;
	int r = catalog_submission_new(bundle, &batch, &why);

	*ret_local = NULL;
	if (r != 0) /* the node explains an invalid bundle */
		return editor_storage_fail(r == -ENOMEM ? r : 0, ret_error);
	r = editor_drafts_list(drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count, ret_error);
	for (size_t i = 0; r == 0 && *ret_local == NULL && i < count; i++)
		if (list[i].is_partial)
			r = try_draft(drafts, list[i].id, batch, ret_local, ret_error);
	editor_drafts_list_free(list, count);
	catalog_submission_free(batch);
	return r;
}
