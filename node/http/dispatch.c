#include "node/http/dispatch.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include <microhttpd.h>

#include "catalog/base/buffer.h"
#include "catalog/base/url.h"
#include "node/crash.h"
#include "node/http/check.h"
#include "node/http/encode.h"
#include "node/http/etag.h"
#include "node/http/stream.h"
#include "node/http/upgrade.h"

#define BASE_BYTES 512 /* of a URL, with the NUL */

/* --- multipart forms -------------------------------------------------------------------------- */

/* Converts multipart/form-data, as sent by `curl -F` and R's crul, to
 * application/x-www-form-urlencoded, the only form encoding that handlers read. */

#define READ_BYTES 4096 /* of a field that libmicrohttpd hands out at a time */

/* Return whether a Content-Type (NULL: none) is multipart/form-data. */
static bool is_multipart(const char *content_type)
{
	static const char type[] = "multipart/form-data";

	return content_type != NULL && strncasecmp(content_type, type, sizeof type - 1) == 0;
}

/* A field, or some more of the one before. */
static enum MHD_Result take_part(void *arg, enum MHD_ValueKind kind, const char *key,
				 const char *file_name, const char *type, const char *coding,
				 const char *data, uint64_t offset, size_t len)
{
	struct catalog_buffer *form = arg;
	int r = 0;

	(void)kind;
	(void)file_name; /* a file is a text like others */
	(void)type;
	(void)coding;
	if (offset == 0) {
		r = catalog_buffer_append(form, "&", 1);
		if (r == 0)
			r = catalog_url_append_segment(form, key != NULL ? key : "");
		if (r == 0)
			r = catalog_buffer_append(form, "=", 1);
	}
	if (r == 0)
		r = catalog_url_append(form, data, len, "");
	return r == 0 ? MHD_YES : MHD_NO;
}

/* Replace a request body with its URL-encoded equivalent, NUL-terminated.
 * Returns 0, -EBADMSG if it is not a valid multipart form, -ENOMEM. */
static int unpack_multipart(struct MHD_Connection *connection, struct catalog_buffer *body)
{
	struct catalog_buffer form = {0};
	struct MHD_PostProcessor *reader =
		MHD_create_post_processor(connection, READ_BYTES, take_part, &form);
	bool is_read = reader != NULL &&
		       MHD_post_process(reader, (const char *)body->bytes, body->len) == MHD_YES;

	if (reader != NULL && MHD_destroy_post_processor(reader) != MHD_YES)
		is_read = false; /* it ended in the middle */
	if (!is_read || catalog_buffer_reserve(&form, 1) != 0) {
		catalog_buffer_close(&form);
		return -EBADMSG;
	}
	form.bytes[form.len] = '\0';
	catalog_buffer_close(body);
	*body = form;
	return 0;
}

/* --- requests --------------------------------------------------------------------------------- */

/* Return the base URL for identifiers: the federation's, or else this node's public URL. */
static const char *site_of(const struct node_http *http)
{
	const char *base = catalog_charter_base(http->options.charter);

	if (base[0] != '\0')
		return base;
	return http->options.public_url != NULL ? http->options.public_url : "";
}

/* Derive a best-effort client id from the address, User-Agent and a reverse proxy's
 * X-Forwarded-For. */
static uint64_t client_of(struct MHD_Connection *connection)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
	const char *texts[] = {node_http_send_header(connection, "X-Forwarded-For"),
			       node_http_send_header(connection, MHD_HTTP_HEADER_USER_AGENT)};
	struct catalog_span parts[3] = {{NULL, 0}};
	struct catalog_hash hash;
	uint64_t client;

	for (size_t i = 0; i < 2; i++)
		if (texts[i] != NULL)
			parts[i] = (struct catalog_span){(const uint8_t *)texts[i],
							 strlen(texts[i]) + 1};
	if (info != NULL && info->client_addr != NULL && info->client_addr->sa_family == AF_INET) {
		const struct sockaddr_in *address =
			(const struct sockaddr_in *)(const void *)info->client_addr;

		parts[2] = (struct catalog_span){(const uint8_t *)&address->sin_addr,
						 sizeof address->sin_addr};
	}
	catalog_hash_of_parts(parts, 3, &hash);
	memcpy(&client, hash.bytes, sizeof client);
	return client;
}

