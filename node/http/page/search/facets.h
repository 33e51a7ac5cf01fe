/* node/http/page/search/facets.h - the filters of the search page, with their values and counts. */
#ifndef NODE_HTTP_PAGE_SEARCH_FACETS_H
#define NODE_HTTP_PAGE_SEARCH_FACETS_H

#include "node/http/page/page.h"

/* Add "filters", for search.html: the active filters, each with a link that removes it.  Add
 * "unstated": the matches of found that each filter left out for having no value. */
void node_facets_add_filters(struct node_page *page, const struct catalog_value *found);

/* Add "facets", for facets.html: the main filters of found, the response to "search".  With
 * the parameter facets=all, also add "more_filters". */
void node_facets_add(struct node_page *page, const struct catalog_value *found);

#endif
