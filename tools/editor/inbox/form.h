/* tools/editor/inbox/form.h - the public forms.  The handlers show a form and also receive it. */
#ifndef TOOLS_EDITOR_INBOX_FORM_H
#define TOOLS_EDITOR_INBOX_FORM_H

#include "tools/editor/http/request.h"

#define EDITOR_INBOX_LINE_MAX 500 /* bytes of a one-line field */

int editor_inbox_form_access(struct editor_request *request);
int editor_inbox_form_problem(struct editor_request *request);
int editor_inbox_form_complaint(struct editor_request *request);
int editor_inbox_form_application(struct editor_request *request);

#endif
