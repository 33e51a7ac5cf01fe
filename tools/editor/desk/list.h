/* tools/editor/desk/list.h - lists of access requests and problem reports. */
#ifndef TOOLS_EDITOR_DESK_LIST_H
#define TOOLS_EDITOR_DESK_LIST_H

#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

enum editor_desk_tab { EDITOR_DESK_OPEN, EDITOR_DESK_ASKED, EDITOR_DESK_DONE, EDITOR_DESK_NONE };

enum editor_desk_tab editor_desk_list_tab(const struct editor_inbox_request *item);

/* Sorts requests into tabs, and optionally adds further values to those that are shown. */
struct editor_desk_filter {
	enum editor_desk_tab (*classify)(void *arg, const struct editor_inbox_request *item);
	void (*describe)(void *arg, struct node_view *view,
			 const struct editor_inbox_request *item);
	void *arg;
};

/* Add "requests", "counts" and "in_use" to a view: the newest count_max open requests or, if that
 * is 0, the tab and page of the query.  Returns 0, or -EIO with request->error. */
int editor_desk_list_fill(struct editor_request *request, const struct editor_desk_filter *filter,
			  struct node_view *view, size_t count_max);

/* The number of requests that wait for a steward, as far as they can be read. */
size_t editor_desk_list_count(const char *dir);

/* GET /inbox?show=open|asked|done&page=N */
int editor_desk_list_show(struct editor_request *request);

/* Add "inbox" to the home page, with at most count_max requests that wait for a steward.  A tenant
 * gets nothing.  A failure is shown on the page. */
void editor_desk_list_add(struct editor_request *request, size_t count_max);

/* Add the values that both a list and the page of a request show. */
void editor_desk_list_describe(struct node_view *view, const struct editor_inbox_request *item);

#endif
