/* node/mcp/member.h - the list_members tool: one line for each member. */
#ifndef NODE_MCP_MEMBER_H
#define NODE_MCP_MEMBER_H

#include "node/mcp/tool.h"

#define NODE_MCP_MEMBER_LINES     50
#define NODE_MCP_MEMBER_LINES_MAX 200

node_mcp_tool_answer node_mcp_member_answer;

#endif
