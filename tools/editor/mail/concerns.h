/* tools/editor/mail/concerns.h - tells a member about the motions and decisions that affect it.
 */
#ifndef TOOLS_EDITOR_MAIL_CONCERNS_H
#define TOOLS_EDITOR_MAIL_CONCERNS_H

#include "tools/editor/http/request.h"
#include "tools/editor/http/tenants.h"

/* Add "concerns" to the view.  is_recent is for the home page.  Returns 0 or a negative errno. */
int editor_concerns_add(struct editor_request *request, bool is_recent);

/* Email the node's own and hosted members about new motions and outcomes.  One thread at a time. */
void editor_concerns_notify(struct editor *host, struct editor_tenants *tenants);

#endif
