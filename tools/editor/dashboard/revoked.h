/* tools/editor/dashboard/revoked.h - the page of revoked changes, which makes a draft of them or
 * dismisses them. */
#ifndef TOOLS_EDITOR_DASHBOARD_REVOKED_H
#define TOOLS_EDITOR_DASHBOARD_REVOKED_H

#include "tools/editor/http/request.h"

/* Add the flag "has_revoked" to the view; it is false if the node cannot be reached. */
void editor_revoked_add(struct editor_request *request);

/* The handlers of GET /revoked, POST /revoked and POST /revoked/dismiss. */
int editor_revoked_show(struct editor_request *request);
int editor_revoked_draft(struct editor_request *request);
int editor_revoked_dismiss(struct editor_request *request);

#endif
