/* tools/editor/mail/concerns.h - tells a member about the motions and decisions that affect it.
 */
#ifndef TOOLS_EDITOR_MAIL_CONCERNS_H
#define TOOLS_EDITOR_MAIL_CONCERNS_H

#include "node/home/mail.h"
#include "tools/editor/http/request.h"
#include "tools/editor/http/tenants.h"

/* In the host's directory.  The time of the empty file MOTION-MEMBER is that of the first email. */
#define EDITOR_CONCERNS_INFORMED_DIR NODE_MAIL_DIR "/informed"

/* Record a delivered message, if it tells a member about an open motion. */
void editor_concerns_record(const struct editor *host, const struct catalog_value *message);

/* Add "informed" to a motion's view, if the motion affects any member. */
void editor_concerns_add_informed(const struct editor *host, struct node_view *view,
				  const struct catalog_value *motion);

/* Add "concerns" to the view.  is_recent is for the home page.  Returns 0 or a negative errno. */
int editor_concerns_add(struct editor_request *request, bool is_recent);

/* Email the node's own and hosted members about new motions and outcomes.  One thread at a time. */
void editor_concerns_notify(struct editor *host, struct editor_tenants *tenants);

#endif
