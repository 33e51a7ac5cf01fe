#include "tools/editor/review/sections.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/review/files.h"
#include "tools/editor/review/item.h"
#include "tools/editor/review/notes.h"
#include "tools/editor/review/rows.h"

#define ROWS_PER_PAGE 50
#define FIRST_ROWS    10
#define FIRST_CHANGES 5 /* of each property */

static bool matches(const struct editor_item *item, const char *query)
{
	return strcasestr(item->id, query) != NULL || strcasestr(item->title, query) != NULL;
}

static int add_rows(struct editor_review *review, struct node_view *view,
		    const struct editor_index_list *list, bool is_alone)
{
	const char *query = is_alone ? editor_request_query(review->request, "q") : "";
	struct editor_paging paging = {0, list->property != NULL ? FIRST_CHANGES : FIRST_ROWS};
	struct node_view *rows = node_view_list(view, "items");
	size_t i, shown = 0;
	int r = 0;

	if (is_alone)
		paging = editor_paging_add(review->request, query[0] == '\0' ? list->count : 0,
					   ROWS_PER_PAGE);
	if (query[0] != '\0')
		paging.end = ROWS_PER_PAGE;
	else if (!is_alone && list->kind == EDITOR_LIST_UNCHANGED)
		paging.end = 0;
	for (i = paging.first; r == 0 && i < list->count && shown < paging.end - paging.first;
	     i++) {
		struct editor_item item;

		r = editor_index_item(review, &list->rows[i], &item);
		if (r == 0 && matches(&item, query)) {
			r = editor_review_add_row(review, node_view_map(rows, NULL), list, i,
						  &item);
			shown++;
		}
	}
	node_view_flag(view, "has_more", i < list->count);
	if (is_alone) {
		node_view_flag(review->request->view, "no_matches", shown == 0);
		node_view_flag(review->request->view, "more_matches", i < list->count);
	}
	return r;
}

static void add_heading(struct editor_review *review, struct node_view *view,
			const struct editor_index_list *list)
{
	bool is_question = list->kind <= EDITOR_LIST_MISSING;

	node_view_text(view, "list", list->name);
	node_view_text(view, "topic",
		       list->kind == EDITOR_LIST_SUPERSEDED || list->kind == EDITOR_LIST_NO_TERMS
			       ? "held"
			       : list->kind_name);
	node_view_text(view, "property",
		       list->property != NULL
			       ? editor_changes_label(&review->request->page, list->property)
			       : "");
	node_view_number(view, "total", (int64_t)(is_question ? list->count : list->open_count));
	node_view_number(view, "size", (int64_t)list->count);
	node_view_number(view, "open_count", (int64_t)list->open_count);
	node_view_flag(view, "several", list->count > 1);
	node_view_flag(view, "is_one", list->open_count == 1);
	node_view_flag(view, "has_puts",
		       list->kind >= EDITOR_LIST_REMOVED && list->kind <= EDITOR_LIST_CHANGED);
	node_view_flag(view, "risky", list->kind <= EDITOR_LIST_TERMS);
}

/* Whether a list starts unfolded. */
static bool is_unfolded(const struct editor_review *review, const struct editor_index_list *list)
{
	uint64_t changes = editor_plan_changes(review->summary, false);

	if (strcmp(list->name, editor_request_query(review->request, "open")) == 0)
		return true;
	if (list->kind >= EDITOR_LIST_REJECTED)
		return changes == 0 && list->kind != EDITOR_LIST_UNCHANGED;
	return list->kind <= EDITOR_LIST_NEW || changes <= FIRST_CHANGES;
}

