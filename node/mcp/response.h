/* node/mcp/response.h - common parts of tool responses. They are short, because a model reads all
 * of the text, and link to a page for people.
 */
#ifndef NODE_MCP_RESPONSE_H
#define NODE_MCP_RESPONSE_H

#include "catalog/base/map.h"
#include "node/mcp/mcp.h"

/* Make {"op": op}.  The caller owns it; NULL: out of memory. */
struct catalog_value *node_mcp_response_request(const char *op);

/* Copy what from says under key, unless it says nothing: null, or an empty list or text. */
void node_mcp_response_copy(struct catalog_value **fields, const struct catalog_value *from,
			    const char *key);

/* At most so many characters of a text, with "..." where it was cut.  The caller owns it; NULL: out
 * of memory. */
struct catalog_value *node_mcp_response_cut(const char *text, size_t characters_max);

/* The address that a node has for others, as its answer about a listing shows: what its receipt's
 * begins with.  Append it with a NUL; "" if none is known.  Returns 0, -ENOMEM. */
int node_mcp_response_site(const struct node_mcp *mcp, const struct catalog_value *said,
			   struct catalog_buffer *ret_site);

/* Add page and receipt of a listing: URLs, where they are known. */
void node_mcp_response_links(struct catalog_value **fields, const struct node_mcp *mcp,
			     const struct catalog_value *said, const char *member, const char *id);

#endif
