#include "tools/editor/review/table.h"

#include "catalog/base/value_get.h"
#include "tools/editor/draft/description.h"
#include "tools/editor/review/columns.h"
#include "tools/editor/review/values.h"

/* The question is asked whenever rows would be signed, and of a first list even while they wait. */
static bool lacks_currency(const struct editor_review *review,
			   const struct catalog_value *description)
{
	const struct catalog_value *columns = catalog_value_get(description, "columns");
	const uint64_t *counts = review->summary->counts;
	bool lacks = false;

	for (size_t i = 0; i < catalog_value_count(columns); i++)
		lacks |= catalog_value_get_bool(catalog_value_at(columns, i, NULL),
						"lacks_currency");
	return lacks && (review->summary->old_source == NULL ||
			 counts[EDITOR_OUTCOME_NEW] + counts[EDITOR_OUTCOME_CHANGED] > 0);
}

/* Add the settings that were guessed, which need a look but no answer.  Returns whether there are
 * any. */
static bool add_guesses(const struct editor_review *review, struct node_view *view,
			const struct catalog_value *description)
{
	const struct catalog_value *choices = catalog_value_get(description, "choices");
	bool asks_source = catalog_value_get(description, "similar") != NULL &&
			   catalog_value_get_text(choices, "source")[0] == '\0';
	bool asks_sheets = catalog_value_count(catalog_value_get(description, "new_sheets")) > 0;
	bool asks_encoding = catalog_value_get(description, "encoding_example") != NULL &&
			     (review->summary->old_source == NULL ||
			      catalog_value_get(choices, "encoding") != NULL ||
			      catalog_value_get_bool(description, "new_encoding"));

	node_view_flag(view, "asks_source", asks_source);
	node_view_flag(view, "asks_sheets", asks_sheets);
	node_view_flag(view, "asks_encoding", asks_encoding);
	return asks_source || asks_sheets || asks_encoding;
}

/* Name the sheets that give no datasets: those that add files to them, and the others. */
static void add_other_sheets(const struct editor_review *review, struct node_view *view,
			     const struct catalog_value *description)
{
	const struct catalog_value *sheets = catalog_value_get(description, "sheets");
	struct node_view *joined = node_view_list(view, "joined_sheets");
	struct node_view *unread = node_view_list(view, "unread_sheets");

	for (size_t i = 0; catalog_value_count(sheets) > 1 && i < catalog_value_count(sheets);
	     i++) {
		const char *name =
			catalog_value_get_text(catalog_value_at(sheets, i, NULL), "name");
		bool is_joined = false;

		for (size_t k = 0; k < catalog_value_count(review->summary->notes); k++) {
			const struct catalog_value *note =
				catalog_value_at(review->summary->notes, k, NULL);

			is_joined |= catalog_value_has(note, "code", "joined") &&
				     catalog_value_has(note, "name", name);
		}
		if (editor_description_find(description, "columns", "sheet", name) == NULL)
			node_view_text(is_joined ? joined : unread, NULL, name);
	}
}

size_t editor_review_table_add(struct editor_review *review)
{
	struct editor_request *request = review->request;
	struct catalog_value *description =
		editor_description_load(request->editor->drafts, review->draft.id);
	struct node_page *page = &request->page;
	bool asks_currency = lacks_currency(review, description);
	size_t count;

	if (description == NULL)
		return 0;
	page->view = node_view_map(request->view, "upload");
	count = editor_columns_add(page, description, catalog_value_get(description, "choices"),
				   true);
	count += editor_values_add(page, description, NULL, false);
	count += asks_currency + (catalog_value_get_count(description, "unclear") > 0);
	node_view_flag(page->view, "asks_currency", asks_currency);
	node_view_flag(page->view, "has_questions",
		       (add_guesses(review, page->view, description) || count > 0) &&
			       !review->draft.is_partial);
	add_other_sheets(review, page->view, description);
	node_view_flag(page->view, "on_review", true);
	node_view_flag(page->view, "has_access", catalog_value_get(description, "top") != NULL);
	node_view_flag(page->view, "is_on_request",
		       catalog_value_get_bool(description, "on_request"));
	node_view_text(
		page->view, "row_kind",
		catalog_value_get(description, "rows") != NULL
			? catalog_value_get_text(catalog_value_get(description, "layout"), "rows")
			: "");
	page->view = request->view;
	catalog_value_free(description);
	return review->draft.is_partial ? 0 : count;
}
