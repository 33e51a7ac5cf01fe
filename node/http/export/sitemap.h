/* node/http/export/sitemap.h - robots.txt and the sitemaps. */
#ifndef NODE_HTTP_EXPORT_SITEMAP_H
#define NODE_HTTP_EXPORT_SITEMAP_H

#include "node/http/route.h"

/* Addresses in one map, and places in the order of arrival that it is made of: sitemaps.org allows
 * 50,000, and one is that of the search. */
#define NODE_HTTP_SITEMAP_PLACES 49999

node_http_route_answer node_http_sitemap_index, node_http_sitemap_part, node_http_sitemap_robots;

#endif
