#include "tools/editor/draft/proposal.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/span.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/draft/storage.h"

/* Keys of draft.json. */
#define DIGEST  "choices_digest"
#define MISSING "chose_missing"
#define OLDER   "chose_older"

static bool are_current(const struct editor_draft *draft)
{
	return strcmp(catalog_value_get_text(draft->meta, DIGEST), draft->digest) == 0;
}

struct editor_proposal editor_proposal_get(const struct editor_draft *draft)
{
	if (draft->kind == EDITOR_DRAFT_PERSONAL_DATA)
		return (struct editor_proposal){.erases_older = true};
	if (!are_current(draft))
		return (struct editor_proposal){0};
	return (struct editor_proposal){catalog_value_get_bool(draft->meta, MISSING),
					catalog_value_get_bool(draft->meta, OLDER)};
}

bool editor_proposal_matches(const struct editor_draft *draft, struct editor_proposal choices)
{
	struct editor_proposal stored = editor_proposal_get(draft);

	return stored.withdraws_missing == choices.withdraws_missing &&
	       (stored.erases_older == choices.erases_older ||
		draft->kind == EDITOR_DRAFT_PERSONAL_DATA);
}

bool editor_proposal_has_expired(const struct editor_draft *draft)
{
	return draft->kind != EDITOR_DRAFT_PERSONAL_DATA && !are_current(draft) &&
	       (catalog_value_get_bool(draft->meta, MISSING) ||
		catalog_value_get_bool(draft->meta, OLDER));
}

void editor_proposal_set(struct editor_draft *draft, const char *user,
			 struct editor_proposal choices)
{
	if (!editor_proposal_matches(draft, choices))
		editor_storage_add_person(draft, user);
	if (draft->meta == NULL) /* out of memory, which saving reports; digest was freed */
		return;
	catalog_map_text(&draft->meta, DIGEST, draft->digest);
	catalog_map_bool(&draft->meta, MISSING, choices.withdraws_missing);
	catalog_map_bool(&draft->meta, OLDER, choices.erases_older);
}

static bool only_leaves_out(const struct editor_plan *before, const struct editor_plan *after)
{
	struct editor_item old, now;
	size_t old_at = 0, at = 0;

	while (editor_plan_next(before, &old_at, &old) == 0)
		if (editor_plan_next(after, &at, &now) != 0 || strcmp(old.id, now.id) != 0 ||
		    (!editor_item_is_left_out(&now) &&
		     (old.outcome != now.outcome || old.flags != now.flags ||
		      !catalog_span_equal(old.listing, now.listing) ||
		      !catalog_span_equal(old.paths, now.paths))))
			return false;
	return editor_plan_next(after, &at, &now) == -ENOENT &&
	       catalog_values_match(editor_plan_summary(before)->source,
				    editor_plan_summary(after)->source);
}

bool editor_proposal_narrow(struct editor_draft *draft, const char *user,
			    const struct editor_plan *before, const struct editor_plan *after)
{
	const struct editor_plan_summary *summary = editor_plan_summary(after);

	if (user == NULL || !editor_draft_may_approve(draft, user) ||
	    !only_leaves_out(before, after))
		return false;
	editor_storage_keep_endorsement(draft, summary->digest);
	if (are_current(draft))
		catalog_map_text(&draft->meta, DIGEST, summary->digest);
	if (summary->older == 0)
		catalog_map_bool(&draft->meta, OLDER, false);
	catalog_map_count(&draft->meta, "revision", draft->revision + 1);
	return true;
}

static void propose(struct editor_draft *draft, const struct editor_plan_summary *summary,
		    const char *user, struct editor_proposal choices)
{
	bool is_change;

	if (summary->counts[EDITOR_OUTCOME_MISSING] == 0 || summary->doubt[0] != '\0')
		choices.withdraws_missing = false;
	choices.erases_older = draft->is_partial ? draft->erases_older
						 : choices.erases_older && summary->older > 0;
	is_change = !editor_proposal_matches(draft, choices);
	editor_proposal_set(draft, user, choices);
	if (is_change) {
		catalog_map_count(&draft->meta, "submitted_s", 0);
		editor_storage_set_state(draft, EDITOR_DRAFT_READY);
	}
}

int editor_proposal_save(struct editor_drafts *drafts, const char *id, const char *user,
			 const char *digest, struct editor_proposal choices,
			 struct node_error *ret_error)
{
	struct editor_plan *plan = NULL;
	struct editor_draft draft;
	int r;

	editor_storage_lock(drafts);
	r = editor_storage_load_open(drafts, id, &draft, ret_error);
	if (r == 0 && (draft.state == EDITOR_DRAFT_PREPARING || strcmp(digest, draft.digest) != 0))
		r = node_error_set(ret_error, -ESTALE, "the draft has changed; review it again");
	if (r == 0)
		r = editor_drafts_plan(drafts, id, &plan, ret_error);
	if (r == 0) {
		propose(&draft, editor_plan_summary(plan), user, choices);
		r = editor_storage_save(drafts, id, &draft, ret_error);
	}
	editor_storage_unlock(drafts);
	editor_plan_close(plan);
	editor_draft_close(&draft);
	return r;
}