/* Compress a reply if the client supports it.  If memory runs out, the reply is sent
 * uncompressed. */
static void encode(struct node_http_exchange *exchange, struct node_http_reply *reply)
{
	enum node_http_encode_coding coding = node_http_encode_choose(
		node_http_send_header(exchange->connection, MHD_HTTP_HEADER_ACCEPT_ENCODING));
	int r;

	if (coding == NODE_HTTP_ENCODE_AS_IT_IS || !node_http_encode_is_worth(reply->type) ||
	    node_http_send_has(exchange->connection, reply) ||
	    (reply->stream.arg == NULL && reply->body.len < NODE_HTTP_ENCODE_LEAST))
		return;
	r = reply->stream.arg != NULL ? node_http_encode_stream(coding, &reply->stream)
				      : node_http_encode_body(coding, &reply->body);
	if (r == 0)
		reply->coding = node_http_encode_name(coding);
}

/* Tag and compress a handler's reply. */
static void finish(struct node_http_exchange *exchange, struct node_http_reply *reply)
{
	if (reply->status != 200 || exchange->job.budget.is_partial) {
		reply->fresh = true;
		reply->etag[0] = reply->modified[0] = '\0';
	} else if (!reply->fresh && reply->etag[0] == '\0' && reply->stream.arg == NULL) {
		/* The ETag covers the whole body, so any change to the body changes it. */
		node_http_reply_tag(reply, reply->body.bytes, reply->body.len);
	}
	if (reply->status == 200)
		encode(exchange, reply);
}

static bool is_full(const struct node_http_exchange *exchange)
{
	return !exchange->has_place && !node_http_watch_exceeds_share(exchange->watched);
}

/* Run the route's handler and return its result. */
static int call_handler(struct node_http_exchange *exchange, struct node_error *error)
{
	const struct node_http *http = exchange->http;
	const struct node_http_request *request = &exchange->request;
	struct node_http_reply *reply = &exchange->reply;
	enum node_http_request_form form = exchange->form;
	bool speaks = form == NODE_HTTP_REQUEST_HTML || form == NODE_HTTP_REQUEST_ATOM_FEED ||
		      form == NODE_HTTP_REQUEST_JSON_FEED;
	const char *accept_language =
		speaks ? node_http_send_header(exchange->connection,
					       MHD_HTTP_HEADER_ACCEPT_LANGUAGE)
		       : NULL;
	char lang[NODE_HTTP_REQUEST_LANG_BYTES] = "", base[BASE_BYTES];
	struct node_http_context context = {
		.routes = http->options.routes,
		.request = request,
		.form = form,
		.target = exchange->target,
		.lang = lang,
		.accept_language = accept_language,
		.base = base,
		.prefix = exchange->send->prefix,
		.scope = exchange->send->scope,
		.site = site_of(http),
		.contact = http->options.contact,
		.operator_contact = http->options.operator_contact,
		.branding = http->options.branding,
		.is_full = is_full(exchange),
		.is_near = !exchange->is_old && node_http_check_is_near(exchange->connection),
		.store = http->options.store,
		.charter = http->options.charter,
		.log = http->options.log,
		.changed = http->changed,
		.state = http->state,
		.display_case = node_control_display_case(http->options.control),
		.events = http->events,
		.event = node_http_send_header(exchange->connection, "Last-Event-ID"),
		.member = http->options.member,
		.usage = http->options.usage,
		.sender = &exchange->client,
		.address = exchange->client.key,
		.client = client_of(exchange->connection),
		.connection = exchange->connection};
	int r = node_control_session_new(http->options.control, &context.session);

	*reply = (struct node_http_reply){.status = 200,
					  .type = node_http_request_full_type(form),
					  .speaks = speaks,
					  .chosen = request->route->forms[1] !=
						    NODE_HTTP_REQUEST_NO_FORM};
	node_http_request_language(accept_language, lang);
	node_http_send_base(exchange->connection, http->options.public_url, base, sizeof base);
	if (r == 0 && context.scope != NULL)
		node_control_session_set_scope(context.session, context.scope->member);
	if (r == 0)
		r = node_http_etag_answer(&context, reply, error);
	if (context.session != NULL)
		node_control_session_free(context.session);
	return r;
}

