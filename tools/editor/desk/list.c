#include "tools/editor/desk/list.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"

#define ITEMS_PER_PAGE 25
#define TAB_COUNT      EDITOR_DESK_NONE

static const char *const tab_names[TAB_COUNT] = {"open", "asked", "done"};

struct row {
	char id[EDITOR_INBOX_ID_BYTES];
	int64_t changed_s;
};

/* The requests of one tab, and the sizes of all tabs. */
struct selection {
	const struct editor_desk_filter *filter;
	enum editor_desk_tab tab;
	struct catalog_buffer rows; /* of struct row */
	size_t counts[TAB_COUNT];
};

void editor_desk_list_describe(struct node_view *view, const struct editor_inbox_request *item)
{
	node_view_text(view, "id", item->id);
	node_view_print(view, "revision", "%zu", item->message_count);
	node_view_text(view, "kind", editor_inbox_kind_name(item->kind));
	node_view_text(view, "state", editor_inbox_state_name(item->state));
	node_view_text(view, "title", item->title[0] != '\0' ? item->title : item->listing);
	node_view_text(view, "name", item->name);
	node_view_text(view, "institution", item->institution);
	node_view_text(view, "purpose", item->purpose);
	node_view_flag(view, "conflicts", item->terms.broken != 0);
	editor_response_add_time(view, "ago", NODE_VIEW_AGO, item->changed_s);
}

static int select_one(void *arg, const struct editor_inbox_request *item)
{
	struct selection *selection = arg;
	struct row row = {.changed_s = item->changed_s};
	enum editor_desk_tab tab = selection->filter->classify(selection->filter->arg, item);

	if (tab == EDITOR_DESK_NONE)
		return 0;
	selection->counts[tab]++;
	memcpy(row.id, item->id, sizeof row.id);
	return tab == selection->tab ? catalog_buffer_append(&selection->rows, &row, sizeof row)
				     : 0;
}

static int compare_newest_first(const void *a, const void *b)
{
	const struct row *one = a, *other = b;

	if (one->changed_s != other->changed_s)
		return one->changed_s > other->changed_s ? -1 : 1;
	return strcmp(one->id, other->id);
}

/* The caller closes selection->rows, also after a failure. */
static int select_all(struct editor_request *request, struct selection *selection)
{
	int r = editor_inbox_each(request->editor->dir, select_one, selection);

	if (r != 0)
		return node_error_set(&request->error, -EIO, "cannot read the inbox: %s",
				      node_error_words(r));
	if (selection->rows.len > 0)
		qsort(selection->rows.bytes, selection->counts[selection->tab], sizeof(struct row),
		      compare_newest_first);
	return 0;
}

static void add_selection(const struct editor_request *request, struct node_view *view,
			  const struct selection *selection, struct editor_paging range)
{
	const struct row *rows = (const void *)selection->rows.bytes;
	struct node_view *list = node_view_list(view, "requests");
	struct node_view *counts = node_view_map(view, "counts");

	for (size_t i = 0; i < TAB_COUNT; i++)
		node_view_number(counts, tab_names[i], (int64_t)selection->counts[i]);
	node_view_count(view, "open", (int64_t)selection->counts[EDITOR_DESK_OPEN]);
	if (selection->rows.len > 0)
		editor_response_add_time(view, "oldest", NODE_VIEW_AGO,
					 rows[selection->counts[selection->tab] - 1].changed_s);
	for (size_t i = range.first; i < range.end && i < selection->counts[selection->tab]; i++) {
		struct editor_inbox_request item;

		if (editor_inbox_get(request->editor->dir, rows[i].id, &item) != 0)
			continue; /* it has just been deleted */
		view = node_view_map(list, NULL);
		if (selection->filter->describe != NULL)
			selection->filter->describe(selection->filter->arg, view, &item);
		editor_desk_list_describe(view, &item);
		editor_inbox_close(&item);
	}
}

int editor_desk_list_fill(struct editor_request *request, const struct editor_desk_filter *filter,
			  struct node_view *view, size_t count_max)
{
	struct selection selection = {.filter = filter, .tab = EDITOR_DESK_OPEN};
	const size_t *counts = selection.counts;
	int r;

	for (enum editor_desk_tab tab = EDITOR_DESK_OPEN; count_max == 0 && tab < TAB_COUNT; tab++)
		if (strcmp(editor_request_query(request, "show"), tab_names[tab]) == 0)
			selection.tab = tab;
	node_view_text(view, "show", tab_names[selection.tab]);
	r = select_all(request, &selection);
	if (r == 0)
		add_selection(request, view, &selection,
			      count_max > 0 ? (struct editor_paging){0, count_max}
					    : editor_paging_add(request, counts[selection.tab],
								ITEMS_PER_PAGE));
	node_view_flag(view, "in_use",
		       r != 0 || request->editor->settings.inbox_listen.host[0] != '\0' ||
			       counts[EDITOR_DESK_OPEN] + counts[EDITOR_DESK_ASKED] +
					       counts[EDITOR_DESK_DONE] >
				       0);
	catalog_buffer_close(&selection.rows);
	return r;
}

/* --- the stewards' lists ---------------------------------------------------------------------- */

enum editor_desk_tab editor_desk_list_tab(const struct editor_inbox_request *item)
{
	if (item->state == EDITOR_INBOX_NEW || item->state == EDITOR_INBOX_ANSWERED)
		return EDITOR_DESK_OPEN;
	return item->state == EDITOR_INBOX_ASKED ? EDITOR_DESK_ASKED : EDITOR_DESK_DONE;
}

static enum editor_desk_tab classify(void *arg, const struct editor_inbox_request *item)
{
	(void)arg;
	return item->kind < EDITOR_INBOX_APPLICATION ? editor_desk_list_tab(item)
						     : EDITOR_DESK_NONE;
}

static const struct editor_desk_filter for_stewards = {.classify = classify};

size_t editor_desk_list_count(const char *dir)
{
	struct selection selection = {.filter = &for_stewards, .tab = EDITOR_DESK_NONE};

	(void)editor_inbox_each(dir, select_one, &selection); /* Home reports a failure */
	return selection.counts[EDITOR_DESK_OPEN];
}

int editor_desk_list_show(struct editor_request *request)
{
	int r = editor_desk_list_fill(request, &for_stewards, request->view, 0);

	node_view_flag(request->view, "selectable", request->user.role == EDITOR_ROLE_APPROVER);
	return r != 0 ? r : editor_response_page(request, "desk-list", NODE_WORDS("Inbox"));
}

void editor_desk_list_add(struct editor_request *request, size_t count_max)
{
	struct node_view *view = node_view_map(request->view, "inbox");
	int r = editor_desk_list_fill(request, &for_stewards, view, count_max);

	node_view_text(view, "problem", r != 0 ? request->error.text : "");
}
