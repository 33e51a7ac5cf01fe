/* node/http/page/search/copies.h - shows the same dataset at several members
 * (node/answer/copies.h): as one search result, and as links on a dataset's page.
 */
#ifndef NODE_HTTP_PAGE_SEARCH_COPIES_H
#define NODE_HTTP_PAGE_SEARCH_COPIES_H

#include "node/answer/search.h"
#include "node/http/page/page.h"

/* Decide which hits need no entry of their own, because an earlier entry shows them with their
 * title and link.  All hits of a group are copies of each other, so a listing that claims the
 * addresses of several datasets cannot absorb them all.  Groups do not span pages: a copy on a
 * later page has its own entry there. */
void node_page_copies_fold(const struct node_page *page, const struct catalog_value *hits,
			   bool ret_folded[NODE_SEARCH_HITS_MAX]);

/* Add "alike", for alike.html: the other years of a hit's series, or the other listings with its
 * title.  hit may be NULL. */
void node_page_copies_add_group(struct node_page *page, struct node_view *view,
				const struct catalog_value *hit);

/* Add "copies", for copies.html.  hits is the list that the page shows, or NULL. */
void node_page_copies_add(struct node_page *page, struct node_view *view,
			  const struct catalog_value *copies, const struct catalog_value *hits);

/* The element of a list of hits or copies with the same member and id as listing; NULL if there is
 * none. */
const struct catalog_value *node_page_copies_get(const struct catalog_value *list,
						 const struct catalog_value *listing);

#endif
