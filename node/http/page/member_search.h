/* node/http/page/member_search.h - finds members by name.  Case and accents are ignored. */
#ifndef NODE_HTTP_PAGE_MEMBER_SEARCH_H
#define NODE_HTTP_PAGE_MEMBER_SEARCH_H

#include "catalog/search/mention/folded.h"
#include "node/http/page/page.h"

/* Whether each word of a query occurs in the member's names, its country or its sector. */
bool node_member_search_matches(struct node_page *page, const struct catalog_folded *query,
				const struct catalog_member *member, const char *other_title);

/* Add the data of matching-members.html: a few members that the query of a search page names.  If
 * the search has results, a single word from the middle of a name is not enough. */
void node_member_search_add(struct node_page *page, bool has_results);

#endif