static int add_lists(struct editor_review *review, const struct catalog_buffer *index,
		     const char *show)
{
	static const char *const keys[] = {"questions", "changing", "staying_lists"};
	struct node_view *root = review->request->view, *groups[3], *view;
	struct node_view *totals = node_view_list(root, "totals");
	struct editor_index_list list = {0};
	int64_t undecided = 0, rows[3] = {0};
	bool has_fields = false;
	int r = 0;

	for (size_t i = 0; i < 3; i++)
		groups[i] = node_view_list(root, keys[i]);
	while (r == 0 && editor_index_next(index, &list) && list.kind < EDITOR_LIST_REPAIRS) {
		size_t group = (size_t)(list.kind > EDITOR_LIST_MISSING) +
			       (list.kind > EDITOR_LIST_CHANGED);
		bool is_alone = strcmp(list.name, show) == 0;

		has_fields |= list.property != NULL;
		rows[group] += (int64_t)list.count;
		if (list.kind == EDITOR_LIST_MISSING &&
		    editor_proposal_get(&review->draft).withdraws_missing)
			list.open_count = 0;
		undecided += group == 0 ? (int64_t)list.open_count : 0;
		if (strcmp(list.name, "removed-license") == 0)
			node_view_count(root, "lost_licences", (int64_t)list.open_count);
		/* The lists of the properties show the changed listings, if they have any. */
		if (list.kind == EDITOR_LIST_CHANGED && !is_alone && has_fields)
			continue;
		/* Questions that are all shown need no total. */
		if (group == 0 ? list.count > FIRST_ROWS : group == 1 && list.open_count > 0)
			add_heading(review, node_view_map(totals, NULL), &list);
		if (show[0] != '\0' && !is_alone)
			continue;
		view = node_view_map(groups[group], NULL);
		add_heading(review, view, &list);
		node_view_flag(view, "unfolded", is_alone || is_unfolded(review, &list));
		r = add_rows(review, view, &list, is_alone);
	}
	node_view_count(root, "undecided_count", undecided);
	node_view_count(root, "question_count", rows[0]);
	node_view_number(root, "staying_total", rows[2]);
	return r;
}

static bool lacks_inbox(struct editor_request *request)
{
	struct catalog_value *answer = NULL;
	int r = editor_request_ask(
		request, catalog_map_of("op", catalog_value_new_string("member")), &answer);
	bool lacks = r == 0 && catalog_value_get_text(catalog_value_get(answer, "details"),
						      "inbox")[0] == '\0';

	request->error = (struct node_error){0}; /* an applicant has no details yet */
	catalog_value_free(answer);
	return lacks;
}

int editor_sections_add(struct editor_review *review, uint64_t signed_count)
{
	struct editor_request *request = review->request;
	const char *show = editor_request_query(request, "show");
	struct node_view *view = request->view;
	struct catalog_buffer index = {0};
	struct editor_index_list list;
	struct editor_item item;
	int r = editor_index_open(review, &index);

	if (show[0] == '\0')
		show = editor_request_query(request, "tab"); /* a link of 0.4.0 */
	if (r == 0 && strcmp(show, "contacts") != 0 && strcmp(show, "notes") != 0 &&
	    (!editor_index_find(&index, show, &list) || list.kind >= EDITOR_LIST_REPAIRS))
		show = "";
	node_view_text(view, "show", show);
	node_view_text(view, "query", editor_request_query(request, "q"));
	node_view_text(view, "page_number", editor_request_query(request, "page"));
	if (editor_plan_find(review->plan, editor_request_query(request, "former"), &item) == 0 &&
	    editor_item_is_missing(&item))
		editor_review_add_item(review, node_view_map(view, "predecessor"), &item);
	if (r == 0 && editor_index_find(&index, "moved", &list)) /* a move signs nothing */
		signed_count += list.count;
	if (r == 0 && editor_index_find(&index, "on-request", &list))
		node_view_flag(view, "lacks_inbox", lacks_inbox(request));
	node_view_count(view, "change_count", (int64_t)signed_count);
	if (r == 0) {
		(void)editor_index_find(&index, "files", &list); /* else it is empty */
		r = editor_files_add(review, &list);
	}
	if (r == 0)
		r = add_lists(review, &index, show);
	if (r == 0)
		r = editor_notes_add(review, &index, show);
	if (r == 0 && show[0] == '\0' && editor_plan_changes(review->summary, false) == 1 &&
	    editor_plan_at(review->plan, EDITOR_OUTCOME_NEW, 0, &item) == 0)
		r = editor_item_add_preview(review, node_view_map(view, "single"), &item);
	catalog_buffer_close(&index);
	return r;
}
