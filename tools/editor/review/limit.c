#include "tools/editor/review/limit.h"

#include "node/hosting/limits.h"

/* Erasing a listing that is already withdrawn makes no room. */
static uint64_t count_removed(const struct editor_review *review)
{
	uint64_t count = review->summary->counts[EDITOR_OUTCOME_WITHDRAW];
	struct editor_item item;

	for (uint64_t i = 0; editor_plan_at(review->plan, EDITOR_OUTCOME_ERASE, i, &item) == 0; i++)
		count += item.old.len > 0;
	return count;
}

void editor_limit_add(struct editor_review *review)
{
	const struct editor_plan_summary *summary = review->summary;
	uint64_t added = summary->counts[EDITOR_OUTCOME_NEW], removed, total, missing;
	struct node_view *view;

	if (review->request->editor->hosted[0] == '\0')
		return;
	removed = count_removed(review);
	if (added <= removed || summary->live + added - removed <= NODE_HOSTING_LISTINGS_MAX)
		return;
	total = summary->live + added - removed;
	missing = summary->doubt[0] == '\0' ? summary->counts[EDITOR_OUTCOME_MISSING] : 0;
	view = node_view_map(review->request->view, "listing_limit");
	node_view_number(view, "total", (int64_t)total);
	node_view_number(view, "limit", NODE_HOSTING_LISTINGS_MAX);
	node_view_flag(view, "fits_without_missing", total <= NODE_HOSTING_LISTINGS_MAX + missing);
}
