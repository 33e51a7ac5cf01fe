/* node/mcp/mcp.h - the Model Context Protocol server. It answers one message at a time, from HTTP
 * (node/http/api/mcp.h) or standard input (`fedcat mcp`).
 *
 * It supports clients that begin with `initialize` (versions up to 2025-11-25) and clients that
 * state their version in each request (from 2026-07-28). It keeps no state between messages. The
 * tools are in node/mcp/tool.h.
 *
 * Threads  any, concurrently, if the ask callback allows it.
 * Limits   NODE_MCP_...
 */
#ifndef NODE_MCP_MCP_H
#define NODE_MCP_MCP_H

#include "catalog/base/buffer.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/base/value.h"
#include "node/error.h"

#define NODE_MCP_BYTES_MAX (1024u * 1024) /* of a message */
#define NODE_MCP_BATCH_MAX 20             /* messages in one list, which version 2025-03-26 has */

/* Whom to ask, and where links lead.  All is borrowed. */
struct node_mcp {
	/* Answers as node_control_handle() does to requests of kind READ.  Takes request, of which
	 * NULL is out of memory. */
	int (*ask)(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
		   struct node_error *ret_error);
	void *arg;
	const struct catalog_charter *charter;
	const char *site; /* the address that this node has for others; "": none, or not known */
	const char *base; /* where the one who asks finds its pages; "": nowhere, or not known */
};

/* What the headers of an HTTP request say about its message; NULL: nothing. */
struct node_mcp_headers {
	const char *version, *method, *name;
};

struct node_mcp_reply {
	struct catalog_value *message; /* the caller's; NULL: none is due */
	unsigned status;               /* of the answer, over HTTP */
};

/* Answer a message; headers is NULL if it did not come over HTTP.  What is wrong with it is part of
 * the reply.  Returns 0, -ENOMEM. */
int node_mcp_answer(const struct node_mcp *mcp, const struct node_mcp_headers *headers,
		    struct catalog_span text, struct node_mcp_reply *ret_reply);

#endif
