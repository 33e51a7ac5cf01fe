#include "tools/editor/council/members.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/edition.h"
#include "node/answer/trust.h"
#include "node/hosting/limits.h"
#include "node/http/page/dataset/report.h"
#include "tools/command/call.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"

#define MEMBERS_PER_PAGE 50
#define NEAR_PERCENT     90

/* The most urgent first. */
enum need { FORKED, BROKEN, UNCONNECTED, SILENT, OVERDUE, QUOTA, OUTDATED, NEED_COUNT };

static const char *const need_names[NEED_COUNT] = {"forked",  "broken", "unconnected", "silent",
						   "overdue", "quota",  "outdated"};

struct survey {
	struct editor_request *request;
	struct catalog_value *members, *status, *hosted; /* the node's answers */
};

struct row {
	const struct catalog_value *member, *hosted; /* hosted is NULL unless this node hosts it */
	bool needs[NEED_COUNT];
};

/* Whether the member is near any limit.  Those limits are added to list, which may be NULL. */
static bool check_quotas(const struct survey *survey, const struct row *row, struct node_view *list)
{
	uint64_t live = catalog_value_get_count(row->member, "live");
	bool is_hosted = node_trust_is_hosted(row->member), is_near = false;
	const struct {
		const char *kind;
		uint64_t used, limit; /* 0: no limit */
	} quotas[] = {
		{"charter", live, catalog_charter_profile(survey->request->charter)->listings_max},
		{"listings", live, is_hosted ? NODE_HOSTING_LISTINGS_MAX : 0},
		{"records", live + catalog_value_get_count(row->member, "withdrawn"),
		 is_hosted ? NODE_HOSTING_RECORDS_MAX : 0},
		{"batches", catalog_value_get_count(row->hosted, "batches_today"),
		 NODE_HOSTING_BATCHES_MAX},
	};

	for (size_t i = 0; i < sizeof quotas / sizeof *quotas; i++) {
		if (quotas[i].limit == 0 || quotas[i].used * 100 / NEAR_PERCENT < quotas[i].limit)
			continue;
		is_near = true;
		if (list != NULL) {
			struct node_view *view = node_view_map(list, NULL);

			node_view_text(view, "kind", quotas[i].kind);
			node_view_number(view, "used", (int64_t)quotas[i].used);
			node_view_number(view, "limit", (int64_t)quotas[i].limit);
		}
	}
	return is_near;
}

static struct row examine(const struct survey *survey, const struct catalog_value *member)
{
	const char *name = catalog_value_get_text(member, "name"),
		   *state = catalog_value_get_text(member, "state");
	struct row row = {.member = member,
			  .hosted = catalog_values_find(
				  catalog_value_get(survey->hosted, "members"), "name", name)};
	uint64_t edition = catalog_value_get_count(member, "edition");
	bool is_hosted = node_trust_is_hosted(member);

	if (strcmp(catalog_value_get_text(member, "standing"), "member") != 0)
		return row;
	row.needs[FORKED] = strcmp(state, "forked") == 0;
	row.needs[BROKEN] = strcmp(state, "broken") == 0;
	if (row.needs[FORKED] || row.needs[BROKEN])
		return row; /* the log is frozen, so its other facts are out of date */
	row.needs[UNCONNECTED] = catalog_value_get_count(member, "target") == 0 &&
				 strcmp(name, survey->request->member) != 0 &&
				 catalog_values_find(catalog_value_get(survey->status, "peers"),
						     "member", name) == NULL;
	row.needs[is_hosted ? OVERDUE : SILENT] = catalog_value_get_bool(member, "old");
	row.needs[QUOTA] = check_quotas(survey, &row, NULL);
	row.needs[OUTDATED] =
		!is_hosted && edition > 0 &&
		(edition < CATALOG_EDITION ||
		 strverscmp(catalog_value_get_text(member, "version"), PACKAGE_VERSION) < 0);
	return row;
}

