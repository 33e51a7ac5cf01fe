/* node/http/page/site/site.h - the route handlers for the operator's logo, imprint and privacy page
 * (node/branding/branding.h).  Each answers 404 if its setting is empty. */
#ifndef NODE_HTTP_PAGE_SITE_SITE_H
#define NODE_HTTP_PAGE_SITE_SITE_H

#include "node/http/route.h"

node_http_route_answer node_site_logo, node_site_imprint, node_site_privacy;

/* The page for developers, and the Python client that it offers. */
node_http_route_answer node_site_developers, node_site_client;

/* The style sheet or the script (node/http/page/asset.h). */
node_http_route_answer node_site_asset;

#endif
