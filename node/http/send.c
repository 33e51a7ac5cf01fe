#include "node/http/send.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "node/http/date.h"
#include "node/http/encode.h"
#include "node/http/prefix.h"
#include "node/http/scope.h"
#include "node/transport/upgrade.h"

#define METHODS          "GET, HEAD"
#define METHODS_AND_POST "GET, HEAD, POST"

/* An SVG file that is opened as a document could run script, and a logo comes from elsewhere. */
#define SVG_POLICY "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox"

void node_http_send_init(struct node_http_send *send, const struct node_http_routes *routes,
			 const struct catalog_charter *charter,
			 const struct node_branding *branding, const char *public_url)
{
	send->is_public = public_url != NULL && public_url[0] != '\0';
	send->prefix = node_http_prefix_of(public_url);
	send->charter = charter;
	send->routes = routes;
	send->branding = branding;
	routes->write_policy(branding, send->policy);
}

const char *node_http_send_header(struct MHD_Connection *connection, const char *name)
{
	return MHD_lookup_connection_value(connection, MHD_HEADER_KIND, name);
}

void node_http_send_base(struct MHD_Connection *connection, const char *public_url, char *ret_base,
			 size_t room)
{
	const char *host = node_http_send_header(connection, "Host");
	int n = public_url != NULL && public_url[0] != '\0'
			? snprintf(ret_base, room, "%s", public_url)
		: host != NULL && host[0] != '\0' ? snprintf(ret_base, room, "http://%s", host)
						  : -1;

	if (n < 0 || (size_t)n >= room)
		ret_base[0] = '\0'; /* links are then relative */
}

/* Add a header.  Failing is being out of memory: the answer is then sent without. */
static void add(struct MHD_Response *response, const char *name, const char *value)
{
	(void)MHD_add_response_header(response, name, value);
}

static void add_retry_after(struct MHD_Response *response, unsigned seconds)
{
	char text[16];

	(void)snprintf(text, sizeof text, "%u", seconds); /* it fits */
	add(response, MHD_HTTP_HEADER_RETRY_AFTER, text);
}

/* Which of the reply's properties another request may change, and how the body is encoded. */
static void add_variants(struct MHD_Response *response, const struct node_http_reply *reply)
{
	char weak[NODE_HTTP_REPLY_ETAG_BYTES + 2];

	if (reply->speaks)
		add(response, MHD_HTTP_HEADER_VARY, MHD_HTTP_HEADER_ACCEPT_LANGUAGE);
	if (reply->chosen)
		add(response, MHD_HTTP_HEADER_VARY, MHD_HTTP_HEADER_ACCEPT);
	if (node_http_encode_is_worth(reply->type))
		add(response, MHD_HTTP_HEADER_VARY, MHD_HTTP_HEADER_ACCEPT_ENCODING);
	if (reply->coding != NULL)
		add(response, MHD_HTTP_HEADER_CONTENT_ENCODING, reply->coding);
	if (reply->etag[0] == '\0')
		return;
	/* The same in another coding has other bytes. */
	(void)snprintf(weak, sizeof weak, "%s%s", reply->coding != NULL ? "W/" : "", reply->etag);
	add(response, MHD_HTTP_HEADER_ETAG, weak);
}

/* Add the headers that contain URLs.  A local path gets the prefix. */
static void add_links(const struct node_http_send *send, struct MHD_Response *response,
		      const struct node_http_reply *reply)
{
	char text[NODE_HTTP_SCOPE_URL_BYTES + NODE_HTTP_REPLY_LOCATION_BYTES]; /* both values fit */

	if (reply->location[0] != '\0') {
		(void)snprintf(text, sizeof text, "%s%s",
			       reply->location[0] == '/' ? send->prefix : "", reply->location);
		add(response, MHD_HTTP_HEADER_LOCATION, text);
	}
	if (reply->links.len > 0)
		add(response, MHD_HTTP_HEADER_LINK, (const char *)reply->links.bytes);
	if (reply->status == 451) { /* RFC 7725 */
		(void)snprintf(text, sizeof text, "<%s/hidden>; rel=\"blocked-by\"",
			       send->scope != NULL ? send->scope->outside : send->prefix);
		add(response, MHD_HTTP_HEADER_LINK, text);
	}
}

