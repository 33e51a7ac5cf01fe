#include "tools/editor/review/unpublished.h"

#include "tools/editor/http/paging.h"
#include "tools/editor/review/rows.h"

/* Add the rows in a range of positions to list, which may be NULL.  Returns the number of all. */
static size_t add_rows(struct editor_review *review, struct node_view *list,
		       struct editor_paging range)
{
	static const enum editor_outcome outcomes[] = {
		EDITOR_OUTCOME_REJECTED, EDITOR_OUTCOME_WITHDRAW, EDITOR_OUTCOME_LEFT_OUT};
	struct editor_item item;
	size_t count = 0;

	for (size_t k = 0; k < sizeof outcomes / sizeof *outcomes; k++)
		for (uint64_t i = 0; editor_plan_at(review->plan, outcomes[k], i, &item) == 0;
		     i++) {
			if (editor_item_is_missing(&item))
				continue;
			if (count >= range.first && count < range.end)
				editor_review_add_cause(review, node_view_map(list, NULL), &item);
			count++;
		}
	return count;
}

void editor_unpublished_add(struct editor_request *request, struct node_view *view,
			    const char *draft_id, size_t rows_max, bool is_paged)
{
	struct editor_review review = {.request = request};
	size_t count;

	if (editor_drafts_plan(request->editor->drafts, draft_id, &review.plan, NULL) != 0)
		return;
	review.summary = editor_plan_summary(review.plan);
	count = add_rows(&review, NULL, (struct editor_paging){0});
	if (count > 0) {
		view = node_view_map(view, "unpublished");
		node_view_text(view, "key", draft_id);
		node_view_count(view, "all", (int64_t)count);
		node_view_count(view, "others", (int64_t)count - (int64_t)rows_max);
		(void)add_rows(&review, node_view_list(view, "rows"),
			       is_paged ? editor_paging_add(request, count, rows_max)
					: (struct editor_paging){0, rows_max});
	}
	editor_plan_close(review.plan);
}

void editor_unpublished_add_waiting(struct editor_request *request, const char *draft_id)
{
	struct editor_plan *plan = NULL;
	struct editor_item item;
	int64_t count = 0;

	if (editor_drafts_plan(request->editor->drafts, draft_id, &plan, NULL) != 0)
		return;
	for (size_t cursor = 0; editor_plan_next(plan, &cursor, &item) == 0;)
		count += editor_item_has_open_value(&item);
	node_view_count(request->view, "undecided_values", count);
	editor_plan_close(plan);
}