/* Build exchange->reply. */
static void compute(void *arg)
{
	struct node_http_exchange *exchange = arg;
	struct node_error error = {.text = "cannot process the request; try again later"};
	int r;

	node_crash_note_handler(exchange->request.route->path);
	node_crash_note_listing(exchange->request.member, exchange->request.id);
	r = call_handler(exchange, &error);
	if (r == 0 && !exchange->job.budget.is_spent) {
		finish(exchange, &exchange->reply);
		return;
	}
	node_http_reply_close(&exchange->reply);
	if (!exchange->job.budget.is_spent &&
	    node_http_send_make_error(exchange->send, exchange->connection, exchange->form,
				      node_http_reply_status(r), &error, &exchange->reply) != 0)
		exchange->job.failure = "out of memory";
}

static enum MHD_Result send_result(struct node_http_exchange *exchange)
{
	struct node_http_reply *reply = &exchange->reply;

	if (exchange->job.failure != NULL)
		return node_http_send_error(exchange->send, exchange->connection, exchange->form,
					    503, exchange->job.failure);
	if (reply->stream.arg != NULL && !node_http_send_has(exchange->connection, reply))
		return node_http_stream_send(exchange);
	return node_http_send_reply(exchange->send, exchange->connection, reply);
}

static enum MHD_Result start(struct node_http_exchange *exchange)
{
	const struct node_http_route *route = exchange->request.route;
	unsigned status;

	if (route->is_urgent && !route->is_for_operator) { /* a health probe */
		compute(exchange);
		node_crash_note_handler(NULL);
		return send_result(exchange);
	}
	if (!route->is_urgent && !route->is_replication &&
	    node_crash_is_suspended(route->path, (int64_t)time(NULL)))
		return node_http_send_error(exchange->send, exchange->connection, exchange->form,
					    503,
					    "this address is turned off for up to an hour, because "
					    "requests for it crashed the server; try again later");
	exchange->job = (struct node_http_job){.run = compute,
					       .arg = exchange,
					       .connection = exchange->connection,
					       .client = exchange->client.key,
					       .agent = client_of(exchange->connection),
					       .usage = node_http_watch_usage(exchange->watched),
					       .is_urgent = route->is_urgent};
	status = node_http_workers_add(exchange->http->workers, &exchange->job);
	return status == 0 ? MHD_YES
			   : node_http_send_error(exchange->send, exchange->connection,
						  exchange->form, status, exchange->job.failure);
}

/* Read a POST body in any supported form encoding.  Returns as node_http_request_read_body(). */
static int read_body(struct node_http_exchange *exchange, struct node_http_request *request,
		     struct node_error *error)
{
	const char *type =
		node_http_send_header(exchange->connection, MHD_HTTP_HEADER_CONTENT_TYPE);

	if (!is_multipart(type) || exchange->body.len == 0)
		return node_http_request_read_body(request, &exchange->body, type, error);
	if (unpack_multipart(exchange->connection, &exchange->body) != 0)
		return node_error_set(error, -EBADMSG,
				      "the request body is not valid multipart/form-data");
	return node_http_request_read_body(request, &exchange->body, NULL, error);
}

/* Respond with 405 at a path that only accepts listings or batches by POST. */
static enum MHD_Result ask_for_post(const struct node_http_exchange *exchange)
{
	struct node_http_reply reply = {.allow = "POST"};
	enum MHD_Result sent = MHD_NO;

