#include "tools/editor/review/rows.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/review/changes.h"

#define ROWS_MAX    100 /* in one form */
#define FIELD_BYTES (CATALOG_ID_BYTES_MAX + 32)
#define FILES       "/distribution/"

static int decode(struct catalog_span bytes, struct catalog_value **ret_value)
{
	return bytes.len > 0 ? catalog_value_decode(bytes, ret_value) : 0;
}

static void add_conflict(struct editor_review *review, struct node_view *view,
			 const struct catalog_value *conflict, const struct catalog_value *paths)
{
	const char *path = catalog_value_get_text(conflict, "path");
	const struct catalog_property *property;
	char room[FIELD_BYTES];

	node_view_copy(view, conflict, "file applied");
	node_view_text(view, "cause", catalog_value_get_text(conflict, "reason"));
	node_view_flag(view, "takes",
		       catalog_values_contain_text(catalog_value_get(paths, "take"), path));
	node_view_flag(view, "keeps",
		       catalog_values_contain_text(catalog_value_get(paths, "keep"), path));
	if (strncmp(path, FILES, strlen(FILES)) == 0) { /* omit the hash of the file */
		(void)snprintf(room, sizeof room, FILES "%s", strchrnul(path + strlen(FILES), '/'));
		path = room;
	}
	property = editor_review_add_field(review, view, path);
	editor_changes_add_value(&review->request->page, node_view_map(view, "edited"), property,
				 catalog_value_get(conflict, "listing"));
	editor_changes_add_value(&review->request->page, node_view_map(view, "offered"), property,
				 catalog_value_get(conflict, "source"));
}

static int add_questions(struct editor_review *review, struct node_view *view,
			 const struct editor_item *item)
{
	struct node_view *list = node_view_list(view, "conflicts");
	struct catalog_value *conflicts = NULL, *paths = NULL, *old = NULL;
	struct editor_item former;
	int r = decode(item->conflicts, &conflicts);

	if (r == 0)
		r = decode(item->paths, &paths);
	for (size_t i = 0; r == 0 && i < catalog_value_count(conflicts); i++) {
		struct node_view *one = node_view_map(list, NULL);

		node_view_print(one, "control", "%zu:%s", i, item->id);
		add_conflict(review, one, catalog_value_at(conflicts, i, NULL), paths);
	}
	if (r == 0 && item->former_id[0] != '\0') {
		const char *title;

		if (editor_plan_find(review->plan, item->former_id, &former) == 0)
			r = decode(former.old, &old);
		title = catalog_listing_text(catalog_value_get(old, "title"), NULL, NULL);
		editor_review_add_excerpt(view, "former", title != NULL ? title : item->former_id);
		node_view_flag(view, "renamed", (item->flags & EDITOR_ITEM_RENAMED) != 0);
	}
	catalog_value_free(conflicts);
	catalog_value_free(paths);
	catalog_value_free(old);
	return r;
}

static bool has_checkbox(const struct editor_review *review, const struct editor_item *item)
{
	return editor_item_is_optional(item) &&
	       (editor_draft_is_file(&review->draft) || item->hold[0] != '\0');
}

int editor_review_add_row(struct editor_review *review, struct node_view *view,
			  const struct editor_item *item)
{
	bool is_optional = has_checkbox(review, item);
	bool has_question = editor_item_has_question(item);

	node_view_text(view, "hold",
		       (item->flags & EDITOR_ITEM_UNTICKED) != 0 ? "unticked" : item->hold);
	node_view_text(view, "cause", editor_hold_is_match(item->hold) ? item->hold : "");
	node_view_text(view, "like",
		       item->outcome == EDITOR_OUTCOME_LEFT_OUT ? item->expected : "");
	node_view_flag(view, "undecided",
		       (item->flags & EDITOR_ITEM_UNDECIDED) != 0 ||
			       review->summary->old_source == NULL);
	editor_review_add_excerpt(view, "column", item->hidden != 0 ? item->path : "");
	if (review->draft.is_partial || (!is_optional && !has_question))
		return 0;
	node_view_flag(review->request->view, "has_row_choices", true);
	node_view_flag(view, "has_choices", true);
	node_view_flag(view, "optional", is_optional);
	return has_question ? add_questions(review, view, item) : 0;
}

static const char *posted(const struct editor_review *review, const char *control, const char *id)
{
	char name[FIELD_BYTES];

	(void)snprintf(name, sizeof name, "%s:%s", control, id); /* it fits */
	return editor_request_field(review->request, name);
}

/* Set the list of conflicts that were decided for a side, unless it is empty. */
static int read_side(const struct editor_review *review, const struct editor_item *item,
		     const char *side, struct catalog_value **paths)
{
	struct catalog_value *list = catalog_value_new_list(), *conflicts = NULL;
	int r = decode(item->conflicts, &conflicts);

	for (size_t i = 0; r == 0 && i < catalog_value_count(conflicts); i++) {
		const char *path =
			catalog_value_get_text(catalog_value_at(conflicts, i, NULL), "path");
		char index[24];

		(void)snprintf(index, sizeof index, "%zu", i); /* it fits */
		if (strcmp(posted(review, index, item->id), side) == 0)
			catalog_map_push(&r, list, catalog_value_new_string(path));
	}
	if (catalog_value_count(list) > 0)
		catalog_map_value(paths, side, list);
	else
		catalog_value_free(list);
	catalog_value_free(conflicts);
	return r;
}

