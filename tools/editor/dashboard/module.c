/* tools/editor/dashboard/module.c - the home page with its to-do list, Settings and Help. */
#include "tools/editor/dashboard/module.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/entry.h"
#include "tools/command/call.h"
#include "tools/editor/api/tokens.h"
#include "tools/editor/colleague/pending.h"
#include "tools/editor/council/module.h"
#include "tools/editor/staff_inbox/list.h"
#include "tools/editor/draft/browser.h"
#include "tools/editor/dashboard/advice.h"
#include "tools/editor/dashboard/checklist.h"
#include "tools/editor/dashboard/headers.h"
#include "tools/editor/dashboard/revoked.h"
#include "tools/editor/dashboard/scan.h"
#include "tools/editor/dashboard/stored.h"
#include "tools/editor/dashboard/titles.h"
#include "tools/editor/hosted/exposure.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/embedded.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/portal_url.h"
#include "tools/editor/http/request.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/agreement.h"
#include "tools/editor/member/download.h"
#include "tools/editor/member/hosted.h"
#include "tools/editor/review/cache.h"
#include "tools/editor/secretariat/complaints.h"
#include "tools/editor/secretariat/module.h"
#include "tools/editor/source/view.h"
#include "tools/editor/source/waiting.h"
#include "tools/editor/usage/page.h"

#define ITEMS_SHOWN 5

/* --- lists of drafts -------------------------------------------------------------------------- */

/* The lists of drafts on the home page, and the page /drafts, which shows one of them in full
 * (?show=waiting, mine, others or published). */

#define DRAFTS_PER_PAGE 25

enum group { WAITING, MINE, OTHERS, PUBLISHED, GROUPS };

static const struct {
	const char *name, *heading;
} groups[GROUPS] = {
	[WAITING] = {"waiting", NODE_WORDS("Waiting for approval")},
	[MINE] = {"mine", NODE_WORDS("Your drafts")},
	[OTHERS] = {"others", NODE_WORDS("Colleagues' drafts")},
	[PUBLISHED] = {"published", NODE_WORDS("Recently published")},
};

struct drafts {
	struct editor_draft *items;
	size_t count;
};

static enum group group_of(const struct editor_draft *draft, const char *user)
{
	switch (draft->state) {
	case EDITOR_DRAFT_PUBLISHED: return PUBLISHED;
	case EDITOR_DRAFT_SUBMITTED:
	case EDITOR_DRAFT_PUBLISHING:
	case EDITOR_DRAFT_FAILED: return WAITING;
	default:
		if (draft->kind == EDITOR_DRAFT_TRANSLATION) /* it has no author to submit it */
			return WAITING;
		return editor_draft_is_author(draft, user) || strcmp(draft->submitter, user) == 0
			       ? MINE
			       : OTHERS;
	}
}

static size_t count_group(const struct editor_request *request, const struct drafts *drafts,
			  enum group group)
{
	size_t count = 0;

	for (size_t i = 0; i < drafts->count; i++)
		count += group_of(&drafts->items[i], request->user.name) == group;
	return count;
}

