/* node/http/http.c - the libmicrohttpd layer: sockets, threads and headers.  The handlers in the
 * route table (node/http/route.h) produce the responses.
 *
 * libmicrohttpd percent-decodes the target and truncates it at a NUL, so a slash or question mark
 * in an id could not be distinguished from URL syntax.  We therefore take the raw target in the URI
 * logging callback and parse it ourselves. */
#include "node/http/http.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <microhttpd.h>

#include "node/http/changed.h"
#include "node/http/check.h"
#include "node/http/dispatch.h"
#include "node/http/events.h"
#include "node/http/prefix.h"
#include "node/http/route.h"
#include "node/http/watch.h"
#include "node/socket.h"

#define BACKLOG      64
#define READ_METHODS "GET, HEAD"
#define ALLOW_BYTES  (sizeof READ_METHODS ", POST, PUT, DELETE")
#define UNREAD_MAX                                                                                 \
	(UINT64_C(128) << 20) /* bytes of a refused body to discard: twice the largest limit */

/* --- libmicrohttpd's callbacks ---------------------------------------------------------- */

static void on_connection(void *arg, struct MHD_Connection *connection, void **context,
			  enum MHD_ConnectionNotificationCode code)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);
	struct node_http *http = arg;

	if (code == MHD_CONNECTION_NOTIFY_STARTED && info != NULL) {
		struct node_http_client client;

		*context = node_http_watch_add(http->watch, info->connect_fd);
		node_http_client_find(connection, &http->options.trust, &client);
		if (*context != NULL && !client.may_be_proxy)
			node_http_watch_identify(*context, client.key);
	} else if (code == MHD_CONNECTION_NOTIFY_CLOSED) {
		node_http_watch_remove(*context); /* the socket is closed after this */
		*context = NULL;
	}
}

static struct node_http_watched *watched(struct MHD_Connection *connection)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);

	return info != NULL ? info->socket_context : NULL;
}

/* If a query has more parameters than fit into its memory, libmicrohttpd 0.9.75 calls neither
 * on_request() nor on_completed().  The connection therefore owns the exchange until one of them is
 * called. */
static void *on_target(void *arg, const char *target, struct MHD_Connection *connection)
{
	struct node_http_exchange *exchange =
		watched(connection) != NULL ? calloc(1, sizeof *exchange) : NULL;
	struct node_http *http = arg;

	if (exchange == NULL)
		return NULL;
	free(*node_http_watch_pending(watched(connection)));
	*node_http_watch_pending(watched(connection)) = exchange;
	exchange->connection = connection;
	exchange->send = &http->send;
	exchange->http = http;
	exchange->watched = watched(connection);
	(void)snprintf(exchange->target, sizeof exchange->target, "%s",
		       target); /* truncated one byte beyond the limit */
	return exchange;
}

static size_t on_unescape(void *arg, struct MHD_Connection *connection, char *text)
{
	(void)arg;
	(void)connection;
	return strlen(text); /* not decoded: see the top of this file */
}

/* Check a request's headers.  Returns 0, or an HTTP error status with the reason in *ret_why. */
static unsigned begin(struct node_http *http, struct node_http_exchange *exchange,
		      const char *method, const char *version, const char *url,
		      const char **ret_why)
{
	const struct node_http_route *route = node_http_request_route(exchange->send->routes,
								      exchange->target),
				     *writes = node_http_request_write(exchange->send->routes,
								       method, exchange->target);
	const struct node_http_check check = {.method = method,
					      .listen = &http->address,
					      .public_url = url,
					      .takes_post = route != NULL && route->takes_post,
					      .is_old = strcmp(version, MHD_HTTP_VERSION_1_0) == 0,
					      .writes = writes,
					      .may_write =
						      node_http_writes_allow(http->writes, writes)};
	unsigned status;

	exchange->seen = true;
	exchange->is_head = strcmp(method, MHD_HTTP_METHOD_HEAD) == 0;
	exchange->is_old = check.is_old;
	exchange->is_post = strcmp(method, MHD_HTTP_METHOD_POST) == 0 && !check.may_write;
	exchange->is_options = strcmp(method, MHD_HTTP_METHOD_OPTIONS) == 0;
	status = node_http_check_headers(exchange->connection, &check, &exchange->framing, ret_why);
	if (exchange->scope.is_domain && exchange->scope.member == NULL) {
		*ret_why = "no site is served at this domain";
		return 404;
	}
	if (writes != NULL && !check.may_write)
		node_http_writes_log_disabled(http->writes, exchange->connection, &exchange->client,
					      http->options.log);
	if (status == 0 && check.may_write)
		status = node_http_writes_begin(http->writes, exchange->connection,
						&exchange->client, writes, &exchange->write,
						ret_why);
	return status;
}

