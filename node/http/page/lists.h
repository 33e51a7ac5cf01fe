/* node/http/page/lists.h - exports search results as CSV and BibTeX. */
#ifndef NODE_HTTP_PAGE_LISTS_H
#define NODE_HTTP_PAGE_LISTS_H

#include "node/http/route.h"

/* The best, or the first by the search's order.  A reference is made of the whole listing, a row of
 * the hit. */
#define NODE_LISTS_ROWS_MAX       1000
#define NODE_LISTS_REFERENCES_MAX 200

node_http_route_answer node_lists_answer;

#endif
