/* tools/editor/dashboard/checklist.h - "Getting started" on the home page. */
#ifndef TOOLS_EDITOR_DASHBOARD_CHECKLIST_H
#define TOOLS_EDITOR_DASHBOARD_CHECKLIST_H

#include "tools/editor/http/request.h"

/* Add "checklist" while a step of the first day is open. */
void editor_checklist_add(struct editor_request *request, bool has_dataset);

/* The handler of POST /start/no-place, which ends the question about the default place. */
int editor_checklist_decline_place(struct editor_request *request);

#endif
