#include "tools/editor/source/waiting.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/exact.h"
#include "tools/command/call.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/review/session.h"

#define TITLES_SHOWN 3 /* outside the details */

struct task {
	struct editor_request *request;
	struct node_view *list; /* of the source's tasks */
	const char *name;
	size_t shown_max, count;
	struct node_view *view, *rows, *titles; /* NULL until the task has begun */
};

static void begin(struct task *task)
{
	task->view = node_view_map(task->list, NULL);
	task->rows = node_view_list(task->view, "rows");
	task->titles = node_view_list(task->view, "titles");
	node_view_text(task->view, "task", task->name);
}

/* The caller owns the answer, which has no "listing" if the id is not listed. */
static struct catalog_value *ask_version(const struct task *task, const char *id)
{
	struct catalog_value *message = tools_call_request("version"), *answer = NULL;
	struct node_client *client;

	catalog_map_text(&message, "id", id);
	if (editor_request_node(task->request, &client) == 0)
		(void)node_client_call(client, message, &answer, NULL);
	else
		catalog_value_free(message);
	return answer;
}

/* Add the title of a published listing to a row, with its value at a path or else its terms.  The
 * source itself stores no text. */
static void add_listing(struct task *task, struct node_view *view, const char *id, const char *path)
{
	struct catalog_value *answer = ask_version(task, id);
	struct node_page *page = &task->request->page;
	const struct catalog_value *listing, *title;

	listing = catalog_value_get(answer, "listing");
	title = catalog_value_get(listing, "title");
	if (title != NULL && path[0] == '\0')
		editor_changes_add_terms(page, view, listing);
	else if (title != NULL && catalog_exact_find(listing, path) != NULL)
		editor_changes_add_value(page, node_view_map(view, "published"), NULL,
					 catalog_exact_find(listing, path));
	node_page_text(page, view, "dataset", title, SIZE_MAX);
	if (title != NULL && task->count <= TITLES_SHOWN)
		node_page_text(page, node_view_map(task->titles, NULL), "dataset", title, SIZE_MAX);
	catalog_value_free(answer);
}

/* row is an id, or a map with an id. */
static void add_row(struct task *task, const struct catalog_value *row)
{
	const char *id = catalog_value_text(row) != NULL ? catalog_value_text(row)
							 : catalog_value_get_text(row, "id");
	struct node_view *view;

	if (task->count++ == 0)
		begin(task);
	if (task->count > task->shown_max)
		return;
	view = node_view_map(task->rows, NULL);
	node_view_text(view, "id", id);
	node_view_copy(view, row, "like");
	node_view_flag(view, "is_text", catalog_value_get_text(row, "like")[0] == '\0');
	node_view_copy(view, catalog_value_get(row, "hold"), "column value");
	node_view_text(view, "cause", catalog_value_get_text(row, "waiting"));
	(void)editor_review_add_field(&(struct editor_review){.request = task->request}, view,
				      catalog_value_get_text(row, "path")); /* only its label */
	add_listing(task, view, id, catalog_value_get_text(row, "path"));
}

static void add_rows(struct task *task, const struct catalog_value *rows)
{
	for (size_t i = 0; i < catalog_value_count(rows); i++)
		add_row(task, catalog_value_at(rows, i, NULL));
}

/* total can exceed the number of rows that were added. */
static void finish(const struct task *task, size_t total)
{
	if (task->titles == NULL)
		return;
	node_view_number(task->view, "count", (int64_t)total);
	node_view_flag(task->view, "more", total > task->shown_max || total > task->count);
	node_view_flag(task->view, "more_titles", total > (size_t)task->titles->number);
}

/* If all missing listings are named, those that have been withdrawn since are skipped. */
static void add_pending(struct task task, const struct catalog_value *pending)
{
	const struct catalog_value *ids = catalog_value_get(pending, "ids");
	size_t total = catalog_value_get_count(pending, "count");
	bool has_more = total > catalog_value_count(ids);

	task.name = "missing";
	for (size_t i = 0; i < catalog_value_count(ids); i++) {
		const struct catalog_value *id = catalog_value_at(ids, i, NULL);
		struct catalog_value *answer =
			has_more ? NULL : ask_version(&task, catalog_value_text(id));

		if (has_more || catalog_value_get(answer, "listing") != NULL)
			add_row(&task, id);
		catalog_value_free(answer);
	}
	finish(&task, has_more ? total : task.count);
}

