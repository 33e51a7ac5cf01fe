/* tools/editor/inbox/terms.h - the terms that a requester accepts.  A request keeps only the number
 * of the entry and a digest, so that erasing the listing leaves none of its text in the inbox. */
#ifndef TOOLS_EDITOR_INBOX_TERMS_H
#define TOOLS_EDITOR_INBOX_TERMS_H

#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

/* Identify the stored terms of a listing and its files.  Returns 0, -ENOMEM. */
int editor_inbox_terms_digest(const struct catalog_value *listing,
			      char ret_digest[CATALOG_HASH_HEX_BYTES]);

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
