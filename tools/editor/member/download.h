/* tools/editor/member/download.h - lets an admin download a kept key as a recovery file.
 *
 * Under the two-people rule, the admin first asks, and another approver agrees.  That permits one
 * download by that admin.  It lapses after three days, or when either account is reset, removed or
 * given another role.  Both need a recent sign-in, and neither account may be restricted.
 *
 * The handlers lead to /key unless the host keeps the member's key.
 */
#ifndef TOOLS_EDITOR_MEMBER_DOWNLOAD_H
#define TOOLS_EDITOR_MEMBER_DOWNLOAD_H

#include "tools/editor/http/request.h"

int editor_download_show(struct editor_request *request);

/* The field "step" is "ask", "agree", "cancel" or "download". */
int editor_download_post(struct editor_request *request);

/* Add the flag "download_waits" if the user can agree to a request. */
void editor_download_add_task(struct editor_request *request);

#endif
