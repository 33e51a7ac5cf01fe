/* tools/editor/inbox/applicant.h - the applicant's side of an application: its next step, and its
 * join request.  Private to this folder. */
#ifndef TOOLS_EDITOR_INBOX_APPLICANT_H
#define TOOLS_EDITOR_INBOX_APPLICANT_H

#include "tools/editor/inbox/visit.h"

/* Returns 0 if the member accepts applications, EDITOR_INBOX_NO_APPLICATIONS, or as the node. */
int editor_applicant_check_accepted(struct editor_request *request);

/* Add "application" to the status page.  Returns as editor_application_read(). */
int editor_applicant_add(struct editor_request *request, const struct editor_inbox_request *stored);

/* Verify the posted field "request", and store it in the application of the status link.  With the
 * field "email", an unused link starts an application, so that a client can safely repeat its
 * request.  Returns NULL, or as editor_inbox_visit_fail(). */
const char *editor_applicant_attach(struct editor_request *request);

#endif
