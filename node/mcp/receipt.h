/* node/mcp/receipt.h - the check_receipt tool: verifies a receipt from any node
 * (catalog/ledger/publish/receipt.h).
 */
#ifndef NODE_MCP_RECEIPT_H
#define NODE_MCP_RECEIPT_H

#include "node/mcp/tool.h"

node_mcp_tool_answer node_mcp_receipt_answer;

#endif
