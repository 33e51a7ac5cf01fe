#include "tools/editor/review/lost.h"

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

static constexpr size_t SHOWN_MAX = 50;

static bool is_signed(const struct editor_item *item)
{
	return item->outcome == EDITOR_OUTCOME_NEW || item->outcome == EDITOR_OUTCOME_CHANGED ||
	       item->outcome == EDITOR_OUTCOME_WITHDRAW || item->outcome == EDITOR_OUTCOME_ERASE;
}

/* A map from the id of each hole that stays to whether it is erased.  The caller owns it. */
static struct catalog_value *find_remaining(int *error, const struct catalog_value *holes,
					    const struct editor_plan *plan)
{
	struct catalog_value *remaining = catalog_map_check(error, catalog_value_new_map());
	struct editor_item item;
	size_t cursor = 0;

	for (size_t i = 0; i < catalog_value_count(holes); i++) {
		const struct catalog_value *hole = catalog_value_at(holes, i, NULL);

		catalog_map_put(error, remaining, catalog_value_get_text(hole, "id"),
				catalog_value_new_bool(catalog_value_get_bool(hole, "erased")));
	}
	while (plan != NULL && catalog_value_count(remaining) > 0 &&
	       editor_plan_next(plan, &cursor, &item) == 0)
		if (is_signed(&item))
			catalog_value_free(catalog_value_take(remaining, item.id));
	return remaining;
}

int editor_lost_add(struct node_view *view, const struct catalog_value *revoked,
		    const struct editor_plan *plan)
{
	const struct catalog_value *holes = catalog_value_get(revoked, "holes");
	int r = 0;
	struct catalog_value *remaining = find_remaining(&r, holes, plan);
	uint64_t count = plan != NULL ? catalog_value_count(remaining)
				      : catalog_value_get_count(revoked, "hole_count");
	struct node_view *lost, *list;
	bool has_erased = false;

	if (r != 0 || count == 0) {
		catalog_value_free(remaining);
		return r;
	}
	lost = node_view_map(view, "lost");
	list = node_view_list(lost, "datasets");
	for (size_t i = 0; i < catalog_value_count(remaining); i++) {
		const char *id;

		has_erased |= catalog_value_bool(catalog_value_at(remaining, i, &id));
		if (i < SHOWN_MAX)
			node_view_text(node_view_map(list, NULL), "id", id);
	}
	node_view_number(lost, "count", (int64_t)count);
	node_view_flag(lost, "more", count > SHOWN_MAX);
	node_view_flag(lost, "has_erased", has_erased);
	catalog_value_free(remaining);
	return 0;
}

int editor_lost_add_to_review(struct editor_review *review)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("revoked"));
	struct catalog_value *revoked = NULL;
	int r;

	catalog_map_count(&message, "limit", 0);
	(void)editor_request_ask(review->request, message, &revoked);
	review->has_lost = catalog_value_get_count(revoked, "hole_count") > 0;
	r = editor_lost_add(review->request->view, revoked, review->plan);
	catalog_value_free(revoked);
	return r;
}
