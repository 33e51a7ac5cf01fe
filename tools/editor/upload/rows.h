/* tools/editor/upload/rows.h - the step of a first upload that asks what one row is. */
#ifndef TOOLS_EDITOR_UPLOAD_ROWS_H
#define TOOLS_EDITOR_UPLOAD_ROWS_H

#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"

/* Add "check", the result of the row check, and "top", the first rows of the table. */
void editor_rows_add(struct node_view *parent, const struct catalog_value *description);

/* Delete the draft of a file that contains data, and open a new dataset with that file
 * (form/attach.h).  Returns as the handlers of tools/editor/http/routes.h. */
int editor_rows_describe_data(struct editor_request *request, const struct editor_draft *draft,
			      const struct catalog_value *description);

#endif
