/* node/http/page/trust.h - what must be said about the trust in members: who is behind, silent or
 * suspended, and what is proven against whom.
 *
 * Members and status are as in node/answer/control.h.
 */
#ifndef NODE_HTTP_PAGE_TRUST_H
#define NODE_HTTP_PAGE_TRUST_H

#include "node/http/page/page.h"

/* For warnings.html: two histories of one member, two amendments of one number, no peers. */
void node_trust_add_warnings(struct node_view *view, const struct catalog_value *status);

/* For member-state.html: "up to date", "silent since 3 March 2026". */
void node_trust_add_state(struct node_view *view, const struct catalog_value *member);

#endif