/* Whether to delay a refusal until the body has arrived.  A client that is refused while sending
 * sees a broken connection instead of the reason.  A client that sent Expect is refused
 * immediately. */
static bool is_late(struct node_http_exchange *exchange, const char *method, unsigned status)
{
	const char *len =
		node_http_send_header(exchange->connection, MHD_HTTP_HEADER_CONTENT_LENGTH);
	bool writes =
		node_http_request_write(exchange->send->routes, method, exchange->target) != NULL;

	return (status == 413 || (writes && (status == 401 || status == 403 || status == 405))) &&
	       (len != NULL ? strtoull(len, NULL, 10) <= UNREAD_MAX && !exchange->framing.is_chunked
			    : exchange->framing.is_chunked) &&
	       node_http_send_header(exchange->connection, MHD_HTTP_HEADER_EXPECT) == NULL;
}

/* Keep the next bytes of a body, with a NUL after them.  A chunked body can exceed its limit at any
 * point.  The rest is then discarded, so that the client gets the reason. */
static enum MHD_Result take_body(struct node_http_exchange *exchange, const char *method,
				 const char *upload, size_t *upload_len)
{
	if (!node_http_framing_count(&exchange->framing, *upload_len) && exchange->refusal == 0) {
		exchange->refusal = 413;
		exchange->why = node_http_check_too_large(
			node_http_request_write(exchange->send->routes, method, exchange->target));
	}
	if (exchange->refusal != 0) {
		*upload_len = 0; /* discarded */
		return exchange->framing.received <= UNREAD_MAX ? MHD_YES : MHD_NO;
	}
	if (exchange->write != NULL) {
		bool was_authenticated = node_http_writes_is_authenticated(exchange->write);

		if (node_http_writes_take(exchange->write, upload, *upload_len) != 0)
			return MHD_NO;
		if (!was_authenticated && node_http_writes_is_authenticated(exchange->write))
			(void)node_http_watch_answering(exchange->watched); /* it has a slot */
		*upload_len = 0;
		return MHD_YES;
	}
	assert(exchange->is_post);
	if (catalog_buffer_append(&exchange->body, upload, *upload_len) != 0 ||
	    catalog_buffer_reserve(&exchange->body, 1) != 0)
		return MHD_NO;
	exchange->body.bytes[exchange->body.len] = '\0';
	*upload_len = 0;
	return MHD_YES;
}

/* Whether a write route for ID also accepts the target, which a read route takes for MEMBER/ID.  It
 * does unless that is another member. */
static bool is_own_listing(const struct node_http *http, const struct node_http_route *read,
			   const struct node_http_route *write, const char *target)
{
	size_t start = strcspn(write->path, "{");
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 2];
	struct catalog_span names[2];

	if (http->options.member == NULL || strncmp(read->path, write->path, start) != 0 ||
	    strcmp(read->path + start, "{member}/{id}") != 0 ||
	    !node_http_route_fits(read->path, target, strcspn(target, "?"), names))
		return false;
	(void)snprintf(name, sizeof name, "%.*s", (int)names[0].len,
		       (const char *)names[0].bytes); /* a longer one is no member's */
	return strcmp(name, http->options.member) == 0 ||
	       catalog_charter_member_named(http->options.charter, name) == NULL;
}

