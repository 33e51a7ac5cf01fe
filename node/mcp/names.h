/* node/mcp/names.h - replaces the names of countries and members in a tool's arguments by codes.
 *
 * {"member": "Bureau of Statistics", "usage": "research in Kenya"} becomes {"member": "nbs",
 * "usage": "research in KE"}.  A member's short name has priority over another member's title.
 */
#ifndef NODE_MCP_NAMES_H
#define NODE_MCP_NAMES_H

#include "node/mcp/mcp.h"

/* Returns 0, -ENOENT for an unknown member, -EINVAL for an ambiguous title or an unknown country,
 * -ENOMEM, or an error of mcp->ask. */
int node_mcp_names_resolve(const struct node_mcp *mcp, struct catalog_value *arguments,
			   struct node_error *ret_error);

#endif
