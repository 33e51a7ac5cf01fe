/* tools/editor/upload/access.h - the step that gives a meaning to each value of a deciding column.
 */
#ifndef TOOLS_EDITOR_UPLOAD_ACCESS_H
#define TOOLS_EDITOR_UPLOAD_ACCESS_H

#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"

/* Add the data of upload-meanings.html: all values, or only those without a meaning. */
void editor_access_add(struct editor_request *request, const struct catalog_value *description,
		       bool is_all);

/* Add the data of upload-access.html from a draft's plan to view, which may be NULL.  Returns
 * whether a link to data that is not open would become public. */
bool editor_access_add_result(struct editor_drafts *drafts, const char *id, struct node_view *view);

#endif
