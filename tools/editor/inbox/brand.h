/* tools/editor/inbox/brand.h - makes a requester's pages a part of the member's site.
 *
 * The rules of node/http/page/brand.h apply.  The logo is embedded, because the inbox has another
 * origin than the site.  Links come from the node's settings, and never from the request.
 */
#ifndef TOOLS_EDITOR_INBOX_BRAND_H
#define TOOLS_EDITOR_INBOX_BRAND_H

#include "tools/editor/http/request.h"
#include "tools/editor/inbox/store.h"

/* Add "brand", set the page's colour, and add "public_url" for the dataset id, unless that is "".
 * A complaint gets only a link into the whole catalogue, and an application nothing.  If the node
 * does not respond, the page is plain.  Call this once for a page. */
void editor_inbox_brand_add(struct editor_request *request, enum editor_inbox_kind kind,
			    const char *id);

/* Show a 404 page with that brand and the member's contact.  The texts are NODE_WORDS(). */
int editor_inbox_brand_not_found(struct editor_request *request, enum editor_inbox_kind kind,
				 const char *title, const char *text);

#endif
