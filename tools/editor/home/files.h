/* tools/editor/home/files.h - the page Settings, Files: the use of the quota, the deletion of
 * unused files, the repair of missing ones, and new links after a change of host. */
#ifndef TOOLS_EDITOR_HOME_FILES_H
#define TOOLS_EDITOR_HOME_FILES_H

#include "tools/editor/http/request.h"

/* The handlers of the page and its actions. */
int editor_files_show(struct editor_request *request);
int editor_files_download(struct editor_request *request);
int editor_files_repair(struct editor_request *request);
int editor_files_delete(struct editor_request *request);
int editor_files_relink(struct editor_request *request);

/* Add "files" to the view of the home page, unless storing is off.  A failure adds nothing. */
void editor_files_add_home(struct editor_request *request);

/* Whether the settings lead to the page: storing is on, or files remain. */
bool editor_files_are_shown(const struct editor *editor);

#endif