	if (node_http_reply_problem(&reply, 405,
				    "use POST to publish at this path; to read listings, "
				    "use /api/v1/export",
				    NULL) == 0)
		sent = node_http_send_reply(exchange->send, exchange->connection, &reply);
	node_http_reply_close(&reply);
	return sent;
}

enum MHD_Result node_http_dispatch_refuse(struct node_http_exchange *exchange,
					  enum node_http_request_form form)
{
	struct node_slots *places = exchange->http->options.places;

	if (is_full(exchange)) {
		places->refused++;
		return node_http_send_error(exchange->send, exchange->connection, form, 503,
					    NODE_HTTP_ROUTE_FULL);
	}
	places->shed++;
	return node_http_send_error(exchange->send, exchange->connection, form, 429,
				    "too many connections from this address; use fewer at a time");
}

/* Make the reply a redirect if the request is for a page at an old URL.  Programs are served there,
 * because many follow no redirects.  So is a page whose new URL is too long for a reply. */
static bool redirect_page(struct node_http_exchange *exchange)
{
	const struct node_http_routes *routes = exchange->send->routes;
	const char *accept = node_http_send_header(exchange->connection, MHD_HTTP_HEADER_ACCEPT);
	const struct node_http_route *route = node_http_request_route(routes, exchange->target);
	/* It is not cached, so that the operator can return to the old URL. */
	struct node_http_reply reply = {.status = 301, .type = "text/plain", .fresh = true};

	if (exchange->is_post || exchange->target[0] != '/' ||
	    (route != NULL ? node_http_route_choose(route, accept)
			   : node_http_request_guess(routes, exchange->target)) !=
		    NODE_HTTP_REQUEST_HTML ||
	    (size_t)snprintf(reply.location, sizeof reply.location, "%s%s",
			     exchange->http->options.public_url,
			     exchange->target) >= sizeof reply.location)
		return false;
	exchange->reply = reply;
	return true;
}

enum MHD_Result node_http_dispatch(struct node_http_exchange *exchange)
{
	struct node_http_request *request = &exchange->request;
	enum node_http_request_form form, chosen;
	struct node_error error;
	enum MHD_Result sent;
	int r;

	if (exchange->job.run != NULL || (exchange->has_moved && redirect_page(exchange)))
		return send_result(exchange);
	r = node_http_request_read(exchange->send->routes, exchange->target, request, &form,
				   &error);
	if (r == 0 && exchange->is_post)
		r = read_body(exchange, request, &error);
	if (r == 0 && exchange->send->scope != NULL)
		r = node_http_scope_narrow(exchange->send->scope, request, &error);
	chosen = r == 0 ? node_http_route_choose(request->route,
						 node_http_send_header(exchange->connection,
								       MHD_HTTP_HEADER_ACCEPT))
			: form;
	if (r == -ENOENT && node_http_request_write(exchange->send->routes, MHD_HTTP_METHOD_POST,
						    exchange->target) != NULL) {
		sent = ask_for_post(exchange);
	} else if (r != 0) {
		sent = node_http_send_error(exchange->send, exchange->connection, form,
					    r == -ENAMETOOLONG ? 414
					    : r == -ENOENT     ? 404
					    : r == -ENOTSUP    ? 415
							       : 400,
					    error.text);
	} else if (chosen == NODE_HTTP_REQUEST_NO_FORM) {
		node_http_route_refuse(request->route, &error);
		sent = node_http_send_error(exchange->send, exchange->connection, form, 406,
					    error.text);
	} else if (request->route->takes_upgrade && node_http_upgrade_is_requested(exchange)) {
		sent = node_http_upgrade_accept(&exchange->http->options, exchange);
	} else if (!exchange->has_place && !request->route->is_urgent) {
		sent = node_http_dispatch_refuse(exchange, form);
	} else {
		exchange->form = chosen;
		sent = start(exchange);
	}
	return sent;
}
