/* tools/editor/secretariat/complaints.h - the officers' pages for legal complaints about any
 * listing. */
#ifndef TOOLS_EDITOR_SECRETARIAT_COMPLAINTS_H
#define TOOLS_EDITOR_SECRETARIAT_COMPLAINTS_H

#include "tools/editor/http/request.h"

/* GET and POST /council/complaints and /council/complaints/{id} */
int editor_complaints_handle(struct editor_request *request);

/* Add "complaints" to the home page, with at most count_max that wait for an officer.  The page
 * shows them only to officers. */
void editor_complaints_add(struct editor_request *request, size_t count_max);

#endif