enum MHD_Result node_http_send_response(const struct node_http_send *send,
					struct MHD_Connection *connection,
					const struct node_http_reply *reply,
					struct MHD_Response *response)
{
	enum MHD_Result sent;
	unsigned status = reply->status;
	bool is_open = send->is_public && !reply->is_private;

	if (response == NULL)
		return MHD_NO;
	add(response, MHD_HTTP_HEADER_CONTENT_TYPE, reply->type);
	add(response, "X-Content-Type-Options", "nosniff");
	add(response, "Cross-Origin-Resource-Policy",
	    is_open ? "cross-origin" : "same-origin");
	if (is_open)
		add(response, MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_ORIGIN, "*");
	add(response, "Referrer-Policy", send->hides_referrer ? "no-referrer" : "strict-origin");
	add(response, MHD_HTTP_HEADER_CACHE_CONTROL,
	    reply->fresh     ? "no-store"
	    : reply->lasting ? "public, max-age=31536000, immutable"
			     : "no-cache");
	if (reply->disposition[0] != '\0')
		add(response, MHD_HTTP_HEADER_CONTENT_DISPOSITION, reply->disposition);
	/* A 304 may precede the handler, and its policy would replace that of the cached page. */
	if (strncmp(reply->type, "text/html", 9) == 0 && status != 304)
		add(response, "Content-Security-Policy",
		    reply->policy.len > 0 ? (const char *)reply->policy.bytes : send->policy);
	if (strncmp(reply->type, "image/svg+xml", 13) == 0)
		add(response, "Content-Security-Policy", SVG_POLICY);
	add_variants(response, reply);
	add_links(send, response, reply);
	if (reply->modified[0] != '\0')
		add(response, MHD_HTTP_HEADER_LAST_MODIFIED, reply->modified);
	if (strcmp(reply->type, "text/event-stream") == 0)
		add(response, "X-Accel-Buffering", "no"); /* nginx would wait for more */
	if (status == 401)
		add(response, MHD_HTTP_HEADER_WWW_AUTHENTICATE,
		    reply->challenge != NULL ? reply->challenge : "Bearer realm=\"fedcat\"");
	if (status == 405)
		add(response, MHD_HTTP_HEADER_ALLOW, reply->allow != NULL ? reply->allow : METHODS);
	if (status == 426)
		add(response, MHD_HTTP_HEADER_UPGRADE,
		    reply->needs_websocket ? "websocket" : MHD_HTTP_VERSION_1_1);
	if (reply->needs_websocket)
		add(response, "Sec-WebSocket-Version", NODE_UPGRADE_VERSION);
	if (status == 429)
		add_retry_after(response, reply->retry_after_s > 0 ? reply->retry_after_s : 1);
	if (status == 503)
		add_retry_after(response, 30);
	/* Who asks in ways that may be read differently elsewhere is not listened to any longer;
	 * and who is told to come back holds no place meanwhile.  A proxy may find the end of a
	 * chunked body elsewhere than we do, so no request may follow one. */
	if (status == 503 || status == 400 || status == 405 || status == 413 || status == 414 ||
	    status == 429 || status == 431 ||
	    node_http_send_header(connection, MHD_HTTP_HEADER_TRANSFER_ENCODING) != NULL)
		add(response, MHD_HTTP_HEADER_CONNECTION, "close");
	sent = MHD_queue_response(connection, status, response);
	MHD_destroy_response(response);
	return sent;
}

bool node_http_send_has(struct MHD_Connection *connection, const struct node_http_reply *reply)
{
	const char *tags = node_http_send_header(connection, MHD_HTTP_HEADER_IF_NONE_MATCH);
	const char *since = node_http_send_header(connection, MHD_HTTP_HEADER_IF_MODIFIED_SINCE);
	int64_t since_s, modified_s;

	if (reply->etag[0] != '\0' && tags != NULL)
		return node_http_request_matches(tags, reply->etag);
	return since != NULL && node_http_date_read(since, &since_s) == 0 &&
	       node_http_date_read(reply->modified, &modified_s) == 0 && since_s >= modified_s;
}

