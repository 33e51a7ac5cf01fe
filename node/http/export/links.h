/* node/http/export/links.h - machine-readable links of a listing's page: the Link header
 * (Signposting), a link set (RFC 9264), and embedded metadata for search engines.
 */
#ifndef NODE_HTTP_EXPORT_LINKS_H
#define NODE_HTTP_EXPORT_LINKS_H

#include "node/http/route.h"

/* Append the value of the header, NUL-terminated, for the listing in show, the response to `show`;
 * the canonical URL of its page, if there is one; and its schema.org description as JSON-LD.
 * Nothing is appended for a withdrawn listing.  Returns 0, -ENOMEM, -EIO. */
int node_http_links_add(struct node_http_context *context, const struct catalog_value *show,
			struct catalog_buffer *header, struct catalog_buffer *canonical,
			struct catalog_buffer *schema);

/* Serve the link set of the listing that the request's path names. */
node_http_route_answer node_http_links_set;

#endif