static bool differs(const struct editor_item *item, const struct catalog_value *choice)
{
	const struct catalog_value *paths = catalog_value_get(choice, "paths");
	struct catalog_value *saved = NULL;
	bool is_same = decode(item->paths, &saved) == 0 &&
		       (saved != NULL ? catalog_value_equal(saved, paths)
				      : catalog_value_count(paths) == 0) &&
		       catalog_value_get_bool(choice, "renamed") ==
			       ((item->flags & EDITOR_ITEM_RENAMED) != 0);

	catalog_value_free(saved);
	return (editor_item_has_question(item) && !is_same) ||
	       (editor_item_is_optional(item) &&
		catalog_value_get_bool(choice, "publish") ==
			(item->outcome == EDITOR_OUTCOME_LEFT_OUT));
}

static int read_row(const struct editor_review *review, const struct editor_item *item,
		    struct catalog_value *choices)
{
	struct catalog_value *paths = catalog_map_new(), *choice;
	struct catalog_value *reset = editor_item_paths(item, "reset");
	int r = read_side(review, item, "take", &paths);

	if (r == 0)
		r = read_side(review, item, "keep", &paths);
	if (reset != NULL)
		catalog_map_value(&paths, "reset", reset);
	choice = catalog_map_of("paths", paths);
	catalog_map_bool(&choice, "publish",
			 !has_checkbox(review, item) ||
				 posted(review, "publish", item->id)[0] != '\0');
	catalog_map_bool(&choice, "renamed", posted(review, "renamed", item->id)[0] != '\0');
	if (choice == NULL || differs(item, choice))
		catalog_map_put(&r, choices, item->id, choice);
	else
		catalog_value_free(choice);
	return r;
}

/* Add the choice between automatic runs and drafts, if it was offered and has changed. */
static int read_portal(const struct editor_review *review, struct catalog_value *choices)
{
	const struct catalog_value *old = catalog_value_get(review->summary->source, "portal");
	bool wants_drafts = editor_request_field(review->request, "review_runs")[0] != '\0';
	struct catalog_value *portal;
	int r = 0;

	if (editor_request_field(review->request, "runs")[0] == '\0' ||
	    catalog_value_count(old) == 0 || wants_drafts == catalog_value_get_bool(old, "review"))
		return 0;
	portal = catalog_value_clone(old);
	if (wants_drafts)
		catalog_map_bool(&portal, "review", true);
	else if (portal != NULL)
		catalog_value_free(catalog_value_take(portal, "review"));
	catalog_map_put(&r, choices, EDITOR_CHOICE_PORTAL, portal);
	return r;
}

static int save_choices(struct editor_review *review, const struct catalog_value *choices)
{
	struct editor_request *request = review->request;
	const struct catalog_value *portal = catalog_value_get(choices, EDITOR_CHOICE_PORTAL);
	/* Asking for drafts publishes nothing, so an approver who does so can still approve. */
	bool is_author =
		catalog_value_count(choices) > 1 || !catalog_value_get_bool(portal, "review");
	struct catalog_value *options;
	int r = editor_builder_choose(request->editor->drafts, review->draft.id,
				      is_author ? request->user.name : NULL,
				      review->summary->digest, choices, &request->error);

	if (r != 0 || portal == NULL)
		return r;
	options = catalog_map_of("portal", catalog_value_clone(portal)); /* for the next reading */
	r = options == NULL ? -ENOMEM
			    : editor_drafts_update(request->editor->drafts, review->draft.id, NULL,
						   NULL, options, &request->error);
	catalog_value_free(options);
	return r;
}

int editor_review_save_rows(struct editor_review *review)
{
	struct editor_request *request = review->request;
	struct catalog_value *choices = catalog_value_new_map();
	const char *id, *digest = editor_request_field(request, "digest");
	int r = review->plan == NULL || strcmp(digest, review->summary->digest) != 0 ? -ESTALE : 0;
	struct editor_item item;

	for (size_t i = 0; r == 0 && (id = editor_fields_at(&request->form, "row", i)) != NULL;
	     i++) {
		if (i == ROWS_MAX)
			r = node_error_set(&request->error, -E2BIG,
					   "too many rows: expected at most %d", ROWS_MAX);
		else
			r = editor_plan_find(review->plan, id, &item) == 0
				    ? read_row(review, &item, choices)
				    : -ESTALE;
	}
	if (r == 0)
		r = read_portal(review, choices);
	if (r == 0)
		r = catalog_value_count(choices) == 0 ? -EALREADY : save_choices(review, choices);
	catalog_value_free(choices);
	return r;
}
