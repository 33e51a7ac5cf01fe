/* node/http/page/search/front.h - the home page. */
#ifndef NODE_HTTP_PAGE_SEARCH_FRONT_H
#define NODE_HTTP_PAGE_SEARCH_FRONT_H

#include "node/answer/control.h"
#include "node/http/page/page.h"

/* Add the data of figures.html: the numbers of datasets, institutions and countries. */
void node_front_add_figures(struct node_page *page, const struct catalog_value *status);

/* Render the home page.  found and status are as for node_results_write(). */
void node_front_write(struct node_page *page, struct node_session *session,
		      const struct catalog_value *status, const struct catalog_value *found);

/* Return whether the request is for the home page with the operator's filter (the setting
 * site-filter). */
bool node_front_is_filtered(const struct node_page *page);

/* Copy the page's request, with that filter if it applies.  The copy borrows from both. */
void node_front_request(const struct node_page *page, struct node_http_request *ret_request);

#endif
