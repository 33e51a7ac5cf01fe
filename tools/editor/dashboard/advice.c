#include "tools/editor/dashboard/advice.h"

#include <errno.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/cache.h"
#include "tools/quality/overdue.h"

#define LISTINGS_PER_PAGE 25

static void add_rule(const struct editor_request *request, struct node_view *view, size_t indicator)
{
	const struct tools_quality_rule *rule = &tools_quality_indicators_table[indicator];

	node_view_text(view, "indicator", rule->name);
	node_view_text(view, "property", rule->property);
	node_view_text(view, "problem", editor_request_words(request, rule->problem));
	node_view_text(view, "advice", editor_request_words(request, rule->advice));
}

void editor_advice_add_summary(struct editor_request *request,
			       const struct tools_quality_report *report, size_t count_max)
{
	struct node_view *list = node_view_list(request->view, "improvements");
	struct node_view *check = node_view_map(request->view, "link_check");

	for (size_t i = 0; i < report->ranking_count && i < count_max; i++) {
		struct node_view *view = node_view_map(list, NULL);

		add_rule(request, view, report->ranking[i]);
		node_view_number(view, "count", (int64_t)report->affected[report->ranking[i]]);
	}
	node_view_count(request->view, "no_english",
			(int64_t)report->affected[TOOLS_QUALITY_ENGLISH_TITLE]);
	node_view_count(request->view, "no_english_description",
			(int64_t)report->foreign_descriptions);
	node_view_time(check, "date", NODE_VIEW_DATE,
		       catalog_value_get_text(report->link_check, "checked"));
	node_view_flag(check, "complete", catalog_value_get_bool(report->link_check, "complete"));
}

static void add_listing(struct editor_request *request, struct node_view *view,
			const struct tools_quality_report *report,
			const struct tools_quality_listing *listing)
{
	const struct tools_quality_assessment *assessment = &listing->assessment;
	struct node_view *problems = node_view_list(view, "problems");

	node_view_text(view, "id", listing->id);
	node_page_text(&request->page, view, "title", listing->title, SIZE_MAX);
	for (size_t k = 0; k < TOOLS_QUALITY_INDICATORS; k++)
		if (tools_quality_assess_has(assessment, k))
			add_rule(request, node_view_map(problems, NULL), k);
	if (assessment->overdue_days > 0) {
		char due[CATALOG_DATE_BYTES_MAX + 1];

		catalog_date_from_seconds(request->page.now_s - (int64_t)assessment->overdue_days *
									TOOLS_QUALITY_DAY_S,
					  due);
		node_view_time(node_view_map(view, "overdue"), "date", NODE_VIEW_DATE, due);
	}
	if (assessment->dead_url != NULL) {
		const struct catalog_value *link =
			tools_quality_assess_dead(report->dead, assessment->dead_url);
		struct node_view *dead = node_view_map(view, "dead");

		node_page_link(dead, "link", assessment->dead_url, assessment->dead_url);
		node_view_time(dead, "date", NODE_VIEW_DATE, catalog_value_get_text(link, "since"));
		node_view_copy(dead, link, "what");
	}
}

void editor_advice_add_listings(struct editor_request *request, struct node_view *list,
				const struct tools_quality_report *report, int indicator,
				size_t first, size_t end)
{
	for (size_t i = 0, number = 0; i < report->advised_count && number < end; i++) {
		const struct tools_quality_listing *listing = &report->listings[i];

		if (indicator >= 0 &&
		    !tools_quality_assess_has(&listing->assessment, (size_t)indicator))
			continue;
		if (number++ >= first)
			add_listing(request, node_view_map(list, NULL), report, listing);
	}
}

static int show_listing(struct editor_request *request, const char *id)
{
	struct tools_quality_report *report = NULL;
	struct node_client *client = NULL;
	int r = editor_request_node(request, &client);

	if (r == 0)
		r = tools_quality_report_new(client, request->member, id, request->page.now_s,
					     &report, &request->error);
	if (r != 0)
		return r;
	editor_advice_add_summary(request, report, 0);
	add_listing(request, node_view_map(request->view, "listing"), report, &report->listings[0]);
	tools_quality_report_free(report);
	return editor_response_page(request, "advice-listing", NODE_WORDS("Advice"));
}

static void add_report(struct editor_request *request, const struct tools_quality_report *report,
		       int indicator)
{
	size_t count = indicator >= 0 ? report->affected[indicator] : report->advised_count;
	struct editor_paging paging = editor_paging_add(request, count, LISTINGS_PER_PAGE);

	node_view_flag(request->view, "ready", true);
	node_view_flag(request->view, "empty", report->count == 0);
	node_view_count(request->view, "found", (int64_t)count);
	editor_advice_add_summary(request, report,
				  indicator < 0 && paging.first == 0 ? SIZE_MAX : 0);
	editor_advice_add_listings(request, node_view_list(request->view, "listings"), report,
				   indicator, paging.first, paging.end);
}

int editor_advice_show(struct editor_request *request)
{
	const char *id = editor_request_query(request, "id");
	const char *name = editor_request_query(request, "indicator");
	int indicator = tools_quality_assess_indicator(name), r;
	struct editor_cached cached;

	if (id[0] != '\0')
		return show_listing(request, id);
	if (name[0] != '\0' && indicator < 0)
		return -ENOENT;
	r = editor_cache_take(request, &cached);
	if (r != 0)
		return r;
	if (indicator >= 0)
		add_rule(request, node_view_map(request->view, "filter"), (size_t)indicator);
	node_view_flag(request->view, "updating", cached.is_updating);
	if (cached.report != NULL)
		add_report(request, cached.report, indicator);
	editor_cache_return(&cached);
	return editor_response_page(request, "advice",
				    indicator >= 0
					    ? tools_quality_indicators_table[indicator].problem
					    : NODE_WORDS("Advice"));
}
