#include "tools/editor/review/customers.h"

#include <string.h>

#include "tools/editor/draft/proposal.h"
#include "tools/editor/inbox/store.h"

struct search {
	const char *id; /* NULL: the plan names the listings */
	const struct editor_plan *plan;
	bool withdraws_missing;
	int64_t count;
};

static bool is_removed(const struct search *search, const char *id)
{
	struct editor_item item;

	if (search->id != NULL)
		return strcmp(search->id, id) == 0;
	return editor_plan_find(search->plan, id, &item) == 0 &&
	       (item.outcome == EDITOR_OUTCOME_WITHDRAW || item.outcome == EDITOR_OUTCOME_ERASE ||
		(item.outcome == EDITOR_OUTCOME_MISSING && search->withdraws_missing));
}

static int count_grant(void *arg, const struct editor_inbox_request *stored)
{
	struct search *search = arg;

	search->count += editor_inbox_has_access(stored) && is_removed(search, stored->listing);
	return 0;
}

static void add_count(struct editor_request *request, struct search *search)
{
	(void)editor_inbox_each(request->editor->dir, count_grant, search); /* Home reports it */
	node_view_count(request->view, "customers", search->count);
	node_view_text(request->view, "customers_query", search->id != NULL ? search->id : "");
}

void editor_customers_add_listing(struct editor_request *request, const char *id)
{
	add_count(request, &(struct search){.id = id});
}

void editor_customers_add_plan(const struct editor_review *review)
{
	const uint64_t *counts = review->summary->counts;
	struct search search = {.plan = review->plan,
				.withdraws_missing =
					editor_proposal_get(&review->draft).withdraws_missing};

	if (counts[EDITOR_OUTCOME_WITHDRAW] + counts[EDITOR_OUTCOME_ERASE] > 0 ||
	    search.withdraws_missing)
		add_count(review->request, &search);
}
