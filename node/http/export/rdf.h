/* node/http/export/rdf.h - serves paged DCAT-AP for the catalogue, a member, a search or one
 * dataset (docs/reference/standards.md).
 */
#ifndef NODE_HTTP_EXPORT_RDF_H
#define NODE_HTTP_EXPORT_RDF_H

#include "node/http/route.h"
#include "node/http/api/search.h"

#define NODE_HTTP_RDF_PARAMETERS                                                                   \
	NODE_HTTP_SEARCH_PARAMETERS " partial semantic modified_since after page"
#define NODE_HTTP_RDF_LISTINGS     100 /* default page size */
#define NODE_HTTP_RDF_LISTINGS_MAX 1000
#define NODE_HTTP_RDF_BYTES        (8u << 20) /* a page ends once it reaches this size */
#define NODE_HTTP_RDF_ENTRIES_MAX  100000     /* read per page, including superseded ones */

node_http_route_answer node_http_rdf_catalog, node_http_rdf_dataset;

#endif
