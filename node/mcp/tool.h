/* node/mcp/tool.h - the table of MCP tools (node/mcp/tool.c), with the description, arguments and
 * handler of each.
 */
#ifndef NODE_MCP_TOOL_H
#define NODE_MCP_TOOL_H

#include "node/mcp/mcp.h"

struct node_mcp_tool;

/* Answers a tool's call.  given is the tool's own to change: only parameters that it has, each a
 * text, a list of texts or a whole number.  The caller owns *ret_answer.  Returns 0, or a negative
 * errno with a sentence for the assistant, who may try again. */
typedef int node_mcp_tool_answer(const struct node_mcp *mcp, struct catalog_value *given,
				 struct catalog_value **ret_answer, struct node_error *ret_error);

/* What tools/list answers.  The caller owns it; NULL: out of memory. */
struct catalog_value *node_mcp_tool_list(void);

/* The tool of that name; NULL if there is none. */
const struct node_mcp_tool *node_mcp_tool_named(const char *name);

/* Call it with arguments as they came (NULL: none).  Returns as node_mcp_tool_answer. */
int node_mcp_tool_call(const struct node_mcp_tool *tool, const struct node_mcp *mcp,
		       const struct catalog_value *arguments, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

#endif
