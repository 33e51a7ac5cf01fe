/* node/http/page/join.h - links to the forms on which institutions apply for membership. */
#ifndef NODE_HTTP_PAGE_JOIN_H
#define NODE_HTTP_PAGE_JOIN_H

#include "node/http/page/page.h"

/* Add "join": {url, several}, for the first member that accepts applications.  It is absent if
 * there is none. */
void node_join_add_link(const struct node_page *page, struct node_view *parent);

/* Add "application_forms" to the page: {title, url} for each of these members. */
void node_join_add_forms(const struct node_page *page);

#endif
