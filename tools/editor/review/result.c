#include "tools/editor/review/result.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/portal_url.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/settings.h"
#include "tools/editor/signing/page.h"

#define ITEMS_PER_PAGE 50

static const enum editor_outcome outcomes[] = {EDITOR_OUTCOME_NEW, EDITOR_OUTCOME_CHANGED,
					       EDITOR_OUTCOME_WITHDRAW, EDITOR_OUTCOME_ERASE};

/* The listings that were signed again only to erase their older versions. */
static uint64_t count_kept(const struct editor_review *review)
{
	struct editor_item item;
	uint64_t count = 0;

	for (uint64_t i = 0; review->plan != NULL && review->summary->older > 0 &&
			     editor_plan_at(review->plan, EDITOR_OUTCOME_CHANGED, i, &item) == 0;
	     i++)
		count += (item.flags & EDITOR_ITEM_KEPT) != 0;
	return count;
}

/* Link to the only changed dataset, or else to the member. */
static void add_lead(struct editor_review *review, const char *site)
{
	struct node_view *view = node_view_map(review->request->view, "lead");
	struct editor_item item;

	if (review->plan != NULL && editor_plan_changes(review->summary, false) == 1 &&
	    (editor_plan_at(review->plan, EDITOR_OUTCOME_NEW, 0, &item) == 0 ||
	     editor_plan_at(review->plan, EDITOR_OUTCOME_CHANGED, 0, &item) == 0))
		editor_portal_url_add_listing(view, site, review->request->member, item.id);
	else if (site[0] != '\0')
		node_view_print(view, "public_url", "%s/members/%s", site, review->request->member);
}

static int add_items(struct editor_review *review, const char *site)
{
	struct node_view *view = review->request->view, *counts = node_view_map(view, "counts");
	struct node_view *list = node_view_list(view, "items");
	struct editor_paging paging = editor_paging_add(
		review->request, editor_plan_changes(review->summary, false), ITEMS_PER_PAGE);
	size_t index = paging.first, start = 0;
	struct editor_item item;

	node_view_count(counts, "older", (int64_t)review->summary->older);
	for (size_t k = 0; k < sizeof outcomes / sizeof *outcomes; k++) {
		uint64_t count = review->summary->counts[outcomes[k]];
		uint64_t kept = outcomes[k] == EDITOR_OUTCOME_CHANGED ? count_kept(review) : 0;

		node_view_count(counts, editor_outcome_name(outcomes[k]), (int64_t)(count - kept));
		for (; index < paging.end && index - start < count; index++) {
			int r = editor_plan_at(review->plan, outcomes[k], index - start, &item);

			if (r != 0)
				return r;
			if (index == paging.first && review->summary->older == 0 &&
			    review->summary->counts[EDITOR_OUTCOME_ERASE] == 0)
				node_view_print(review->request->view, "end", "%" PRId64,
						item.entry + 1); /* within the publication */
			view = node_view_map(list, NULL);
			editor_review_add_item(review, view, &item);
			node_view_flag(view, "is_kept", (item.flags & EDITOR_ITEM_KEPT) != 0);
			editor_portal_url_add_listing(view, site, review->request->member, item.id);
		}
		start += count;
	}
	return 0;
}

int editor_result_write(struct editor_review *review)
{
	struct node_view *view = review->request->view;
	char site[NODE_CONFIG_URL_BYTES];
	int r;

	editor_portal_url(review->request, site);
	if (site[0] != '\0')
		node_view_print(view, "charter_url", "%s/charter", site);
	add_lead(review, site);
	editor_review_add_settings(review);
	if (review->summary == NULL || editor_plan_changes(review->summary, false) > 0)
		editor_signing_add_nodes(review->request);
	node_view_flag(view, "expired", review->plan == NULL);
	r = review->summary != NULL ? add_items(review, site) : 0;
	return r != 0 ? r
		      : editor_response_page(review->request, "review-result",
					     NODE_WORDS("Changes published"));
}

int editor_result_send_receipt(struct editor_review *review)
{
	struct editor_request *request = review->request;
	const char *id = editor_request_query(request, "id"), *receipt;
	char name[EDITOR_MEMBER_BYTES + sizeof "-18446744073709551615.tlog-proof"];
	struct catalog_value *message, *answer = NULL;
	struct editor_item item;
	int r;

	if (review->draft.state != EDITOR_DRAFT_PUBLISHED || review->plan == NULL ||
	    editor_plan_find(review->plan, id, &item) != 0 || item.entry < 0)
		return node_error_set(&request->error, -ENOENT,
				      "this draft has not published a listing with id \"%.200s\"",
				      id);
	message = catalog_map_new();
	catalog_map_text(&message, "op", "prove");
	catalog_map_bool(&message, "own", true);
	catalog_map_text(&message, "member", request->member);
	catalog_map_text(&message, "id", id);
	catalog_map_count(&message, "entry", (uint64_t)item.entry);
	r = editor_request_ask(request, message, &answer);
	if (r != 0)
		return r;
	receipt = catalog_value_get_text(answer, "receipt");
	(void)snprintf(name, sizeof name, "%s-%" PRId64 ".tlog-proof", request->member,
		       item.entry); /* it fits */
	r = editor_response_bytes(request, "text/plain; charset=utf-8", name,
				  (struct catalog_span){(const uint8_t *)receipt, strlen(receipt)});
	catalog_value_free(answer);
	return r;
}
