/* node/mcp/receipt.h - check_receipt: what a receipt proves, whoever made it
 * (catalog/ledger/publish/receipt.h). */
#ifndef NODE_MCP_RECEIPT_H
#define NODE_MCP_RECEIPT_H

#include "node/mcp/tool.h"

node_mcp_tool_answer node_mcp_receipt_answer;

#endif