/* Write the methods that the request's path accepts on this node. */
static const char *list_methods(const struct node_http *http,
				const struct node_http_exchange *exchange,
				char ret_list[ALLOW_BYTES])
{
	static const char *const writing[] = {"POST", "PUT", "DELETE"};
	const struct node_http_routes *routes = exchange->send->routes;
	const struct node_http_route *route = node_http_request_route(routes, exchange->target);
	bool takes_post = route != NULL && route->takes_post;
	bool takes_get = !takes_post || route->parameters[0] != '\0';
	size_t len = (size_t)snprintf(ret_list, ALLOW_BYTES, READ_METHODS);

	for (size_t i = 0; i < sizeof writing / sizeof *writing; i++) {
		const struct node_http_route *write =
			node_http_request_write(routes, writing[i], exchange->target);

		/* With a slash in its id, a write's path can be that of another resource. */
		if (write != NULL && route != NULL && strcmp(write->path, route->path) != 0 &&
		    !is_own_listing(http, route, write, exchange->target))
			continue;
		takes_get &= route != NULL || write == NULL;
		if ((i == 0 && takes_post) || node_http_writes_allow(http->writes, write))
			len += (size_t)snprintf(ret_list + len, ALLOW_BYTES - len, ", %s",
						writing[i]);
	}
	return takes_get || len == strlen(READ_METHODS) ? ret_list
							: ret_list + strlen(READ_METHODS ", ");
}

static enum MHD_Result refuse(const struct node_http *http, struct node_http_exchange *exchange,
			      unsigned status, const char *why)
{
	enum MHD_Result sent = MHD_NO;
	struct node_http_reply reply;
	struct node_error error;
	char room[ALLOW_BYTES];
	const char *allow = list_methods(http, exchange, room);

	if (status == 405)
		(void)node_error_set(&error, -EINVAL, "%s; allowed methods: %s", why, allow);
	else
		(void)node_error_set(&error, -EINVAL, "%s", why);
	if (node_http_send_make_error(
		    exchange->send, exchange->connection,
		    node_http_request_guess(exchange->send->routes, exchange->target), status,
		    &error, &reply) == 0) {
		reply.allow = allow;
		sent = node_http_send_reply(&http->send, exchange->connection, &reply);
	}
	node_http_reply_close(&reply);
	return sent;
}

/* Handle a request that has arrived completely. */
static enum MHD_Result go_on(struct node_http *http, struct node_http_exchange *exchange)
{
	char allow[ALLOW_BYTES];

	if (exchange->refusal != 0) {
		(void)node_http_watch_answering(exchange->watched); /* the response is small */
		return refuse(http, exchange, exchange->refusal, exchange->why);
	}
	if (exchange->write != NULL) {
		if (!node_http_writes_is_authenticated(exchange->write))
			(void)node_http_watch_answering(exchange->watched); /* it has a slot */
		return node_http_writes_go_on(exchange->write, exchange->target);
	}
	if (exchange->is_post &&
	    exchange->job.run == NULL) /* the request timeout applied until now */
		exchange->has_place = node_http_watch_answering(exchange->watched);
	if (!exchange->is_options)
		return node_http_dispatch(exchange);
	return node_http_send_options(&http->send, exchange->connection,
				      list_methods(http, exchange, allow));
}

/* Remove the path of the request's public URL from its target.  Returns that URL, which is in room
 * if it is an old one or a member's own domain. */
static const char *remove_prefix(const struct node_http *http, struct node_http_exchange *exchange,
				 const char *version, char room[NODE_CONFIG_URL_BYTES])
{
	struct MHD_Connection *connection = exchange->connection;
	const char *host = node_http_send_header(connection, MHD_HTTP_HEADER_HOST);
	const char *url = http->options.public_url;
	bool is_old = node_http_prefix_find_old(url, http->options.old_urls, host, exchange->target,
						room);
	size_t len = strlen(exchange->target);

	if (node_http_scope_enter_domain(exchange)) {
		(void)snprintf(room, NODE_CONFIG_URL_BYTES, "https://%s",
			       host); /* or it is refused */
		return room;
	}
	node_http_prefix_remove_for(
		node_http_prefix_of(is_old ? room : url),
		node_http_send_header(connection, "X-Forwarded-Prefix") != NULL,
		strcmp(version, MHD_HTTP_VERSION_1_0) != 0 && node_http_check_is_near(connection),
		http->send.routes, node_http_send_header(connection, MHD_HTTP_HEADER_ACCEPT),
		exchange->target);
	/* A redirect with the same host and target would be a loop. */
	exchange->has_moved = is_old && (!node_http_request_is_public(host, url) ||
					 strlen(exchange->target) != len);
	if (!exchange->has_moved)
		node_http_scope_enter_path(exchange);
	return is_old ? room : url;
}