static void add_draft(const struct editor_request *request, struct node_view *view,
		      const struct editor_draft *draft)
{
	bool is_published = draft->state == EDITOR_DRAFT_PUBLISHED;
	char date[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(is_published ? draft->published_s : draft->changed_s, date);
	node_view_text(view, "id", draft->id);
	node_view_text(view, "title", draft->title);
	node_view_text(view, "kind", editor_draft_kind_name(draft->kind));
	node_view_text(view, "state", editor_draft_state_name(draft->state));
	node_view_text(view, "person",
		       is_published                  ? draft->approver
		       : draft->submitter[0] != '\0' ? draft->submitter
						     : draft->creator);
	node_view_time(view, "ago", NODE_VIEW_AGO, date);
	node_view_flag(view, "lacks_second",
		       draft->state == EDITOR_DRAFT_SUBMITTED &&
			       !editor_draft_may_approve(draft, request->user.name) &&
			       editor_agreement_is_alone(request));
	if (draft->state == EDITOR_DRAFT_RETURNED) {
		node_view_text(view, "commenter", draft->commenter);
		node_view_text(view, "comment", draft->comment);
	}
}

static void add_group(struct editor_request *request, const char *key, const struct drafts *drafts,
		      enum group group, struct editor_paging shown)
{
	struct node_view *view = node_view_map(request->view, key);
	struct node_view *list = node_view_list(view, "drafts");
	size_t number = 0;

	for (size_t i = 0; i < drafts->count; i++) {
		if (group_of(&drafts->items[i], request->user.name) != group)
			continue;
		if (number >= shown.first && number < shown.end)
			add_draft(request, node_view_map(list, NULL), &drafts->items[i]);
		number++;
	}
	node_view_text(view, "show", groups[group].name);
	node_view_text(view, "heading", editor_request_words(request, groups[group].heading));
	node_view_number(view, "count", (int64_t)number);
	node_view_flag(view, "more", number > shown.end);
}

static int list_drafts(struct editor_request *request, struct drafts *ret_drafts)
{
	if (request->editor->hosted[0] != '\0')
		editor_browser_expire(request->editor->drafts);
	return editor_drafts_list(request->editor->drafts, EDITOR_DRAFTS_ALL, &ret_drafts->items,
				  &ret_drafts->count, &request->error);
}

/* Add each list of unpublished drafts that is not empty, under its name, with at most count_max
 * drafts. Returns as editor_drafts_list(). */
static int draft_lists_add(struct editor_request *request, size_t count_max)
{
	struct drafts drafts = {0};
	int r = list_drafts(request, &drafts);

	for (enum group group = WAITING; r == 0 && group < PUBLISHED; group++)
		if (count_group(request, &drafts, group) > 0)
			add_group(request, groups[group].name, &drafts, group,
				  (struct editor_paging){0, count_max});
	editor_drafts_list_free(drafts.items, drafts.count);
	return r;
}

static int draft_lists_show(struct editor_request *request)
{
	const char *name = editor_request_query(request, "show");
	struct drafts drafts = {0};
	enum group group = WAITING;
	int r;

	while (name[0] != '\0' && group < GROUPS && strcmp(groups[group].name, name) != 0)
		group++;
	r = group < GROUPS ? list_drafts(request, &drafts) : -ENOENT;
	if (r != 0)
		return r;
	add_group(
		request, "group", &drafts, group,
		editor_paging_add(request, count_group(request, &drafts, group), DRAFTS_PER_PAGE));
	editor_drafts_list_free(drafts.items, drafts.count);
	return editor_response_page(request, "draft-list", groups[group].heading);
}

/* --- the home page ---------------------------------------------------------------------------- */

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

/* counts has the number of listings of each source, so that source-list need not count again. */
static int add_sources(struct editor_request *request, const struct catalog_value *counts)
{
	struct catalog_value *message = tools_call_request("source-list"), *answer = NULL;
	int r;

	catalog_map_bool(&message, "counts", false);
	r = editor_request_ask(request, message, &answer);
	if (r == 0)
		r = editor_source_view_list(request, catalog_value_get(answer, "sources"), counts,
					    EDITOR_WAITING_BRIEF_MAX);
	catalog_value_free(answer);
	return r;
}

static int add_overview(struct editor_request *request)
{
	struct catalog_value *message = tools_call_request("overview"), *answer = NULL;
	int r;

	catalog_map_text(&message, "state", "delisted");
	catalog_map_count(&message, "limit", 1);
	r = editor_request_ask(request, message, &answer);
	node_view_copy(request->view, catalog_value_get(answer, "counts"), "hidden delisted");
	if (r == 0)
		r = add_sources(request, catalog_value_get(answer, "sources"));
	catalog_value_free(answer);
	return r;
}

static void add_public_page(struct editor_request *request)
{
	char site[NODE_CONFIG_URL_BYTES];

	(void)editor_portal_url(request, site); /* any URL */
	if (site[0] != '\0')
		node_view_print(request->view, "public_page", "%s/members/%s", site,
				request->member);
}

static int add_catalogue(struct editor_request *request)
{
	struct editor_cached cached;
	int r = editor_cache_take(request, &cached);

	if (r != 0)
		return r;
	node_view_count(request->view, "total", (int64_t)cached.shown_count);
	node_view_flag(request->view, "empty", cached.listing_count == 0);
	node_view_flag(request->view, "updating", cached.is_updating);
	if (cached.report != NULL && cached.listing_count > 0) {
		editor_advice_add_summary(request, cached.report, ITEMS_SHOWN);
		node_view_count(request->view, "advised", (int64_t)cached.report->advised_count);
		node_view_flag(request->view, "has_advice",
			       cached.report->advised_count + cached.report->foreign_descriptions >
				       0);
		node_view_count(request->view, "no_licence",
				(int64_t)cached.report->affected[TOOLS_QUALITY_LICENCE]);
		node_view_count(request->view, "no_contact",
				(int64_t)cached.report->affected[TOOLS_QUALITY_CONTACT]);
		add_problem(request, "dead_links", cached.report, TOOLS_QUALITY_DEAD_LINK);
		add_problem(request, "overdue_updates", cached.report, TOOLS_QUALITY_OVERDUE);
	}
	editor_checklist_add(request, cached.listing_count > 0);
	editor_cache_return(&cached);
	add_public_page(request);
	return 0;
}

static int show_home(struct editor_request *request)
{
	int r;

	if (editor_hosted_has_decision(request))
		return editor_response_redirect(request, NULL, "/key");
	r = draft_lists_add(request, ITEMS_SHOWN);
	if (r != 0)
		return r;
	if (editor_hosted_is_applicant(request)) {
		node_view_flag(request->view, "empty", true);
		return editor_response_page(request, "home", NODE_WORDS("Home"));
	}
	/* Drafts remain available while the node is down. */
	if (add_overview(request) != 0 || add_catalogue(request) != 0)
		node_view_text(request->view, "node_problem", request->error.text);
	editor_staff_inbox_list_add(request, ITEMS_SHOWN);
	editor_complaints_add(request, ITEMS_SHOWN);
	editor_member_add_update(request);
	editor_download_add_task(request);
	editor_agreement_add(request, NULL);
	editor_council_add_home(request);
	(void)editor_pending_show(request); /* /colleagues reports a failure */
	editor_scan_add(request);
	editor_secretariat_add(request, ITEMS_SHOWN);
	editor_revoked_add(request);
	editor_stored_add_home(request);
	editor_api_tokens_add_home(request);
	editor_usage_add_home(request);
	editor_response_warn_rotation(request);
	if (editor_exposure_review(request))
		editor_colleague_announce_exposure(request);
	r = editor_hosted_add_key_check(request);
	return r != 0 ? r : editor_response_page(request, "home", NODE_WORDS("Home"));
}

static int show_settings(struct editor_request *request)
{
	node_view_flag(request->view, "has_files", editor_stored_is_shown(request->editor));
	return editor_response_page(request, "settings", NODE_WORDS("Settings"));
}

static int show_help(struct editor_request *request)
{
	const char *topic = editor_request_query(request, "topic");
	const char *tag = request->page.locale.tag;
	bool is_chinese = strncmp(tag, "zh", 2) == 0;
	const char *language = is_chinese ? "zh" : "en";
	const struct editor_embedded_file *page = editor_help_pages;
	char name[64]; /* a longer name is cut, and matches no page */

	if (topic == NULL || topic[0] == '\0')
		topic = "README";
	(void)snprintf(name, sizeof name, "%s%s", is_chinese ? "zh/" : "", topic);
	while (page->name != NULL && strcmp(page->name, name) != 0)
		page++;
	if (page->name == NULL || strchr(topic, '/') != NULL)
		return -ENOENT;
	node_view_text(request->view, "guide", page->text);
	node_view_text(request->view, "guide_language", language);
	node_view_flag(request->view, "is_translated", strcmp(tag, language) == 0);
	node_view_flag(request->view, "is_topic", strcmp(topic, "README") != 0);
	return editor_response_page(request, "guide", NODE_WORDS("Help"));
}

static const struct editor_route routes[] = {
	{"GET", "/", EDITOR_ROLE_EDITOR, 0, show_home, NULL},
	{"GET", "/advice", EDITOR_ROLE_EDITOR, 0, editor_advice_show, NULL},
	{"GET", "/advice/titles", EDITOR_ROLE_EDITOR, 0, editor_titles_show, NULL},
	{"POST", "/advice/titles", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM, editor_titles_submit,
	 "edit"},
	{"GET", "/advice/descriptions", EDITOR_ROLE_EDITOR, 0, editor_titles_show_descriptions,
	 NULL},
	{"POST", "/advice/descriptions", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM,
	 editor_titles_submit_descriptions, "edit"},
	{"GET", "/drafts", EDITOR_ROLE_EDITOR, 0, draft_lists_show, NULL},
	{"GET", "/help", EDITOR_ROLE_EDITOR, 0, show_help, NULL},
	{"GET", "/settings", EDITOR_ROLE_EDITOR, 0, show_settings, NULL},
	{"GET", "/settings/files", EDITOR_ROLE_EDITOR, 0, editor_stored_show, NULL},
	{"GET", "/settings/files/download", EDITOR_ROLE_EDITOR, 0, editor_stored_download, NULL},
	{"POST", "/settings/files/repair", EDITOR_ROLE_EDITOR, EDITOR_BODY_UPLOAD,
	 editor_stored_repair, "file-repair"},
	{"POST", "/settings/files/delete", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM,
	 editor_stored_delete, "file-propose file-delete file-keep"},
	{"POST", "/settings/files/links", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_stored_relink, "edit"},
	{"GET", "/revoked", EDITOR_ROLE_EDITOR, 0, editor_revoked_show, NULL},
	{"POST", "/revoked", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, editor_revoked_draft, "restore"},
	{"POST", "/revoked/dismiss", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_revoked_dismiss,
	 "dismiss-revoked"},
	{"GET", "/scan", EDITOR_ROLE_EDITOR, 0, editor_scan_show, NULL},
	{"POST", "/scan", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_scan_post,
	 "scan-propose scan-start scan-cancel"},
	{"GET", "/scan/headers", EDITOR_ROLE_EDITOR, 0, editor_headers_show, NULL},
	{"POST", "/scan/headers", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_headers_post,
	 "header-propose header-confirm header-cancel"},
	{"POST", "/start/no-place", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM,
	 editor_checklist_decline_place, EDITOR_NO_AUDIT("it only hides a step of the checklist")},
	{"GET", "/usage", EDITOR_ROLE_EDITOR, 0, editor_usage_show, NULL},
	{"GET", "/usage.csv", EDITOR_ROLE_EDITOR, 0, editor_usage_send_csv, NULL},
	{0},
};

const struct editor_module editor_dashboard_module = {routes, NULL, editor_cache_close};
