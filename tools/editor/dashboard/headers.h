/* tools/editor/dashboard/headers.h - the page on which approvers confirm the header rows of tables
 * (tools/scan/headers.h).  With two-people, one proposes a row and another confirms it. */
#ifndef TOOLS_EDITOR_DASHBOARD_HEADERS_H
#define TOOLS_EDITOR_DASHBOARD_HEADERS_H

#include "node/answer/erasures.h"
#include "tools/editor/http/request.h"

/* The handlers of GET and POST /scan/headers. */
int editor_headers_show(struct editor_request *request);
int editor_headers_post(struct editor_request *request);

/* Cancel the confirmations that precede an erasure of their listing.  Returns 0 or a negative
 * errno. */
int editor_headers_erase(const struct editor *editor, const struct node_erasures *erasures);

#endif
