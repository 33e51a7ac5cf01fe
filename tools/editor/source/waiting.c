#include "tools/editor/source/waiting.h"

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/call.h"

/* The rows of one source in one list of the page. */
struct group {
	struct node_view *list, *view, *rows; /* the last two are NULL until there is a row */
	const struct catalog_value *source;
	size_t count, shown_max;
};

static void add_rows(struct group *group, const struct catalog_value *rows)
{
	for (size_t i = 0; i < catalog_value_count(rows); i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);
		struct node_view *view;

		if (group->count++ == 0) {
			group->view = node_view_map(group->list, NULL);
			group->rows = node_view_list(group->view, "rows");
		}
		if (group->count > group->shown_max)
			continue;
		view = node_view_map(group->rows, NULL);
		node_view_copy(view, row, "id like");
		node_view_copy(view, catalog_value_get(row, "hold"), "column value");
		node_view_text(view, "cause", catalog_value_get_text(row, "waiting"));
	}
}

static void finish(const struct group *group)
{
	const char *name = catalog_value_get_text(group->source, "name"),
		   *title = catalog_value_get_text(group->source, "title");

	if (group->count == 0)
		return;
	node_view_text(group->view, "name", name);
	node_view_text(group->view, "title", title[0] != '\0' ? title : name);
	node_view_number(group->view, "count", (int64_t)group->count);
	node_view_flag(group->view, "more", group->count > group->shown_max);
}

static int add_waiting(struct editor_request *request, struct group group)
{
	struct catalog_value *cursor = NULL;
	int r;

	do {
		struct catalog_value *message = tools_call_request("source-rows"), *page = NULL;

		catalog_map_text(&message, "name", catalog_value_get_text(group.source, "name"));
		catalog_map_bool(&message, "waiting", true);
		if (cursor != NULL)
			catalog_map_value(&message, "cursor", cursor);
		r = editor_request_ask(request, message, &page);
		add_rows(&group, catalog_value_get(page, "rows"));
		cursor = r == 0 ? catalog_value_take(page, "cursor") : NULL;
		catalog_value_free(page);
	} while (cursor != NULL);
	finish(&group);
	return r;
}

/* The list of all sources omits the long fields of their results. */
static int add_loosened(struct editor_request *request, struct group group)
{
	struct catalog_value *message = tools_call_request("source-list"), *answer = NULL;
	const struct catalog_value *source;
	int r;

	catalog_map_text(&message, "name", catalog_value_get_text(group.source, "name"));
	catalog_map_bool(&message, "counts", false);
	r = editor_request_ask(request, message, &answer);
	source = catalog_value_first(catalog_value_get(answer, "sources"));
	add_rows(&group, catalog_value_get(catalog_value_get(source, "result"), "loosened_ids"));
	finish(&group);
	catalog_value_free(answer);
	return r;
}

int editor_waiting_add(struct editor_request *request, const struct catalog_value *sources,
		       size_t shown_max)
{
	struct node_view *waiting = node_view_list(request->view, "waiting_rows"),
			 *loosened = node_view_list(request->view, "loosened_rows");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(sources); i++) {
		const struct catalog_value *source = catalog_value_at(sources, i, NULL);
		struct group group = {.list = waiting, .source = source, .shown_max = shown_max};

		if (catalog_value_get(source, "result") == NULL) /* it has never run */
			continue;
		r = add_waiting(request, group);
		group.list = loosened;
		if (r == 0)
			r = add_loosened(request, group);
	}
	return r;
}
