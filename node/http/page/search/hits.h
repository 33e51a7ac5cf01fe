/* node/http/page/search/hits.h - the entries of a result list: title, member and availability.
 */
#ifndef NODE_HTTP_PAGE_SEARCH_HITS_H
#define NODE_HTTP_PAGE_SEARCH_HITS_H

#include "node/http/page/page.h"

/* Add the data of hits.html, and "hits.length"; found is the response to "search"
 * (node/answer/control.h), with for_page.  The page's highlight and translations must be set. */
void node_hits_add(struct node_page *page, struct node_view *view,
		   const struct catalog_value *found);

/* Add "hits", for a short list: at most max_count of them, each with "signer" (by.html) and "use".
 * "use" is false if the search asked for titles only. */
void node_hits_add_titles(struct node_page *page, struct node_view *view,
			  const struct catalog_value *hits, size_t max_count);

#endif
