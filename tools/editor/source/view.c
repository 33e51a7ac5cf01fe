#include "tools/editor/source/view.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/command/call.h"
#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/review/meanings.h"
#include "tools/editor/review/menus.h"
#include "tools/editor/review/unpublished.h"
#include "tools/editor/source/waiting.h"
#include "tools/harvest/plan.h"
#include "tools/harvest/spool.h"
#include "node/source/layout/layout.h"

#define HELD_PER_PAGE     50
#define UNPUBLISHED_NAMED 5

static void add_count(struct node_view *view, const char *key, const struct catalog_value *map,
		      const char *name)
{
	node_view_count(view, key, (int64_t)catalog_value_get_count(map, name));
}

static void add_texts(struct node_view *view, const char *key, const struct catalog_value *map)
{
	const struct catalog_value *texts = catalog_value_get(map, key);
	struct node_view *list = node_view_list(view, key);

	for (size_t i = 0; i < catalog_value_count(texts); i++)
		node_view_text(node_view_map(list, NULL), "text",
			       catalog_value_text(catalog_value_at(texts, i, NULL)));
}

static void add_schedule(struct node_view *view, uint64_t every_s)
{
	node_view_print(view, "every", "%" PRIu64, every_s);
	node_view_flag(view, "manual", every_s == 0);
	if (every_s % 86400 == 0)
		node_view_count(view, "days", (int64_t)(every_s / 86400));
	else if (every_s % 3600 == 0)
		node_view_count(view, "hours", (int64_t)(every_s / 3600));
	else
		node_view_count(view, "minutes", (int64_t)(every_s / 60 + (every_s % 60 != 0)));
}

void editor_source_view_portal(struct editor_request *request, const char *url, uint64_t every_s)
{
	const uint64_t offers[] = {3600, 21600, 86400, 604800, 0, every_s};
	struct node_view *view = node_view_map(request->view, "portal");
	struct node_view *list = node_view_list(view, "schedules");
	size_t count = sizeof offers / sizeof *offers;

	node_view_text(view, "typed", url);
	for (size_t i = 0; i < count; i++) {
		struct node_view *option = node_view_map(list, NULL);

		add_schedule(option, offers[i]);
		node_view_flag(option, "selected", offers[i] == every_s);
		count -= offers[i] == every_s;
	}
}

/* The operator's URL may contain a password or a token, so only its host is shown. */
static void add_section(struct node_view *view, const struct tools_plan *plan, const char *name)
{
	for (size_t i = 0; i < plan->count; i++) {
		struct catalog_url_parts url = catalog_url_split(plan->sources[i].url);

		if (strcmp(plan->sources[i].name, name) != 0)
			continue;
		add_schedule(node_view_map(view, "schedule"), plan->sources[i].every_s);
		if (url.authority != plan->sources[i].url)
			node_view_text_n(view, "address", url.host, (size_t)(url.path - url.host));
	}
}