static int compare_rows(const void *a, const void *b)
{
	const struct row *one = a, *other = b;
	int order = memcmp(other->needs, one->needs, sizeof one->needs);

	return order != 0 ? order
			  : strcmp(catalog_value_get_text(one->member, "name"),
				   catalog_value_get_text(other->member, "name"));
}

static void add_row(const struct survey *survey, const struct row *row, struct node_view *view)
{
	const struct catalog_value *details = catalog_value_get(row->member, "details");
	const char *current = catalog_value_get_text(row->member, "current");
	struct node_view *needs = node_view_list(view, "needs");
	char now[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(survey->request->page.now_s, now);
	node_view_copy(view, row->member, "name title version");
	node_view_copy(view, details, "contact homepage");
	node_report_add_mailto(view, catalog_value_get_text(details, "contact"));
	node_view_flag(view, "hosted_here", row->hosted != NULL);
	node_view_flag(view, "clock_ahead", strcmp(current, now) > 0);
	node_view_time(view, "date", NODE_VIEW_DATE, current);
	node_view_time(view, "due", NODE_VIEW_DATE,
		       catalog_value_get_text(catalog_value_get(row->member, "hosting"), "due"));
	(void)check_quotas(survey, row, node_view_list(view, "quotas")); /* known from needs */
	for (size_t i = 0; i < NEED_COUNT; i++)
		if (row->needs[i])
			node_view_text(node_view_map(needs, NULL), "need", need_names[i]);
}

static int add_members(const struct survey *survey)
{
	struct editor_request *request = survey->request;
	const struct catalog_value *members = catalog_value_get(survey->members, "members");
	const char *show = editor_request_query(request, "show");
	struct node_view *filters = node_view_list(request->view, "filters"),
			 *list = node_view_list(request->view, "members");
	struct row *rows = calloc(catalog_value_count(members) + 1, sizeof *rows);
	int64_t counts[NEED_COUNT] = {0};
	struct editor_paging paging;
	size_t count = 0;

	if (rows == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		bool is_shown = false;

		rows[count] = examine(survey, catalog_value_at(members, i, NULL));
		for (size_t n = 0; n < NEED_COUNT; n++) {
			counts[n] += rows[count].needs[n];
			is_shown |= rows[count].needs[n] &&
				    (show[0] == '\0' || strcmp(show, need_names[n]) == 0);
		}
		count += is_shown;
	}
	for (size_t n = 0; n < NEED_COUNT; n++) {
		struct node_view *filter = node_view_map(filters, NULL);

		node_view_text(filter, "need", need_names[n]);
		node_view_number(filter, "count", counts[n]);
		node_view_flag(filter, "current", strcmp(show, need_names[n]) == 0);
	}
	node_view_text(request->view, "show", show);
	qsort(rows, count, sizeof *rows, compare_rows);
	paging = editor_paging_add(request, count, MEMBERS_PER_PAGE);
	for (size_t i = paging.first; i < paging.end; i++)
		add_row(survey, &rows[i], node_view_map(list, NULL));
	free(rows);
	return 0;
}

int editor_members_show(struct editor_request *request)
{
	struct survey survey = {.request = request};
	struct catalog_value *message;
	int r = editor_officer_require(request, "members");

	if (r != 0)
		return r;
	message = tools_call_request("members");
	catalog_map_bool(&message, "brief", true);
	r = editor_request_ask(request, message, &survey.members);
	if (r == 0)
		r = editor_request_ask(request, tools_call_request("status"), &survey.status);
	if (r == 0)
		r = editor_request_ask(request, tools_call_request("hosted"), &survey.hosted);
	if (r == 0)
		r = add_members(&survey);
	node_view_flag(request->view, "isolated",
		       node_trust_count_with_node(survey.status) > 1 &&
			       catalog_value_count(catalog_value_get(survey.status, "peers")) == 0);
	if (r == 0)
		r = editor_response_page(request, "council-members",
					 NODE_WORDS("Members that need help"));
	catalog_value_free(survey.members);
	catalog_value_free(survey.status);
	catalog_value_free(survey.hosted);
	return r;
}