static void add_questions(struct task task, size_t count)
{
	task.name = "questions";
	if (count > 0)
		begin(&task);
	finish(&task, count);
}

static void add_failure(struct task task, const struct catalog_value *result,
			const struct catalog_value *harvest)
{
	const char *problem = catalog_value_get_text(harvest, "trouble");
	/* A run that could read nothing stores no counts. */
	bool has_read = catalog_value_count(catalog_value_get(result, "counts")) > 0;

	if (problem[0] == '\0' || catalog_value_get(result, "time") != NULL)
		problem = catalog_value_get_text(result, "problem");
	if (has_read && catalog_value_get(result, "pending") != NULL)
		problem = ""; /* it has a task of its own */
	if (problem[0] == '\0' && !catalog_value_get_bool(harvest, "late"))
		return;
	task.name = problem[0] == '\0' ? "late" : has_read ? "unfinished" : "outage";
	begin(&task);
	node_view_text(task.view, "trouble", problem);
	node_view_time(task.view, "began", NODE_VIEW_AGO, catalog_value_get_text(harvest, "began"));
}

/* A conflict with a reason belongs to a row that waits.  One listing's conflicts are adjacent. */
static void add_conflicts(struct task *task, const struct catalog_value *conflicts)
{
	const char *previous = "";

	for (size_t i = 0; i < catalog_value_count(conflicts); i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);
		const char *id = catalog_value_get_text(conflict, "id");

		if (catalog_value_get(conflict, "reason") == NULL && strcmp(id, previous) != 0)
			add_row(task, conflict);
		previous = id;
	}
}

static int add_decisions(struct task task, const char *name, const struct catalog_value *result)
{
	const struct catalog_value *renamed = catalog_value_get(result, "renamed"),
				   *edited = catalog_value_get(result, "edited");
	struct catalog_value *cursor = NULL;
	size_t total;
	int r;

	task.name = "decision";
	add_conflicts(&task, catalog_value_get(result, "conflicts"));
	do {
		struct catalog_value *message = tools_call_request("source-rows"), *page = NULL;

		catalog_map_text(&message, "name", name);
		catalog_map_bool(&message, "waiting", true);
		if (cursor != NULL)
			catalog_map_value(&message, "cursor", cursor);
		r = editor_request_ask(task.request, message, &page);
		add_rows(&task, catalog_value_get(page, "rows"));
		cursor = r == 0 ? catalog_value_take(page, "cursor") : NULL;
		catalog_value_free(page);
	} while (cursor != NULL);
	total = task.count + catalog_value_get_count(renamed, "count") +
		catalog_value_get_count(edited, "count");
	add_rows(&task, catalog_value_get(edited, "ids"));
	add_rows(&task, catalog_value_get(renamed, "ids"));
	finish(&task, total);
	return r;
}

int editor_waiting_add(struct editor_request *request, struct node_view *view,
		       const struct catalog_value *source, const struct catalog_value *harvest,
		       size_t shown_max)
{
	struct task task = {.request = request,
			    .list = node_view_list(view, "tasks"),
			    .name = "loosened",
			    .shown_max = shown_max};
	const struct catalog_value *result = catalog_value_get(source, "result");
	const char *name = catalog_value_get_text(source, "name");
	struct catalog_value *answer = NULL;
	int r = task.list != NULL ? 0 : -ENOMEM;

	if (r == 0 && result != NULL) { /* the list of all sources omits its long fields */
		struct catalog_value *message = tools_call_request("source-list");

		catalog_map_text(&message, "name", name);
		catalog_map_bool(&message, "counts", false);
		r = editor_request_ask(request, message, &answer);
		result = catalog_value_get(
			catalog_value_first(catalog_value_get(answer, "sources")), "result");
	}
	add_failure(task, result, harvest);
	add_questions(task, catalog_value_get_count(result, EDITOR_DRAFT_SOURCE_QUESTIONS));
	add_pending(task, catalog_value_get(result, "pending"));
	if (r == 0 && result != NULL)
		r = add_decisions(task, name, result);
	add_rows(&task, catalog_value_get(result, "loosened_ids"));
	finish(&task, task.count);
	if (r == 0 && task.list->number > 0)
		node_view_flag(request->view, "has_source_tasks", true);
	catalog_value_free(answer);
	return r;
}
