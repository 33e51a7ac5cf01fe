/* tools/editor/form/table.h - /drafts/ID/table?file=NAME&sheet=NAME, where the steward chooses the
 * sheet and the heading row of an uploaded file.  The rows are read for each request, and not
 * stored. */
#ifndef TOOLS_EDITOR_FORM_TABLE_H
#define TOOLS_EDITOR_FORM_TABLE_H

#include "tools/editor/http/request.h"

/* The handler, as in tools/editor/http/routes.h. */
int editor_form_table_handle(struct editor_request *request);

#endif
