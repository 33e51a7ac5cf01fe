/* tools/editor/inbox/status.h - the pages behind a status link, whose token is request->segment. */
#ifndef TOOLS_EDITOR_INBOX_STATUS_H
#define TOOLS_EDITOR_INBOX_STATUS_H

#include "tools/editor/http/request.h"

/* Show the request and its conversation; receive the answer to a question. */
int editor_inbox_status_show(struct editor_request *request);
int editor_inbox_status_answer(struct editor_request *request);

/* Receive the code from an email.  Opening a link confirms nothing: mail scanners do that, and the
 * form gives a link to anyone who types another person's address. */
int editor_inbox_status_code(struct editor_request *request);

/* Receive an applicant's join request.  With the field format=text, which `fedcat join` sends, the
 * response is plain text: "ok", or the reason for a failure. */
int editor_inbox_status_join(struct editor_request *request);

/* Ask for confirmation; delete the request; report that. */
int editor_inbox_status_confirm(struct editor_request *request);
int editor_inbox_status_withdraw(struct editor_request *request);
int editor_inbox_status_withdrawn(struct editor_request *request);

/* Respond that a request does not exist, and why that may be.  The stewards' pages also use it. */
int editor_inbox_status_missing(struct editor_request *request);

#endif
