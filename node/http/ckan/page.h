/* node/http/ckan/page.h - handles the addresses of CKAN's web pages, which clients construct from
 * names in API responses.  Most redirect to the equivalent page of this node.
 */
#ifndef NODE_HTTP_CKAN_PAGE_H
#define NODE_HTTP_CKAN_PAGE_H

#include "node/http/route.h"

node_http_route_answer node_ckan_page_dataset, node_ckan_page_rdf, node_ckan_page_resource,
	node_ckan_page_search, node_ckan_page_organizations, node_ckan_page_organization,
	node_ckan_page_group, node_ckan_page_tag;

#endif
