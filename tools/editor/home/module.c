/* tools/editor/home/module.c - the home page, which shows everything that needs attention. */
#include "tools/editor/home/module.h"

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/colleague/pending.h"
#include "tools/editor/council/module.h"
#include "tools/editor/desk/list.h"
#include "tools/editor/home/advice.h"
#include "tools/editor/home/cache.h"
#include "tools/editor/home/draft_lists.h"
#include "tools/editor/home/headers.h"
#include "tools/editor/home/revoked.h"
#include "tools/editor/home/scan.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/member/hosted.h"
#include "tools/editor/secretariat/module.h"
#include "tools/editor/source/waiting.h"

#define ITEMS_SHOWN        5
#define ROWS_SHOWN         20 /* of one source */
#define IMPROVEMENTS_SHOWN 3

static int add_harvest_problems(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "harvests");
	struct catalog_value *answer = NULL;
	int r = editor_request_ask(
		request, catalog_map_of("op", catalog_value_new_string("harvests")), &answer);
	const struct catalog_value *harvests = catalog_value_get(answer, "harvests");

	for (size_t i = 0; i < catalog_value_count(harvests); i++) {
		const struct catalog_value *harvest = catalog_value_at(harvests, i, NULL);
		struct node_view *view;

		if (catalog_value_get_text(harvest, "trouble")[0] == '\0' &&
		    !catalog_value_get_bool(harvest, "late"))
			continue;
		view = node_view_map(list, NULL);
		node_view_copy(view, harvest, "name late trouble");
		node_view_time(view, "ago", NODE_VIEW_AGO,
			       catalog_value_get_text(harvest, "began"));
	}
	catalog_value_free(answer);
	return r;
}

static void add_problem(struct editor_request *request, const char *key,
			const struct tools_quality_report *report, int indicator)
{
	struct node_view *view;

	if (report->affected[indicator] == 0)
		return;
	view = node_view_map(request->view, key);
	node_view_number(view, "count", (int64_t)report->affected[indicator]);
	node_view_flag(view, "more", report->affected[indicator] > ITEMS_SHOWN);
	editor_advice_add_listings(request, node_view_list(view, "listings"), report, indicator, 0,
				   ITEMS_SHOWN);
}

static int add_hidden(struct editor_request *request)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("overview")),
			     *answer = NULL;
	int r;

	catalog_map_text(&message, "state", "delisted");
	catalog_map_count(&message, "limit", 1);
	r = editor_request_ask(request, message, &answer);
	node_view_copy(request->view, catalog_value_get(answer, "counts"), "hidden delisted");
	catalog_value_free(answer);
	return r;
}

static int add_waiting(struct editor_request *request)
{
	struct catalog_value *message =
				     catalog_map_of("op", catalog_value_new_string("source-list")),
			     *answer = NULL;
	int r;

	catalog_map_bool(&message, "counts", false);
	r = editor_request_ask(request, message, &answer);
	if (r == 0)
		r = editor_waiting_add(request, catalog_value_get(answer, "sources"), ROWS_SHOWN);
	catalog_value_free(answer);
	return r;
}

static int add_catalogue(struct editor_request *request)
{
	struct editor_cached cached;
	int r = editor_cache_take(request, &cached);

	if (r != 0)
		return r;
	node_view_count(request->view, "total", (int64_t)cached.listing_count);
	node_view_flag(request->view, "empty", cached.listing_count == 0);
	node_view_flag(request->view, "updating", cached.is_updating);
	if (cached.report != NULL && cached.listing_count > 0) {
		editor_advice_add_summary(request, cached.report, IMPROVEMENTS_SHOWN);
		add_problem(request, "dead_links", cached.report, TOOLS_QUALITY_DEAD_LINK);
		add_problem(request, "overdue_updates", cached.report, TOOLS_QUALITY_OVERDUE);
	}
	editor_cache_return(&cached);
	return add_harvest_problems(request);
}

static int show_home(struct editor_request *request)
{
	int r;

	if (editor_hosted_has_decision(request))
		return editor_response_redirect(request, NULL, "/key");
	r = editor_draft_lists_add(request, ITEMS_SHOWN);
	if (r != 0)
		return r;
	if (editor_hosted_is_applicant(request)) {
		node_view_flag(request->view, "empty", true);
		return editor_response_page(request, "home", NODE_WORDS("Home"));
	}
	/* Drafts remain available while the node is down. */
	if (add_hidden(request) != 0 || add_catalogue(request) != 0 || add_waiting(request) != 0)
		node_view_text(request->view, "node_problem", request->error.text);
	editor_desk_list_add(request, ITEMS_SHOWN);
	editor_member_add_update(request);
	editor_council_add_home(request);
	(void)editor_pending_show(request); /* /colleagues reports a failure */
	editor_scan_add(request);
	editor_secretariat_add(request, ITEMS_SHOWN);
	editor_revoked_add(request);
	editor_response_warn_rotation(request);
	return editor_response_page(request, "home", NODE_WORDS("Home"));
}

static const struct editor_route routes[] = {
	{"GET", "/", EDITOR_ROLE_EDITOR, 0, show_home},
	{"GET", "/advice", EDITOR_ROLE_EDITOR, 0, editor_advice_show},
	{"GET", "/drafts", EDITOR_ROLE_EDITOR, 0, editor_draft_lists_show},
	{"GET", "/revoked", EDITOR_ROLE_EDITOR, 0, editor_revoked_show},
	{"POST", "/revoked", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, editor_revoked_draft},
	{"POST", "/revoked/dismiss", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM,
	 editor_revoked_dismiss},
	{"GET", "/scan", EDITOR_ROLE_EDITOR, 0, editor_scan_show},
	{"POST", "/scan", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_scan_post},
	{"GET", "/scan/headers", EDITOR_ROLE_EDITOR, 0, editor_headers_show},
	{"POST", "/scan/headers", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_headers_post},
	{0},
};

const struct editor_module editor_home_module = {routes, NULL, editor_cache_close};
