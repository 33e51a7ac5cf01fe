#include "tools/editor/secretariat/needs.h"

#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/edition.h"
#include "node/answer/trust.h"
#include "node/hosting/limits.h"

#define NEAR_PERCENT 90
/* An amendment has the time of its proposal, so allow two weeks for the vote and one to start. */
#define NEWCOMER_S (21 * 24 * 3600)

enum need {
	OUTDATED,
	QUOTA,
	OVERDUE,
	SILENT,
	UNCONNECTED,
	BROKEN,
	FORKED,
	KEYLESS,
	EMAIL,
	NEED_COUNT
};

static const char *const names[NEED_COUNT] = {"outdated", "quota",       "overdue",
					      "silent",   "unconnected", "broken",
					      "forked",   "keyless",     "undelivered"};

/* Whether the member is near any limit.  Those limits are added to list, which may be NULL. */
static bool check_quotas(const struct editor_rows *rows, const struct editor_row *row,
			 struct node_view *list)
{
	uint64_t live = catalog_value_get_count(row->member, "live");
	bool is_hosted = node_trust_is_hosted(row->member), is_near = false;
	const struct {
		const char *kind;
		uint64_t used, limit; /* 0: no limit */
	} quotas[] = {
		{"charter", live, catalog_charter_profile(rows->request->charter)->listings_max},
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

uint32_t editor_needs_first_newcomer(const struct editor_request *request)
{
	struct catalog_amendment amendment;
	struct catalog_change change;

	for (uint64_t i = 1; i <= catalog_charter_number(request->charter); i++) {
		if (catalog_amendment_decode(catalog_charter_amendment(request->charter, i),
					     &amendment) != 0 ||
		    amendment.time_s < request->page.now_s - NEWCOMER_S)
			continue;
		while (catalog_amendment_next(&amendment.changes, &change, NULL) == 0)
			if (change.verb == CATALOG_CHANGE_ADMIT)
				return change.as.admit.index;
	}
	return UINT32_MAX;
}

unsigned editor_needs_find(const struct editor_rows *rows, const struct editor_row *row)
{
	const struct catalog_value *member = row->member;
	const char *state = catalog_value_get_text(member, "state");
	uint64_t edition = catalog_value_get_count(member, "edition");
	bool is_hosted = node_trust_is_hosted(member);
	unsigned needs = 0;

	if (strcmp(catalog_value_get_text(member, "standing"), "member") != 0)
		return 0;
	/* The log is frozen, so its other facts are out of date. */
	if (strcmp(state, "forked") == 0 || strcmp(state, "broken") == 0)
		return 1U << (strcmp(state, "forked") == 0 ? FORKED : BROKEN);
	/* For a member with an editor here, the stage says this.  One that is hosted here without
	 * an account cannot start, however new it is. */
	if (catalog_value_get_count(member, "target") == 0 && !row->has_editor &&
	    (row->hosted != NULL ||
	     catalog_value_get_count(member, "index") < rows->first_newcomer) &&
	    strcmp(row->name, rows->request->member) != 0 &&
	    catalog_values_find(catalog_value_get(rows->status, "peers"), "member", row->name) ==
		    NULL)
		needs |= 1U << UNCONNECTED;
	if (catalog_value_get_bool(member, "old"))
		needs |= 1U << (is_hosted ? OVERDUE : SILENT);
	if (check_quotas(rows, row, NULL))
		needs |= 1U << QUOTA;
	if (!is_hosted && edition > 0 &&
	    (edition < CATALOG_EDITION ||
	     strverscmp(catalog_value_get_text(member, "version"), PACKAGE_VERSION) < 0))
		needs |= 1U << OUTDATED;
	return needs;
}

unsigned editor_needs_named(const char *name)
{
	for (unsigned i = 0; i < NEED_COUNT; i++)
		if (strcmp(name, names[i]) == 0)
			return 1U << i;
	return strcmp(name, "help") == 0 ? ~0U : 0;
}

void editor_needs_add(const struct editor_rows *rows, const struct editor_row *row,
		      struct node_view *view)
{
	const char *current = catalog_value_get_text(row->member, "current");
	struct node_view *needs = node_view_list(view, "needs");
	char now[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(rows->request->page.now_s, now);
	node_view_copy(view, row->member, "version has_node");
	node_view_flag(view, "hosted_here", row->hosted != NULL);
	node_view_flag(view, "clock_ahead", strcmp(current, now) > 0);
	node_view_time(view, "date", NODE_VIEW_DATE, current);
	node_view_time(view, "due", NODE_VIEW_DATE,
		       catalog_value_get_text(catalog_value_get(row->member, "hosting"), "due"));
	(void)check_quotas(rows, row, node_view_list(view, "quotas")); /* known from needs */
	for (unsigned i = NEED_COUNT; i > 0; i--)
		if ((row->needs & 1U << (i - 1)) != 0)
			node_view_text(node_view_map(needs, NULL), "need", names[i - 1]);
}
