/* node/http/page/site/pages.h - the route handlers of the web pages (node/http/route.h). */
#ifndef NODE_HTTP_PAGE_SITE_PAGES_H
#define NODE_HTTP_PAGE_SITE_PAGES_H

#include "node/http/page/page.h"
#include "node/http/route.h"

/* Begin the page that answers a request, for handlers in other files. */
void node_pages_open(const struct node_http_context *context, struct node_http_reply *reply,
		     struct node_page *ret_page);

node_http_route_answer node_pages_search, node_pages_help, node_pages_members, node_pages_member,
	node_pages_about, node_pages_federation, node_pages_listing, node_pages_coverage,
	node_pages_status, node_pages_operator;

/* Serve the coverage table as CSV, and the outline of the world. */
node_http_route_answer node_pages_coverage_csv, node_pages_world, node_pages_hidden;

#endif
