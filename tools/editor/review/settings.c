#include "tools/editor/review/settings.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/reader/core/target.h"
#include "node/http/page/names.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/review/changes.h"
#include "node/source/layout/layout.h"
#include "tools/editor/review/meanings.h"
#include "tools/editor/review/wording.h"

static const struct {
	const char *label, *path[3];
	bool has_keys; /* of columns */
} settings[] = {
	{NODE_WORDS("Name"), {"title"}, false},
	{NODE_WORDS("ID prefix"), {"prefix"}, false},
	{NODE_WORDS("Portal address"), {"portal", "url"}, false},
	{NODE_WORDS("Time between runs"), {"portal", "every_s"}, false},
	{NODE_WORDS("Make a draft for each run"), {"portal", "review"}, false},
	{NODE_WORDS("Sheet"), {"layout", "sheet"}, false},
	{NODE_WORDS("Sheets"), {"layout", "sheets"}, false},
	{NODE_WORDS("Heading row"), {"layout", "heading_row"}, false},
	{NODE_WORDS("Group rows by"), {"layout", "group"}, true},
	{NODE_WORDS("Character encoding"), {"layout", "encoding"}, false},
	{NODE_WORDS("Date order"), {"layout", "date_order"}, false},
	{NODE_WORDS("Language of the text"), {"layout", "language"}, false},
	{NODE_WORDS("Fee: currency"), {"layout", "currency"}, false},
	{NODE_WORDS("Visibility column"), {"layout", "visibility", "column"}, true},
	{NODE_WORDS("Other columns that mark rows as not public"), {"layout", "holds"}, true},
	{NODE_WORDS("Show kept columns on the page"), {"layout", "shows_kept"}, false},
	{NODE_WORDS("Publish new columns automatically"), {"layout", "open"}, false},
};

/* NULL if the value is absent or empty. */
static const struct catalog_value *find(const struct catalog_value *value,
					const char *const path[3])
{
	for (size_t i = 0; i < 3 && path[i] != NULL; i++)
		value = catalog_value_get(value, path[i]);
	if (catalog_value_type(value) == CATALOG_VALUE_INT ||
	    (catalog_value_type(value) == CATALOG_VALUE_BOOL && catalog_value_bool(value)))
		return value;
	return catalog_value_count(value) > 0 || catalog_value_text_len(value) > 0 ? value : NULL;
}

static void add_value(struct node_view *list, const struct catalog_value *value,
		      const struct catalog_value *layout)
{
	int64_t seconds =
		catalog_value_type(value) == CATALOG_VALUE_INT ? catalog_value_int(value) : 0;
	struct node_view *view;

	for (size_t i = 0; i < catalog_value_count(value); i++)
		add_value(list, catalog_value_at(value, i, NULL), layout);
	if (value == NULL || catalog_value_count(value) > 0)
		return;
	view = node_view_map(list, NULL);
	node_view_text(view, "text", node_layout_heading(layout, catalog_value_text(value)));
	if (catalog_value_type(value) != CATALOG_VALUE_INT)
		node_view_flag(view,
			       catalog_value_type(value) == CATALOG_VALUE_BOOL ? "is_set"
									       : "is_empty",
			       catalog_value_text_len(value) == 0);
	else if (seconds == 0)
		node_view_flag(view, "on_request", true);
	else if (seconds % 86400 == 0)
		node_view_count(view, "days", seconds / 86400);
	else
		node_view_count(view, seconds % 3600 == 0 ? "hours" : "minutes",
				seconds / (seconds % 3600 == 0 ? 3600 : 60));
}

static void add_language(struct node_page *page, struct node_view *list, const char *tag)
{
	char room[NODE_LOCALE_NAME_BYTES];

	if (tag != NULL)
		node_view_text(node_view_map(list, NULL), "text",
			       node_names_of(page, "language", tag, room));
}

/* A target of a source, such as "title@fr"; none if it is NULL. */
static void add_target(struct editor_review *review, struct node_view *list,
		       const struct catalog_value *source, const char *target)
{
	struct node_view *view = target != NULL ? node_view_map(list, NULL) : NULL;

	if (view == NULL)
		return;
	if (strcmp(target, "extra") == 0 &&
	    catalog_value_get_bool(catalog_value_get(source, "layout"), "shows_kept"))
		node_page_label(&review->request->page, view, "text",
				NODE_WORDS("Show on the page"));
	else if (strcmp(target, "omit") == 0 || strcmp(target, "extra") == 0 ||
		 catalog_reader_target_is_classified(target))
		node_page_label(&review->request->page, view, "text",
				target[0] == 'o' ? NODE_WORDS("Do not publish")
						 : NODE_WORDS("Publish as other details"));
	else if (strcmp(target, "landingPage") == 0) /* as in the column's menu */
		node_page_label(&review->request->page, view, "text", NODE_WORDS("Link"));
	else if (editor_wording_of_target(target) != NULL)
		node_page_label(&review->request->page, view, "text",
				editor_wording_of_target(target));
	else
		editor_review_add_field(review, view, target);
}

static bool is_published(const struct catalog_value *target)
{
	return catalog_value_text(target) != NULL &&
	       strcmp(catalog_value_text(target), "omit") != 0;
}

