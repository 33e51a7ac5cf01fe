/* tools/editor/account/pages.h - the handlers of the account pages; module.c has their paths. */
#ifndef TOOLS_EDITOR_ACCOUNT_PAGES_H
#define TOOLS_EDITOR_ACCOUNT_PAGES_H

#include "tools/editor/http/request.h"

/* sign_in.c */
int editor_sign_in_show(struct editor_request *request);
int editor_sign_in_post(struct editor_request *request);
int editor_sign_in_leave(struct editor_request *request);

/* invitation.c; tools/editor/secretariat/ has the routes. */
int editor_invitation_show(struct editor_request *request);
int editor_invitation_accept(struct editor_request *request);

/* credentials.c */
int editor_credentials_show(struct editor_request *request);
int editor_credentials_post(struct editor_request *request);

/* audit_page.c */
int editor_audit_page_show(struct editor_request *request);

#endif
