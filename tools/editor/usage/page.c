#include "tools/editor/usage/page.h"

#include <sys/param.h>

#include "catalog/base/value_get.h"
#include "node/usage/table.h"
#include "tools/editor/http/response.h"
#include "tools/editor/usage/report.h"

#define LISTINGS_SHOWN 25
#define BARS           12
#define BAR_STEP       20 /* in the units of usage-chart.html */
#define BAR_HEIGHT     56

static int read_report(struct editor_request *request, size_t limit,
		       struct catalog_value **ret_report)
{
	struct editor_usage_query query = {request->member, request->editor->dir, NULL,
					   request->page.locale.tag, limit};
	struct node_client *client;
	int r = editor_request_node(request, &client);

	return r != 0 ? r : editor_usage_read(client, &query, ret_report, &request->error);
}

/* age is 0 for the current month. */
static const struct catalog_value *month_at(const struct catalog_value *months, size_t age)
{
	return catalog_value_at(months, catalog_value_count(months) - 1 - age, NULL);
}

static void add_name(struct node_view *view, const char *key, const struct catalog_value *month)
{
	node_view_time(view, key, NODE_VIEW_DATE, catalog_value_get_text(month, "month"));
}

static void add_chart(struct node_view *view, const struct catalog_value *months,
		      const char *figure)
{
	struct node_view *bars = node_view_list(view, "bars");
	int64_t counts[BARS], most = 1;

	for (size_t age = 0; age < BARS; age++) {
		counts[age] = catalog_value_get_int(month_at(months, age), figure, 0);
		most = MAX(most, counts[age]);
	}
	for (size_t age = BARS; age-- > 0;) {
		struct node_view *bar = node_view_map(bars, NULL);
		int height = (int)MAX(1 + (counts[age] > 0), counts[age] * BAR_HEIGHT / most);

		add_name(bar, "month", month_at(months, age));
		node_view_number(bar, "count", counts[age]);
		node_view_print(bar, "x", "%zu", 2 + (BARS - 1 - age) * BAR_STEP);
		node_view_print(bar, "y", "%d", BAR_HEIGHT - height);
		node_view_print(bar, "height", "%d", height);
	}
	node_view_text(view, "figure", figure);
	node_view_number(view, "current", counts[0]);
	node_view_number(view, "previous", counts[1]);
}

/* The table starts with the first month that has figures, and has at most count_max. */
static void add_months(struct node_view *view, const struct catalog_value *report, size_t count_max)
{
	const struct catalog_value *months = catalog_value_get(report, "months");
	const struct catalog_value *nodes = catalog_value_get(report, "nodes");
	size_t count = editor_usage_count_months(report);
	struct node_view *list = node_view_list(view, "months");
	struct node_view *charts = node_view_list(view, "charts");

	node_view_copy(view, report, "enabled");
	node_view_flag(view, "has_figures", count > 0);
	if (count == 0)
		return;
	for (size_t age = 0; age < MIN(count, count_max); age++) {
		struct node_view *row = node_view_map(list, NULL);

		node_view_copy(row, month_at(months, age), "views clicks requests");
		add_name(row, "month", month_at(months, age));
	}
	if (catalog_value_get_bool(report, "enabled")) {
		add_chart(node_view_map(charts, NULL), months, "views");
		add_chart(node_view_map(charts, NULL), months, "clicks");
	}
	add_chart(node_view_map(charts, NULL), months, "requests");
	add_name(view, "month", month_at(months, 0));
	add_name(view, "since", month_at(months, BARS - 1));
	node_view_copy(view, nodes, "counted");
	node_view_count(view, "nodes", catalog_value_get_int(nodes, "known", 0));
}

void editor_usage_add_home(struct editor_request *request)
{
	struct node_view *view = node_view_map(request->view, "usage");
	struct catalog_value *report = NULL;

	node_view_flag(view, "failed", read_report(request, 0, &report) != 0);
	add_months(view, report, BARS);
	catalog_value_free(report);
}

static void add_rest(struct node_view *parent, const struct catalog_value *report)
{
	struct editor_usage_rest rest;
	struct node_view *view;

	if (!editor_usage_rest(report, &rest))
		return;
	view = node_view_map(parent, "rest");
	node_view_flag(view, "is_erased",
		       catalog_value_count(catalog_value_get(report, "listings")) < LISTINGS_SHOWN);
	node_view_number(view, "views", rest.views);
	node_view_number(view, "clicks", rest.clicks);
	node_view_number(view, "requests", rest.requests);
}

int editor_usage_show(struct editor_request *request)
{
	struct node_view *view = node_view_map(request->view, "usage");
	struct node_view *list = node_view_list(view, "listings");
	struct catalog_value *report = NULL;
	int r = read_report(request, LISTINGS_SHOWN, &report);
	const struct catalog_value *listings = catalog_value_get(report, "listings");

	add_months(view, report, NODE_USAGE_MONTHS);
	for (size_t i = 0; i < catalog_value_count(listings); i++)
		node_view_copy(node_view_map(list, NULL), catalog_value_at(listings, i, NULL),
			       "id title withdrawn views clicks requests");
	add_rest(view, report);
	catalog_value_free(report);
	return r != 0 ? r : editor_response_page(request, "usage", NODE_WORDS("Usage"));
}

int editor_usage_send_csv(struct editor_request *request)
{
	struct catalog_value *report = NULL;
	struct catalog_buffer text = {0};
	int r = read_report(request, SIZE_MAX, &report);

	if (r == 0)
		r = editor_usage_csv(report, &text);
	if (r == 0)
		r = editor_response_bytes(request, "text/csv; charset=utf-8", "usage.csv",
					  catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	catalog_value_free(report);
	return r;
}