static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection, const char *url,
				  const char *method, const char *version, const char *upload,
				  size_t *upload_len, void **context)
{
	struct node_http *http = arg;
	struct node_http_exchange *exchange = *context;
	char old_url[NODE_CONFIG_URL_BYTES];
	const char *why, *public_url;
	unsigned status;

	(void)url;
	if (exchange == NULL)
		return MHD_NO; /* out of memory */
	*node_http_watch_pending(exchange->watched) = NULL;
	if (exchange->seen)
		return *upload_len > 0 ? take_body(exchange, method, upload, upload_len)
				       : go_on(http, exchange);
	public_url = remove_prefix(http, exchange, version, old_url);
	node_http_client_find(connection, &http->options.trust, &exchange->client);
	node_http_watch_identify(exchange->watched, exchange->client.key);
	status = begin(http, exchange, method, version, public_url, &why);
	if (status != 0 && is_late(exchange, method, status)) {
		exchange->refusal = status;
		exchange->why = why;
	} else if (exchange->write != NULL && !node_http_writes_is_authenticated(exchange->write)) {
		exchange->has_place = node_http_watch_receiving(watched(connection));
	} else if (status != 0 || !exchange->is_post) {
		exchange->has_place = node_http_watch_answering(watched(connection));
	}
	if (status == 0 && exchange->write != NULL && !exchange->has_place)
		return node_http_dispatch_refuse(exchange, NODE_HTTP_REQUEST_JSON);
	if (strcmp(exchange->target, NODE_HTTP_USAGE_REPORT) != 0)
		node_log_line(http->options.log, NODE_LOG_DEBUG, "http: %s %.200s%s%s", method,
			      exchange->target, status != 0 ? ": " : "", status != 0 ? why : "");
	if (status == 0 || exchange->refusal != 0)
		return MHD_YES; /* called again when the request is complete */
	return refuse(http, exchange, status, why);
}

static void on_completed(void *arg, struct MHD_Connection *connection, void **context,
			 enum MHD_RequestTerminationCode code)
{
	struct node_http_exchange *exchange = *context;

	(void)arg;
	(void)code;
	node_http_watch_answered(watched(connection));
	if (exchange != NULL) {
		*node_http_watch_pending(exchange->watched) = NULL;
		exchange->http->buffered -= exchange->buffered;
		node_http_reply_close(&exchange->reply);
		node_http_workers_release(&exchange->job);
		node_http_writes_drop(exchange->write);
		catalog_buffer_close(&exchange->body);
	}
	free(exchange);
	*context = NULL;
}

static void on_log(void *arg, const char *format, va_list args)
	__attribute__((format(printf, 2, 0)));

static void on_log(void *arg, const char *format, va_list args)
{
	struct node_http *http = arg;
	char line[400];

	(void)vsnprintf(line, sizeof line, format, args); /* a log message may be truncated */
	line[strcspn(line, "\r\n")] = '\0';
	node_log_line(http->options.log, NODE_LOG_DEBUG, "http: %s", line);
}

/* --- startup and shutdown --------------------------------------------------------------- */

/* Start libmicrohttpd on a socket, which it then owns. */
static int start(struct node_http *http, int fd)
{
	unsigned threads = http->options.threads;
	struct MHD_OptionItem options[] = {
		{MHD_OPTION_LISTEN_SOCKET, fd, NULL},
		{MHD_OPTION_STRICT_FOR_CLIENT, 1, NULL},
		{MHD_OPTION_CONNECTION_LIMIT, http->options.connections + NODE_HTTP_WATCH_SPARE,
		 NULL},
		{MHD_OPTION_CONNECTION_TIMEOUT, NODE_HTTP_IDLE_SECONDS, NULL},
		{MHD_OPTION_CONNECTION_MEMORY_LIMIT, NODE_HTTP_MEMORY_BYTES, NULL},
		/* The default is one thread, and this option does not accept 1. */
		{threads > 1 ? MHD_OPTION_THREAD_POOL_SIZE : MHD_OPTION_END, threads, NULL},
		{MHD_OPTION_END, 0, NULL},
	};

	http->daemon = MHD_start_daemon(MHD_USE_AUTO_INTERNAL_THREAD | MHD_ALLOW_SUSPEND_RESUME |
						MHD_ALLOW_UPGRADE | MHD_USE_ERROR_LOG,
					0, NULL, NULL, on_request, http, MHD_OPTION_EXTERNAL_LOGGER,
					on_log, http, MHD_OPTION_URI_LOG_CALLBACK, on_target, http,
					MHD_OPTION_UNESCAPE_CALLBACK, on_unescape, http,
					MHD_OPTION_NOTIFY_COMPLETED, on_completed, http,
					MHD_OPTION_NOTIFY_CONNECTION, on_connection, http,
					MHD_OPTION_ARRAY, options, MHD_OPTION_END);
	return http->daemon != NULL ? 0 : -EIO;
}

