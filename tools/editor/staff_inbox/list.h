/* tools/editor/staff_inbox/list.h - lists of access requests and problem reports. */
#ifndef TOOLS_EDITOR_STAFF_INBOX_LIST_H
#define TOOLS_EDITOR_STAFF_INBOX_LIST_H

#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

/* Add "requests" and "counts" to a view: the newest count_max open requests or, if that is 0, the
 * page that the parameters show, q and page select.  Returns 0, or an error with request->error. */
enum editor_staff_inbox_list { EDITOR_STAFF_INBOX_REQUESTS, EDITOR_STAFF_INBOX_COMPLAINTS };
int editor_staff_inbox_list_fill(struct editor_request *request, enum editor_staff_inbox_list list,
				 struct node_view *view, size_t count_max);

/* Visit the stewards' requests that show and q select, in the order of the list. */
int editor_staff_inbox_list_each(struct editor_request *request, editor_inbox_visit each,
				 void *arg);

/* The number of requests that wait for a steward, as far as they can be read. */
size_t editor_staff_inbox_list_count(const char *dir);

/* Respond with the inbox, beside any request that the view already has. */
int editor_staff_inbox_list_show(struct editor_request *request, const char *title);

/* Add "inbox" to the home page, with at most count_max requests that wait for a steward.  A failure
 * is shown on the page. */
void editor_staff_inbox_list_add(struct editor_request *request, size_t count_max);

/* Add the values that both a list and the page of a request show. */
void editor_staff_inbox_list_describe(struct node_view *view,
				      const struct editor_inbox_request *item);

#endif