static void add_result(struct node_view *view, const struct catalog_value *result)
{
	const struct catalog_value *counts = catalog_value_get(result, "counts");
	struct node_view *changes = node_view_map(view, "counts");
	char date[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds((uint32_t)catalog_value_get_count(result, "time"), date);
	node_view_time(view, "date", NODE_VIEW_MOMENT, date);
	node_view_time(view, "ago", NODE_VIEW_AGO, date);
	node_view_flag(view, "problem", catalog_value_get_text(result, "problem")[0] != '\0');
	node_view_flag(view, "drafted", catalog_value_get_bool(result, "drafted"));
	add_count(changes, "new", counts, "new");
	add_count(changes, "changed", counts, "changed");
	add_count(changes, "withdraw", counts, "withdrawn");
	add_count(view, "rejected", counts, "rejected");
}

static bool is_about(const struct editor_draft *draft, const char *name)
{
	return (draft->kind == EDITOR_DRAFT_SOURCE || draft->kind == EDITOR_DRAFT_SOURCE_REMOVAL ||
		draft->kind == EDITOR_DRAFT_HARVEST) &&
	       strcmp(draft->title, name) == 0;
}

/* Add the result of a source's last run, with the rows of a file that it did not publish. */
static void add_last_run(struct editor_request *request, struct node_view *view,
			 const struct catalog_value *source)
{
	const struct catalog_value *result = catalog_value_get(source, "result");

	if (result != NULL)
		add_result(node_view_map(view, "result"), result);
	if (strcmp(catalog_value_get_text(source, "kind"), "file") == 0)
		editor_unpublished_add(request, view, catalog_value_get_text(result, "draft"),
				       UNPUBLISHED_NAMED, false);
}

int editor_source_view_list(struct editor_request *request, const struct catalog_value *sources,
			    const struct catalog_value *counts, size_t rows_max)
{
	struct node_view *list = node_view_list(request->view, "sources");
	struct catalog_value *harvests = NULL;
	struct editor_draft *drafts = NULL;
	struct tools_plan plan;
	struct node_error ignored;
	bool needs_harvester = false;
	size_t count = 0;
	int r = editor_drafts_list(request->editor->drafts, EDITOR_DRAFTS_UNPUBLISHED, &drafts,
				   &count, &request->error);

	if (r == 0)
		r = editor_request_ask(request, tools_call_request("harvests"), &harvests);
	(void)tools_plan_open(request->editor->node_dir, &plan, &ignored); /* or it is empty */
	for (size_t i = 0; r == 0 && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		const struct catalog_value *portal = catalog_value_get(source, "portal");
		const char *name = catalog_value_get_text(source, "name"),
			   *title = catalog_value_get_text(source, "title");
		bool is_section = strcmp(catalog_value_get_text(source, "kind"), "config") == 0 &&
				  !catalog_value_get_bool(source, "unconfigured");
		struct node_view *view = node_view_map(list, NULL),
				 *open = node_view_list(view, "drafts");

		node_view_copy(view, source, "name kind prefix");
		node_view_text(view, "title", title[0] != '\0' ? title : name + (name[0] == ':'));
		node_view_flag(view, "is_namesake",
			       title[0] != '\0' &&
				       catalog_values_find(sources, "title", title) != source);
		node_view_flag(view, "is_section", is_section);
		node_view_print(view, "revision", "%" PRIu64,
				catalog_value_get_count(source, "revision"));
		node_view_number(view, "listings",
				 (int64_t)catalog_value_get_count(source, "listings"));
		add_count(view, "datasets", counts != NULL ? counts : source,
			  counts != NULL ? name : "listings");
		add_count(view, "held", source, "held");
		node_view_flag(view, "requested",
			       catalog_value_get(source, "run_requested") != NULL);
		if (portal != NULL) {
			node_view_text(view, "address", catalog_value_get_text(portal, "url"));
			add_schedule(node_view_map(view, "schedule"),
				     catalog_value_get_count(portal, "every_s"));
		} else if (is_section && request->editor->hosted[0] == '\0') {
			add_section(view, &plan, name);
		}
		needs_harvester |= portal != NULL || is_section;
		add_last_run(request, view, source);
		for (size_t k = 0; k < count; k++)
			if (is_about(&drafts[k], name))
				node_view_text(open, NULL, drafts[k].id);
		r = editor_waiting_add(
			request, view, source,
			catalog_values_find(catalog_value_get(harvests, "harvests"), "name", name),
			rows_max);
	}
	node_view_flag(request->view, "unattended",
		       needs_harvester && !tools_spool_is_attended(request->editor->node_dir));
	tools_plan_close(&plan);
	catalog_value_free(harvests);
	editor_drafts_list_free(drafts, count);
	return r;
}

static void add_columns(struct editor_request *request, const struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	struct node_view *list = node_view_list(request->view, "columns"), *view;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *heading = NULL,
			   *use = catalog_value_text(catalog_value_at(columns, i, &heading));
		char property[64];

		if (use == NULL)
			continue;
		(void)snprintf(property, sizeof property, "%.*s", (int)strcspn(use, "@"), use);
		view = node_view_map(list, NULL);
		node_view_text(view, "heading", node_layout_heading(layout, heading));
		node_view_text(view, "use", use);
		node_view_flag(view, "shows_kept", catalog_value_get_bool(layout, "shows_kept"));
		editor_menus_add_label(&request->page, view, property);
		node_view_text(view, "tag", strchr(use, '@') != NULL ? strchr(use, '@') + 1 : "");
	}
	editor_meanings_add(&request->page, request->view, layout);
}

static int add_held(struct editor_request *request, const struct catalog_value *source)
{
	struct editor_paging paging =
		editor_paging_add(request, catalog_value_get_count(source, "held"), HELD_PER_PAGE);
	struct node_view *list = node_view_list(request->view, "rows");
	struct catalog_value *cursor = NULL;
	size_t position = 0;
	int r = 0;

	for (bool has_more = true; has_more && position < paging.end; has_more = cursor != NULL) {
		struct catalog_value *message = tools_call_request("source-rows"), *page = NULL;
		const struct catalog_value *rows;

		catalog_map_text(&message, "name", request->segment);
		catalog_map_bool(&message, "held", true);
		if (cursor != NULL)
			catalog_map_value(&message, "cursor", cursor);
		r = editor_request_ask(request, message, &page);
		rows = catalog_value_get(page, "rows");
		for (size_t i = 0; i < catalog_value_count(rows); i++, position++) {
			const struct catalog_value *row = catalog_value_at(rows, i, NULL);
			struct node_view *view;

			if (position < paging.first || position >= paging.end)
				continue;
			view = node_view_map(list, NULL);
			node_view_copy(view, row, "id state like");
			node_view_text(view, "cause", catalog_value_get_text(row, "waiting"));
			node_view_copy(view, catalog_value_get(row, "hold"), "reason column value");
		}
		cursor = r == 0 ? catalog_value_take(page, "cursor") : NULL;
		catalog_value_free(page);
	}
	catalog_value_free(cursor);
	return r;
}

int editor_source_view_details(struct editor_request *request, const struct catalog_value *source)
{
	add_texts(request->view, "new_columns", catalog_value_get(source, "result"));
	add_columns(request, catalog_value_get(source, "layout"));
	return add_held(request, source);
}
