/* tools/editor/signing/policy.h - the content security policy of pages that use the signer. */
#ifndef TOOLS_EDITOR_SIGNING_POLICY_H
#define TOOLS_EDITOR_SIGNING_POLICY_H

#include "tools/editor/http/request.h"

/* Let the page fetch the member's checkpoint from other members'
 * nodes.  If the node reports no state, as before the member's admission, no other node is allowed,
 * so the page must not sign; the view then has the code "signing_obstacle" and "signing_detail".
 * Call it once for a response.  Returns 0, -ENOMEM. */
int editor_signing_allow(struct editor_request *request);

#endif