/* A 304 may state no length other than that of the full body (RFC 9110, 8.6). */
#if MHD_VERSION >= 0x01000000
static struct MHD_Response *make_not_modified(void)
{
	return MHD_create_response_empty(MHD_RF_HEAD_ONLY_RESPONSE);
}
#else
/* NOLINTNEXTLINE(readability-non-const-parameter): the type is that of libmicrohttpd */
static ssize_t read_nothing(void *arg, uint64_t position, char *bytes, size_t room)
{
	(void)arg;
	(void)position;
	(void)bytes;
	(void)room;
	return MHD_CONTENT_READER_END_OF_STREAM;
}

/* Older versions omit only an unknown length, and must close the connection to send no chunk. */
static struct MHD_Response *make_not_modified(void)
{
	struct MHD_Response *response =
		MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, 1, read_nothing, NULL, NULL);

	if (response != NULL)
		(void)MHD_set_response_options(response, MHD_RF_HTTP_VERSION_1_0_ONLY,
					       MHD_RO_END); /* the flag is valid */
	return response;
}
#endif

enum MHD_Result node_http_send_reply(const struct node_http_send *send,
				     struct MHD_Connection *connection,
				     struct node_http_reply *reply)
{
	struct MHD_Response *response;

	if (reply->status == 200 && node_http_send_has(connection, reply)) {
		reply->status = 304;
		catalog_buffer_close(&reply->body);
		return node_http_send_response(send, connection, reply, make_not_modified());
	}
	response = MHD_create_response_from_buffer(reply->body.len, reply->body.bytes,
						   MHD_RESPMEM_MUST_FREE);
	if (response != NULL)
		reply->body = (struct catalog_buffer){0}; /* the response's now */
	return node_http_send_response(send, connection, reply, response);
}

enum MHD_Result node_http_send_options(const struct node_http_send *send,
				       struct MHD_Connection *connection, const char *allow)
{
	struct MHD_Response *response =
		MHD_create_response_from_buffer(0, NULL, MHD_RESPMEM_PERSISTENT);
	enum MHD_Result sent;

	if (response == NULL)
		return MHD_NO;
	add(response, MHD_HTTP_HEADER_ALLOW, allow);
	if (send->is_public) {
		add(response, MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_ORIGIN, "*");
		add(response, MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_METHODS,
		    METHODS_AND_POST ", OPTIONS");
		add(response, MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_HEADERS,
		    "Content-Type, Authorization, X-CKAN-API-Key, MCP-Protocol-Version");
		add(response, MHD_HTTP_HEADER_ACCESS_CONTROL_MAX_AGE, "86400");
	}
	sent = MHD_queue_response(connection, MHD_HTTP_NO_CONTENT, response);
	MHD_destroy_response(response);
	return sent;
}

int node_http_send_make_error(const struct node_http_send *send, struct MHD_Connection *connection,
			      enum node_http_request_form form, unsigned status,
			      const struct node_error *error, struct node_http_reply *ret_reply)
{
	const char *languages = node_http_send_header(connection, MHD_HTTP_HEADER_ACCEPT_LANGUAGE);

	*ret_reply = (struct node_http_reply){.status = status,
					      .type = "text/html; charset=utf-8",
					      .fresh = true,
					      .speaks = form == NODE_HTTP_REQUEST_HTML};
	if (form != NODE_HTTP_REQUEST_HTML || (send->scope != NULL && send->scope->member == NULL))
		return node_http_reply_error(ret_reply, status, error);
	return send->routes->write_error_page(send, languages, status, error, &ret_reply->body);
}

enum MHD_Result node_http_send_error(const struct node_http_send *send,
				     struct MHD_Connection *connection,
				     enum node_http_request_form form, unsigned status,
				     const char *detail)
{
	struct node_http_reply reply;
	enum MHD_Result sent = MHD_NO;
	struct node_error error;

	(void)node_error_set(&error, -EINVAL, "%s", detail);
	if (node_http_send_make_error(send, connection, form, status, &error, &reply) == 0)
		sent = node_http_send_reply(send, connection, &reply);
	node_http_reply_close(&reply);
	return sent;
}