static int open_writes(struct node_http *http)
{
	const struct node_http_options *options = &http->options;

	assert(options->tokens_dir == NULL ||
	       (options->handover != NULL && options->member != NULL));
	if (options->handover == NULL)
		return 0;
	return node_http_writes_new(
		&(struct node_http_writes_options){.handover = options->handover,
						   .dir = options->tokens_dir,
						   .member = options->member,
						   .control = options->control,
						   .store = options->store,
						   .is_leaf = options->is_leaf,
						   .charter = options->charter,
						   .log = options->log,
						   .send = &http->send},
		&http->writes);
}

int node_http_open(const struct node_http_options *options, struct node_http **ret_http,
		   struct node_error *ret_error)
{
	struct node_http *http = calloc(1, sizeof *http);
	char text[NODE_CONFIG_ADDRESS_BYTES];
	int fd = -1, r;

	if (http == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	http->options = *options;
	http->address = *options->listen;
	node_http_send_init(&http->send, options->routes, options->charter, options->branding,
			    options->public_url);
	http->send.hides_referrer = options->hides_referrer;
	node_config_print(options->listen, text);
	r = node_socket_listen(options->listen, BACKLOG, &fd, &http->address.port);
	if (r != 0)
		(void)node_socket_refuse(r, "HTTP", text, "http", ret_error);
	if (r != 0)
		goto out;
	atomic_store(&options->places->max, options->connections);
	r = node_http_watch_new(
		&(struct node_http_watch_options){.request_ms = options->request_ms != 0
									? options->request_ms
									: NODE_HTTP_REQUEST_MS,
						  .answer_ms = NODE_HTTP_ANSWER_MS,
						  .places = options->places,
						  .log = options->log},
		&http->watch);
	if (r == 0)
		r = node_http_changed_new(&http->changed);
	if (r == 0)
		r = node_http_workers_new(options->threads, options->limits, options->places,
					  &http->workers);
	if (r == 0)
		r = node_http_scope_tables(options->routes, &http->sites);
	if (r == 0)
		r = options->routes->new_state(options->store, options->charter, options->log,
					       &http->state);
	if (r == 0)
		r = node_http_events_new(&http->events);
	if (r == 0)
		r = open_writes(http);
	if (r == 0)
		r = start(http, fd);
	if (r != 0) {
		(void)close(fd); /* nothing was written */
		(void)node_error_set(ret_error, r,
				     "cannot start the threads of the HTTP server on %s", text);
		goto out;
	}
	*ret_http = http;
	http = NULL;
out:
	node_http_close(http);
	return r;
}

void node_http_close(struct node_http *http)
{
	if (http == NULL)
		return;
	/* Stop these first: connections that are waiting for them cannot be closed. */
	if (http->events != NULL)
		node_http_events_stop(http->events);
	if (http->writes != NULL)
		node_http_writes_stop(http->writes);
	if (http->workers != NULL)
		node_http_workers_stop(http->workers);
	if (http->daemon != NULL)
		MHD_stop_daemon(http->daemon);
	node_http_workers_free(http->workers);
	node_http_events_free(http->events);
	node_http_writes_free(http->writes);
	node_http_watch_free(http->watch);
	node_http_changed_free(http->changed);
	http->options.routes->free_state(http->state);
	free(http->sites.rows);
	free(http);
}

const struct node_socket_address *node_http_address(const struct node_http *http)
{
	return &http->address;
}
