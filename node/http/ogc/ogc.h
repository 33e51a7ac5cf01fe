/* node/http/ogc/ogc.h - OGC API - Records 1.0, for QGIS and OWSLib (docs/reference/standards.md).
 *
 * Each member's listings are a collection, and one more collection has all listings.  ogc.c
 * describes the service, items.c returns records, and search.c selects them.
 */
#ifndef NODE_HTTP_OGC_OGC_H
#define NODE_HTTP_OGC_OGC_H

#include "node/http/route.h"

#define NODE_OGC_ALL              "_all" /* no member can have this name */
#define NODE_OGC_ITEMS_PARAMETERS "q bbox datetime type ids externalIds limit offset cursor f"

/* Handlers for the route table. */
node_http_route_answer node_ogc_landing, node_ogc_conformance, node_ogc_description,
	node_ogc_collections, node_ogc_collection, node_ogc_items, node_ogc_items_one;

/* Check the parameter f, and find the member whose collection the path names: NULL for all
 * listings, or if the path names no collection.  Returns 0, or -EINVAL or -ENOENT with a message.
 */
int node_ogc_begin(const struct node_http_context *context,
		   const struct catalog_member **ret_member, struct node_error *ret_error);

/* Reply with a document, which is taken, in the request's format.  error is the result of making
 * it, and NULL means that memory ran out.  Returns 0, or -ENOMEM with a message. */
int node_ogc_reply(const struct node_http_context *context, int error,
		   struct catalog_value *document, struct node_http_reply *reply,
		   struct node_error *ret_error);

/* The URL of this node, or only its prefix if the client has not named the host. */
static inline const char *node_ogc_base(const struct node_http_context *context)
{
	return context->base[0] != '\0' ? context->base : context->prefix;
}

#endif
