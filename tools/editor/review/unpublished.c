#include "tools/editor/review/unpublished.h"

#include "tools/editor/http/paging.h"
#include "tools/editor/review/rows.h"

void editor_unpublished_add(struct editor_request *request, struct node_view *view,
			    const char *draft_id, size_t rows_max, bool is_paged)
{
	struct editor_review review = {.request = request};
	struct editor_paging paging = {0, rows_max};
	struct node_view *list = NULL;
	struct editor_item item;
	uint64_t rejected, count;

	if (editor_drafts_plan(request->editor->drafts, draft_id, &review.plan, NULL) != 0)
		return;
	review.summary = editor_plan_summary(review.plan);
	rejected = review.summary->counts[EDITOR_OUTCOME_REJECTED];
	count = rejected + review.summary->counts[EDITOR_OUTCOME_LEFT_OUT];
	if (count > 0) {
		view = node_view_map(view, "unpublished");
		list = node_view_list(view, "rows");
		node_view_text(view, "key", draft_id);
		node_view_count(view, "all", (int64_t)count);
		node_view_count(view, "others", (int64_t)count - (int64_t)rows_max);
	}
	if (is_paged)
		paging = editor_paging_add(request, count, rows_max);
	for (uint64_t i = paging.first; i < paging.end && i < count; i++)
		if (editor_plan_at(review.plan,
				   i < rejected ? EDITOR_OUTCOME_REJECTED : EDITOR_OUTCOME_LEFT_OUT,
				   i < rejected ? i : i - rejected, &item) == 0)
			editor_review_add_cause(&review, node_view_map(list, NULL), &item);
	editor_plan_close(review.plan);
}
