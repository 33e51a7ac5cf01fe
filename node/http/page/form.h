/* node/http/page/form.h - the fields of the search form. */
#ifndef NODE_HTTP_PAGE_FORM_H
#define NODE_HTTP_PAGE_FORM_H

#include "node/http/page/page.h"

/* Add the data of search-box.html: the query, and the filters that it keeps. */
void node_form_add_search(const struct node_page *page, struct node_view *view);

/* Add the data of refine.html: the filters that no list of values can offer.  The map is left
 * out if no result has coordinates, unless the search has a box. */
void node_form_add_refine(struct node_page *page, struct node_view *view, bool has_coordinates);

#endif
