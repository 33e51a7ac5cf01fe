/* tools/editor/form/bulk.h - /listings/change: changes, withdraws or moves many listings. */
#ifndef TOOLS_EDITOR_FORM_BULK_H
#define TOOLS_EDITOR_FORM_BULK_H

#include "tools/editor/http/request.h"

/* A handler, as in tools/editor/http/routes.h.  The form has "task" ("withdraw" or "move") or
 * "property", and either "id" for each listing or "scope=all" for those that match the query, as in
 * list.h.  The query "lacking=license" or "lacking=contact" replaces all of these. */
int editor_form_bulk_submit(struct editor_request *request);

#endif
