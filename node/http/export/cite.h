/* node/http/export/cite.h - the routes that export one listing for reference managers and data
 * loaders.
 */
#ifndef NODE_HTTP_EXPORT_CITE_H
#define NODE_HTTP_EXPORT_CITE_H

#include "node/http/route.h"

/* In the form that is asked for: BibTeX, RIS, CSL-JSON, DataCite's XML. */
node_http_route_answer node_http_cite_listing;
/* What reference managers ask for that know unAPI: the references of what a page lists, by what
 * node_page_reference() wrote into it. */
node_http_route_answer node_http_cite_unapi;
/* Croissant 1.1. */
node_http_route_answer node_http_cite_croissant;

#endif
