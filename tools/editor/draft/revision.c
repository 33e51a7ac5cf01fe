#include "tools/editor/draft/revision.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/publish/prefix.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/draft/plan_file.h"
#include "tools/editor/draft/source.h"

static void set_flag(struct editor_item *item, unsigned flag, bool is_set)
{
	item->flags = is_set ? item->flags | flag : item->flags & ~flag;
}

/* Apply the parts that the choice has.  The item borrows choice and paths. */
static int apply_choice(struct editor_item *item, const struct catalog_value *choice,
			struct catalog_buffer *paths)
{
	const struct catalog_value *decided = catalog_value_get(choice, "paths");
	bool publishes = catalog_value_get_bool(choice, "publish");
	bool is_renamed = catalog_value_get_bool(choice, "renamed");
	bool withdraws = catalog_value_get_bool(choice, "withdraw");
	int r = 0;

	if (editor_item_is_missing(item) && catalog_value_get(choice, "withdraw") != NULL) {
		item->outcome = withdraws ? EDITOR_OUTCOME_WITHDRAW : EDITOR_OUTCOME_MISSING;
		set_flag(item, EDITOR_ITEM_KEPT, !withdraws);
	}
	if (editor_item_is_optional(item) && catalog_value_get(choice, "publish") != NULL) {
		set_flag(item, EDITOR_ITEM_RELEASED, publishes && item->hold[0] != '\0');
		set_flag(item, EDITOR_ITEM_UNTICKED | EDITOR_ITEM_REFUSED, !publishes);
	}
	if (catalog_value_get(choice, "former") != NULL)
		item->former_id = catalog_value_get_text(choice, "former");
	/* Any changed listing may be asked to keep its licence. */
	if (!editor_item_has_question(item) && item->outcome != EDITOR_OUTCOME_CHANGED)
		return 0;
	if (item->former_id[0] != '\0' && catalog_value_get(choice, "renamed") != NULL) {
		set_flag(item, EDITOR_ITEM_RENAMED, is_renamed);
		set_flag(item, EDITOR_ITEM_KEPT, !is_renamed);
	}
	if (decided == NULL)
		return 0;
	paths->len = 0;
	if (catalog_value_count(decided) > 0)
		r = catalog_value_encode(decided, paths);
	item->paths = catalog_buffer_span(paths);
	return r;
}

static int write_revised(const struct editor_plan *plan, const struct editor_plan_summary *summary,
			 const struct catalog_value *choices, int file)
{
	const char *prefix = editor_plan_summary(plan)->prefix;
	struct editor_plan_writer *writer = NULL;
	struct catalog_buffer paths = {0};
	struct editor_item item;
	size_t cursor = 0;
	int r = editor_plan_writer_new(file, &writer);

	while (r == 0 && (r = editor_plan_next(plan, &cursor, &item)) == 0) {
		const struct catalog_value *choice = catalog_value_get(choices, item.id);
		char room[CATALOG_ID_BYTES_MAX + 1];

		if (choice != NULL)
			r = apply_choice(&item, choice, &paths);
		if (editor_item_is_edit(&item) &&
		    catalog_value_get(choices, EDITOR_CHOICE_LINKS) != NULL)
			set_flag(&item, EDITOR_ITEM_SHOWS_LINKS,
				 catalog_value_get_bool(choices, EDITOR_CHOICE_LINKS));
		if (strcmp(prefix, summary->prefix) != 0 &&
		    strlen(item.given_id) > strlen(prefix)) {
			item.given_id = catalog_prefix_apply(summary->prefix,
							     item.given_id + strlen(prefix), room);
			item.former_id = "";
			item.flags &= ~(unsigned)EDITOR_ITEM_RENAMED;
		}
		if (r == 0)
			r = editor_plan_writer_add(writer, &item);
	}
	if (r == -ENOENT)
		r = editor_plan_writer_finish(writer, summary);
	editor_plan_writer_free(writer);
	catalog_buffer_close(&paths);
	return r;
}

int editor_revision_classify(struct editor_drafts *drafts, struct editor_listings *listings,
			     const struct editor_plan *plan, const struct catalog_value *choices,
			     struct editor_temporary *ret_temporary, struct editor_plan **ret_plan,
			     struct node_error *ret_error)
{
	struct editor_plan_summary summary = *editor_plan_summary(plan);
	const struct catalog_value *portal = catalog_value_get(choices, EDITOR_CHOICE_PORTAL);
	struct catalog_value *source = NULL, *stored = NULL;
	struct editor_temporary temporary = {0};
	struct editor_plan *input = NULL;
	int r = 0;

	summary.revision += choices != NULL;
	if (summary.source != NULL) {
		r = editor_draft_source_refresh(listings, &summary, &source, &stored, ret_error);
		summary.source = source;
		summary.old_source = stored;
		summary.prefix = catalog_value_get_text(source, "prefix");
	}
	if (r == 0) {
		r = editor_storage_begin(drafts, &temporary);
		if (portal != NULL)
			catalog_map_put(&r, source, "portal", catalog_value_clone(portal));
		if (r == 0)
			r = write_revised(plan, &summary, choices, temporary.file);
		if (r == 0)
			r = editor_plan_open(temporary.path, &input);
		r = editor_storage_fail(r, ret_error);
	}
	editor_storage_end(&temporary);
	if (r == 0)
		r = editor_classify(drafts, listings, input, choices, ret_temporary, ret_plan,
				    ret_error);
	editor_plan_close(input);
	catalog_value_free(source);
	catalog_value_free(stored);
	return r;
}

/* Whether the plan lacks a listing, in the version that a choice was made for. */
static bool is_still_missing(const struct editor_plan *plan, const struct editor_item *chosen)
{
	struct editor_item item;

	return editor_plan_find(plan, chosen->id, &item) == 0 && editor_item_is_missing(&item) &&
	       item.entry == chosen->entry;
}

struct catalog_value *editor_revision_recall(const struct editor_plan *earlier,
					     const struct editor_plan *plan)
{
	struct catalog_value *choices = catalog_map_new(), *choice;
	struct editor_item old, item;

	for (size_t cursor = 0; editor_plan_next(earlier, &cursor, &old) == 0;) {
		bool is_kept = (old.flags & EDITOR_ITEM_KEPT) != 0;
		bool is_renamed = (old.flags & EDITOR_ITEM_RENAMED) != 0;

		if (editor_item_is_missing(&old)) {
			if ((is_kept || old.outcome == EDITOR_OUTCOME_WITHDRAW) &&
			    is_still_missing(plan, &old))
				catalog_map_named(&choices, old.id,
						  catalog_map_of("withdraw",
								 catalog_value_new_bool(!is_kept)));
		} else if ((is_kept || (is_renamed && is_still_missing(plan, &old))) &&
			   editor_plan_find(plan, old.given_id, &item) == 0 &&
			   (item.flags & EDITOR_ITEM_UNLISTED) != 0) {
			choice = catalog_map_of("former", catalog_value_new_string(old.former_id));
			catalog_map_bool(&choice, "renamed", is_renamed);
			catalog_map_named(&choices, item.id, choice);
		}
	}
	return choices;
}
