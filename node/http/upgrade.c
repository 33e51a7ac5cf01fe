#include "node/http/upgrade.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "node/http/client.h"
#include "node/http/http.h"
#include "node/http/watch.h"
#include "node/peer/arrivals.h"
#include "node/transport/upgrade.h"

struct token_search {
	const char *name, *token;
	bool is_found;
};

static enum MHD_Result search_header(void *arg, enum MHD_ValueKind kind, const char *name,
				     const char *value)
{
	struct token_search *search = arg;

	(void)kind; /* only headers are visited */
	if (value != NULL && strcasecmp(name, search->name) == 0)
		search->is_found = node_upgrade_has_token(
			(struct catalog_span){(const uint8_t *)value, strlen(value)},
			search->token);
	return search->is_found ? MHD_NO : MHD_YES;
}

static bool lists(struct MHD_Connection *connection, const char *name, const char *token)
{
	struct token_search search = {.name = name, .token = token};

	(void)MHD_get_connection_values(connection, MHD_HEADER_KIND, search_header,
					&search); /* the count is not needed */
	return search.is_found;
}

bool node_http_upgrade_is_requested(const struct node_http_exchange *exchange)
{
	return !exchange->is_head && !exchange->is_old &&
	       lists(exchange->connection, "Upgrade", "websocket") &&
	       lists(exchange->connection, "Connection", "upgrade") &&
	       lists(exchange->connection, "Sec-WebSocket-Version", NODE_UPGRADE_VERSION);
}

/* Browsers let any page open a WebSocket, and name that page in Origin.  Nodes send no Origin. */
static bool is_cross_origin(struct MHD_Connection *connection, const char *public_url)
{
	const char *origin = node_http_send_header(connection, MHD_HTTP_HEADER_ORIGIN);
	const char *host = node_http_send_header(connection, MHD_HTTP_HEADER_HOST);
	const char *separator = origin != NULL ? strstr(origin, "://") : NULL;

	if (separator == NULL)
		return origin != NULL;
	return !node_http_request_is_public(separator + 3, public_url) &&
	       (host == NULL || strcasecmp(separator + 3, host) != 0);
}

static void on_upgraded(void *arg, struct MHD_Connection *connection, void *exchange,
			const char *early, size_t early_len, MHD_socket fd,
			struct MHD_UpgradeResponseHandle *handle)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
	const struct node_http_options *options = arg;
	struct node_http_client client;

	(void)exchange;
	node_http_watch_release(info != NULL ? info->socket_context : NULL);
	node_http_client_find(connection, &options->trust, &client);
	node_arrivals_add(options->arrivals, fd, client.address,
			  (struct catalog_span){(const uint8_t *)early, early_len});
	/* Without TLS, libmicrohttpd closes its descriptor but does not shut the socket down. */
	(void)MHD_upgrade_action(handle, MHD_UPGRADE_ACTION_CLOSE); /* fails only if repeated */
}

static enum MHD_Result switch_protocols(struct node_http_options *options,
					struct MHD_Connection *connection, const char *accept)
{
	struct MHD_Response *response = MHD_create_response_for_upgrade(on_upgraded, options);
	enum MHD_Result sent = MHD_NO;

	if (response == NULL)
		return MHD_NO;
	if (MHD_add_response_header(response, MHD_HTTP_HEADER_UPGRADE, "websocket") == MHD_YES &&
	    MHD_add_response_header(response, "Sec-WebSocket-Accept", accept) == MHD_YES)
		sent = MHD_queue_response(connection, MHD_HTTP_SWITCHING_PROTOCOLS, response);
	MHD_destroy_response(response);
	return sent;
}

static enum MHD_Result refuse(struct node_http_exchange *exchange, unsigned status, const char *why)
{
	return node_http_send_error(exchange->send, exchange->connection, NODE_HTTP_REQUEST_JSON,
				    status, why);
}

enum MHD_Result node_http_upgrade_accept(struct node_http_options *options,
					 struct node_http_exchange *exchange)
{
	const char *key = node_http_send_header(exchange->connection, "Sec-WebSocket-Key");
	char accept[NODE_UPGRADE_ACCEPT_BYTES];
	int r;

	if (is_cross_origin(exchange->connection, options->public_url))
		return refuse(exchange, 403, "cross-origin requests are not allowed");
	if (key == NULL || node_upgrade_accept(key, accept) != 0)
		return refuse(exchange, 400, "Sec-WebSocket-Key must be 16 bytes in base64");
	r = options->arrivals != NULL
		    ? node_arrivals_admit(options->arrivals, exchange->client.address)
		    : -ENOSPC;
	if (r == -EAGAIN)
		return refuse(exchange, 429,
			      "too many connections from this address; try again shortly");
	if (r != 0)
		return refuse(exchange, 503,
			      "the node cannot accept a peer now; try again shortly");
	return switch_protocols(options, exchange->connection, accept);
}

int node_http_upgrade_answer(struct node_http_context *context, struct node_http_reply *reply,
			     struct node_error *ret_error)
{
	int r = node_http_reply_problem(
		reply, 426,
		"fedcat nodes replicate over a WebSocket (version " NODE_UPGRADE_VERSION
		") at this path; a reverse proxy must use HTTP/1.1 and pass on the Upgrade and "
		"Connection headers",
		NULL);

	(void)context;
	reply->needs_websocket = true;
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}
