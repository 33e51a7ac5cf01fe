#include "node/http/api/mcp.h"

#include <errno.h>
#include <string.h>

#include <microhttpd.h>

#include "node/http/send.h"
#include "node/mcp/mcp.h"

static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	int r = request == NULL ? -ENOMEM
				: node_control_handle(arg, request, ret_answer, ret_error);

	catalog_value_free(request);
	return r;
}

/* Whether a page of this origin may ask: one of this machine's own, or of this node.  A browser
 * that a page elsewhere has led here names that page. */
static bool is_ours(const char *origin, const char *site)
{
	static const struct node_socket_address here = {.host = "127.0.0.1"};
	const char *host = strstr(origin, "://");

	return host != NULL && (node_http_request_host(host + 3, &here) ||
				node_http_request_is_public(host + 3, site));
}

int node_http_mcp_answer(struct node_http_context *context, struct node_http_reply *reply,
			 struct node_error *ret_error)
{
	const char *origin = node_http_send_header(context->connection, MHD_HTTP_HEADER_ORIGIN);
	const struct node_mcp_headers headers = {
		.version = node_http_send_header(context->connection, "MCP-Protocol-Version"),
		.method = node_http_send_header(context->connection, "Mcp-Method"),
		.name = node_http_send_header(context->connection, "Mcp-Name")};
	const struct node_mcp mcp = {.ask = ask,
				     .arg = context->session,
				     .charter = context->charter,
				     .site = context->site,
				     .base = context->base};
	struct node_mcp_reply made = {0};
	int r;

	if (origin != NULL && !is_ours(origin, context->site))
		return node_http_reply_problem(reply, 403, "cross-origin requests are not allowed",
					       NULL);
	if (!context->request->is_post) { /* there is no stream to listen to */
		reply->allow = "POST";
		return node_http_reply_problem(
			reply, 405,
			"this is a Model Context Protocol endpoint; send messages with POST", NULL);
	}
	r = node_mcp_answer(&mcp, &headers, context->request->json, &made);
	if (r == 0 && made.message != NULL)
		r = node_http_reply_json(reply, made.message);
	reply->status = made.status;
	reply->fresh = true;
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
