/* tools/editor/dashboard/stored.h - the page Settings, Files: the use of the quota, the deletion of
 * unused files, the repair of missing ones, and new links after a change of host. */
#ifndef TOOLS_EDITOR_DASHBOARD_STORED_H
#define TOOLS_EDITOR_DASHBOARD_STORED_H

#include "tools/editor/http/request.h"

/* The handlers of the page and its actions. */
int editor_stored_show(struct editor_request *request);
int editor_stored_download(struct editor_request *request);
int editor_stored_repair(struct editor_request *request);
int editor_stored_delete(struct editor_request *request);
int editor_stored_relink(struct editor_request *request);

/* Add "files" to the view of the home page, if the member may have any.  A failure adds nothing. */
void editor_stored_add_home(struct editor_request *request);

/* Whether the settings lead to the page: storing is on, or files remain. */
bool editor_stored_is_shown(const struct editor *editor);

#endif
