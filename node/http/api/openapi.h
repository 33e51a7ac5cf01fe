/* node/http/api/openapi.h - the HTTP API described as OpenAPI 3.1.
 *
 * It is made from the table that requests are dispatched by (node/http/route.h), so it cannot
 * differ from that; what answers hold is told there, too, and a test compares it with answers.
 */
#ifndef NODE_HTTP_API_OPENAPI_H
#define NODE_HTTP_API_OPENAPI_H

#include "catalog/base/value.h"
#include "node/http/route.h"

/* Make the description.  The caller owns *ret_document.  Returns 0, -ENOMEM. */
int node_openapi_make(const struct node_http_routes *routes, const char *prefix,
		      struct catalog_value **ret_document);

/* The same in OpenAPI 3.0, for the reads below a folder ("/ogc") of the server at base.  They must
 * have only local parameters, and no field that can be null. */
int node_openapi_make_part(const struct node_http_routes *routes, const char *base,
			   const char *folder, struct catalog_value **ret_document);

#endif