static bool is_identifier(const struct catalog_value *target)
{
	return catalog_value_text(target) != NULL &&
	       strcmp(catalog_value_text(target), "identifier") == 0;
}

static void add_column(struct editor_review *review, struct node_view *list, const char *key,
		       const struct catalog_value *old, const struct catalog_value *new)
{
	struct node_view *view;

	if (catalog_values_match(old, new))
		return;
	view = node_view_map(list, NULL);
	node_view_text(
		view, "column",
		node_layout_heading(catalog_value_get(review->summary->source, "layout"), key));
	if (review->summary->old_source != NULL &&
	    review->summary->counts[EDITOR_OUTCOME_NEW] > 0 &&
	    is_identifier(old) != is_identifier(new))
		node_view_flag(review->request->view, "changes_ids", true);
	if (is_published(old) && !is_published(new) &&
	    review->summary->counts[EDITOR_OUTCOME_CHANGED] > 0)
		node_view_flag(review->request->view, "omits_column", true);
	add_target(review, node_view_list(view, "before"), review->summary->old_source,
		   catalog_value_text(old));
	add_target(review, node_view_list(view, "after"), review->summary->source,
		   new != NULL ? catalog_value_text(new) : "omit");
}

static void add_columns(struct editor_review *review, struct node_view *list)
{
	static const char *const path[3] = {"layout", "columns"};
	const struct catalog_value *old = find(review->summary->old_source, path),
				   *new = find(review->summary->source, path), *target;
	const char *key;

	for (size_t i = 0; i < catalog_value_count(new); i++) {
		target = catalog_value_at(new, i, &key);
		add_column(review, list, key, catalog_value_get(old, key), target);
	}
	for (size_t i = 0; i < catalog_value_count(old); i++) {
		target = catalog_value_at(old, i, &key);
		if (catalog_value_get(new, key) == NULL)
			add_column(review, list, key, target, NULL);
	}
}

static void add_meanings(struct editor_review *review, struct node_view *view)
{
	static const char *const keys[] = {"visibility", "accepted", "meanings"};
	const struct catalog_value *old = catalog_value_get(review->summary->old_source, "layout"),
				   *new = catalog_value_get(review->summary->source, "layout");
	bool differs = false;

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		differs |= !catalog_values_match(catalog_value_get(old, keys[i]),
						 catalog_value_get(new, keys[i]));
	if (differs && old != NULL)
		editor_meanings_add(&review->request->page, node_view_map(view, "old_answers"),
				    old);
	if (differs)
		editor_meanings_add(&review->request->page, node_view_map(view, "new_answers"),
				    new);
}

void editor_review_add_settings(struct editor_review *review)
{
	static const char *const defaults[3] = {"defaults"};
	const struct editor_plan_summary *summary = review->summary;
	struct node_page *page = &review->request->page;
	const struct catalog_value *portal;
	struct node_view *view, *list;

	if (summary == NULL || summary->source == NULL)
		return;
	portal = catalog_value_get(summary->source, "portal");
	view = node_view_map(page->view, "origin");
	node_view_copy(view, summary->source, "name title");
	node_view_flag(view, "is_new", summary->old_source == NULL);
	node_view_flag(view, "is_removed", summary->removes_source);
	if (!summary->removes_source && catalog_value_count(portal) > 0)
		node_view_flag(node_view_map(view, "runs"), "are_drafts",
			       catalog_value_get_bool(portal, "review"));
	node_view_flag(view, "is_automatic",
		       !summary->removes_source && catalog_value_count(portal) > 0 &&
			       !catalog_value_get_bool(portal, "review") &&
			       review->request->editor->hosted[0] == '\0');
	if (summary->removes_source || !editor_draft_source_differs(summary))
		return;
	node_view_flag(view, "differs", true);
	node_view_flag(view, "is_open",
		       summary->old_source != NULL || !summary->is_inventory ||
			       catalog_value_count(portal) > 0);
	list = node_view_list(view, "settings");
	for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
		const struct catalog_value *old = find(summary->old_source, settings[i].path),
					   *new = find(summary->source, settings[i].path);
		const struct catalog_value *layout =
			settings[i].has_keys ? catalog_value_get(summary->source, "layout") : NULL;
		struct node_view *row;

		/* The targets of a new source say that its columns are shown. */
		if (catalog_values_match(old, new) ||
		    (summary->old_source == NULL && settings[i].path[1] != NULL &&
		     strcmp(settings[i].path[1], "shows_kept") == 0))
			continue;
		row = node_view_map(list, NULL);
		node_page_label(page, row, "label", settings[i].label);
		if (settings[i].path[1] != NULL && strcmp(settings[i].path[1], "language") == 0) {
			add_language(page, node_view_list(row, "before"), catalog_value_text(old));
			add_language(page, node_view_list(row, "after"), catalog_value_text(new));
			continue;
		}
		add_value(node_view_list(row, "before"), old, layout);
		add_value(node_view_list(row, "after"), new, layout);
	}
	add_columns(review, list);
	add_meanings(review, view);
	editor_changes_add(page, view, find(summary->old_source, defaults),
			   find(summary->source, defaults), EDITOR_CHANGES_FULL);
}
