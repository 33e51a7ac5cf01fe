/* tools/editor/inbox/terms.h - shows the terms that a requester accepts. */
#ifndef TOOLS_EDITOR_INBOX_TERMS_H
#define TOOLS_EDITOR_INBOX_TERMS_H

#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

/* Whether a statement of terms has rules for using the data.  A fee, a note on personal data and a
 * policy without a summary leave nothing to accept. */
bool editor_inbox_terms_need_acceptance(const struct catalog_value *terms);

/* Add the statement of a listing's terms, for inbox-terms.html. */
void editor_inbox_terms_add(struct editor_request *request, struct node_view *view,
			    const struct catalog_value *listing);

/* Add the chosen purpose and country, and which of them the terms prohibit. */
void editor_inbox_terms_add_conflict(struct editor_request *request, struct node_view *view,
				     const struct editor_inbox_terms *chosen);

/* Add "accepted" to the page of an access request, for inbox-accepted.html. */
void editor_inbox_terms_add_accepted(struct editor_request *request,
				     const struct editor_inbox_request *stored);

#endif
