/* node/http/writes.c - handles write requests.  The token is checked and the body is received.  The
 * connection is then suspended while the writer runs the handler, as a server thread would, and
 * resumed to send the response. */
#include "node/http/writes.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>
#include <uv.h>

#include "node/answer/trail.h"
#include "node/crash.h"
#include "node/http/client.h"
#include "node/security.h"

#define SCHEME     "Bearer "
#define OVERLOADED "this node is overloaded; try again later"
#define SEND_S     1 /* how long a stop waits for the last responses to be sent */

struct node_http_writes {
	struct node_http_writes_options options;
	pthread_mutex_t mutex; /* protects all fields below */
	pthread_cond_t idle;
	size_t running; /* requests handed to the writer */
	size_t unsent;  /* handed over, but the response is not sent yet */
	size_t bytes;   /* reserved for bodies */
	atomic_bool is_stopped;
};

struct node_http_write {
	struct node_http_writes *writes;
	struct MHD_Connection *connection;
	const struct node_http_route *route;
	struct node_http_writer writer;
	struct node_http_client client;
	struct catalog_buffer body;
	size_t length;    /* Content-Length, or the chunked bytes so far */
	size_t announced; /* bytes reserved for the body */
	enum { SCREEN_PASSED, SCREEN_WAITING, SCREEN_ANSWERED } screen;
	struct node_http_request request;
	bool is_begun;
	int outcome; /* of route->answer, or why it was not called */
	struct node_http_reply reply;
	struct node_error error;
};

int node_http_writes_new(const struct node_http_writes_options *options,
			 struct node_http_writes **ret_writes)
{
	struct node_http_writes *writes = calloc(1, sizeof *writes);

	if (writes == NULL)
		return -ENOMEM;
	writes->options = *options;
	(void)pthread_mutex_init(&writes->mutex, NULL); /* neither call can fail with glibc */
	(void)pthread_cond_init(&writes->idle, NULL);
	*ret_writes = writes;
	return 0;
}

void node_http_writes_stop(struct node_http_writes *writes)
{
	struct timespec deadline;

	uv_mutex_lock(&writes->mutex);
	writes->is_stopped = true;
	while (writes->running > 0)
		(void)pthread_cond_wait(&writes->idle, &writes->mutex); /* cannot fail */
	(void)clock_gettime(CLOCK_MONOTONIC, &deadline); /* cannot fail with this clock */
	deadline.tv_sec += SEND_S;
	while (writes->unsent > 0 && pthread_cond_clockwait(&writes->idle, &writes->mutex,
							    CLOCK_MONOTONIC, &deadline) == 0)
		continue;
	while (writes->running > 0) /* a request refused in the meantime */
		(void)pthread_cond_wait(&writes->idle, &writes->mutex);
	uv_mutex_unlock(&writes->mutex);
}

void node_http_writes_free(struct node_http_writes *writes)
{
	if (writes == NULL)
		return;
	assert(writes->running == 0);
	assert(writes->bytes == 0);
	(void)pthread_cond_destroy(&writes->idle);
	(void)pthread_mutex_destroy(&writes->mutex);
	free(writes);
}

/* --- authorisation ---------------------------------------------------------------------------- */

bool node_http_writes_allow(const struct node_http_writes *writes,
			    const struct node_http_route *route)
{
	struct node_token *list = NULL;
	struct node_error ignored;
	size_t count = 0;
	int r;

	if (writes == NULL || route == NULL)
		return false;
	if (route->screen != NULL || writes->options.dir == NULL)
		return route->screen != NULL;
	r = node_tokens_read(writes->options.dir, &list, &count, &ignored);
	free(list);
	return r != 0 || count > 0; /* an unreadable file is reported to the client */
}

/* token is NULL if there is none with that secret. */
static void log_failure(struct node_log *log, const struct node_http_client *client,
			const char *reason, const struct node_token *token)
{
	struct node_security_fields details = {0};

	node_security_text(&details, "proxy", client->proxy);
	node_security_text(&details, "token", token != NULL ? token->name : NULL);
	node_security_failure(log, "token", client->address, reason, &details);
}

void node_http_writes_log_disabled(const struct node_http_writes *writes,
				   struct MHD_Connection *connection,
				   const struct node_http_client *client, struct node_log *log)
{
	bool takes_tokens = writes != NULL && writes->options.dir != NULL;

	if (log == NULL || node_http_send_header(connection, MHD_HTTP_HEADER_AUTHORIZATION) == NULL)
		return;
	log_failure(log, client, takes_tokens ? "unknown" : "disabled", NULL);
}

/* Check a token against a route.  Returns 0, or an HTTP error status with the reason in
 * *ret_why. */
static unsigned judge(const struct node_token *token, const struct node_http_route *route,
		      const char **ret_why)
{
	bool removes = strcmp(route->method, MHD_HTTP_METHOD_DELETE) == 0;
	/* The handler checks that a preview is a dry run. */
	unsigned previews = strstr(route->parameters, "dry_run") != NULL ? NODE_TOKENS_PREVIEW : 0;

	if (token == NULL) {
		*ret_why = "unknown token: it was revoked or belongs to another node";
		return 401;
	}
	if (token->expires_s <= (int64_t)time(NULL)) {
		*ret_why = "the token has expired; create a new token with 'fedcat token make' on "
			   "the node";
		return 401;
	}
	if ((token->may & (removes ? NODE_TOKENS_WITHDRAW : NODE_TOKENS_PUT | previews)) == 0) {
		*ret_why = removes ? "the token does not permit withdrawing listings"
				   : "the token does not permit publishing listings";
		return 403;
	}
	return 0;
}

static unsigned admit(const struct node_http_writes *writes, struct MHD_Connection *connection,
		      const struct node_http_route *route, const struct node_http_client *client,
		      struct node_token *ret_token, const char **ret_why)
{
	const char *header = node_http_send_header(connection, MHD_HTTP_HEADER_AUTHORIZATION);
	const struct node_token *token;
	struct node_token *list = NULL;
	struct node_error error;
	size_t count = 0;
	unsigned status;

	if (header == NULL || strncasecmp(header, SCHEME, sizeof SCHEME - 1) != 0) {
		*ret_why = "authentication required; send the header \"Authorization: Bearer "
			   "TOKEN\" with a token from 'fedcat token make'";
		log_failure(writes->options.log, client, "missing", NULL);
		return 401;
	}
	if (node_tokens_read(writes->options.dir, &list, &count, &error) != 0) {
		node_log_line(writes->options.log, NODE_LOG_ERROR, "http: %s", error.text);
		*ret_why = "cannot read the token file; see the fedcatd log";
		return 503;
	}
	header += sizeof SCHEME - 1;
	token = node_tokens_find(list, count, header + strspn(header, " "));
	status = judge(token, route, ret_why);
	if (status == 0)
		*ret_token = *token;
	else
		log_failure(writes->options.log, client,
			    token == NULL   ? "unknown"
			    : status == 401 ? "expired"
					    : "forbidden",
			    token);
	free(list);
	return status;
}

/* --- the body --------------------------------------------------------------------------------- */

/* Reserve memory for the announced body length.  Returns whether it fits the shared limit. */
static bool announce(struct node_http_write *write)
{
	size_t len = write->length - write->announced;
	struct node_http_writes *writes = write->writes;
	bool fits;

	uv_mutex_lock(&writes->mutex);
	fits = len <= NODE_HTTP_WRITES_TOGETHER_MAX - writes->bytes;
	if (fits)
		writes->bytes += len;
	uv_mutex_unlock(&writes->mutex);
	write->announced += fits ? len : 0;
	return fits;
}

unsigned node_http_writes_begin(struct node_http_writes *writes, struct MHD_Connection *connection,
				const struct node_http_client *client,
				const struct node_http_route *route,
				struct node_http_write **ret_write, const char **ret_why)
{
	const char *length = node_http_send_header(connection, MHD_HTTP_HEADER_CONTENT_LENGTH);
	bool is_signed = route->screen != NULL;
	struct node_http_write *write;
	struct node_token token = {0};
	unsigned status;

	status = is_signed ? 0 : admit(writes, connection, route, client, &token, ret_why);
	if (status != 0)
		return status;
	write = calloc(1, sizeof *write);
	*ret_why = OVERLOADED;
	if (write == NULL)
		return 503;
	write->writes = writes;
	write->connection = connection;
	write->route = route;
	write->client = *client;
	write->length = length != NULL ? strtoul(length, NULL, 10) : 0; /* already validated */
	write->screen = is_signed ? SCREEN_WAITING : SCREEN_PASSED;
	write->writer = (struct node_http_writer){
		.is_stopped = &writes->is_stopped,
		.client = &write->client,
		.is_leaf = writes->options.is_leaf,
		.token = token,
		.authorization = node_http_send_header(connection, MHD_HTTP_HEADER_AUTHORIZATION),
		.match = node_http_send_header(connection, MHD_HTTP_HEADER_IF_MATCH),
		.none_match = node_http_send_header(connection, MHD_HTTP_HEADER_IF_NONE_MATCH)};
	if (!is_signed && !announce(write)) {
		free(write);
		return 503;
	}
	*ret_write = write;
	return 0;
}

static struct node_http_context context_of(const struct node_http_write *write)
{
	const struct node_http_writes_options *options = &write->writes->options;

	return (struct node_http_context){.routes = options->send->routes,
					  .request = &write->request,
					  .form = write->route->forms[0],
					  .lang = "",
					  .prefix = options->send->prefix,
					  .store = options->store,
					  .charter = options->charter,
					  .log = options->log,
					  .member = options->member,
					  .writer = &write->writer};
}

/* Run the route's screen on the bytes received so far, and reserve memory for the body if it
 * passes. */
static void screen(struct node_http_write *write)
{
	struct node_http_context context = context_of(write);

	write->request.json = catalog_buffer_span(&write->body);
	write->outcome = write->route->screen(&context, &write->reply, &write->error);
	if (write->outcome == 0 && write->reply.status == 0 && !announce(write))
		write->outcome = node_error_set(&write->error, -EBUSY, OVERLOADED);
	write->screen =
		write->outcome == 0 && write->reply.status == 0 ? SCREEN_PASSED : SCREEN_ANSWERED;
	if (write->screen == SCREEN_ANSWERED)
		catalog_buffer_close(&write->body);
}

bool node_http_writes_is_authenticated(const struct node_http_write *write)
{
	return write->screen == SCREEN_PASSED;
}

int node_http_writes_take(struct node_http_write *write, const char *bytes, size_t len)
{
	int r;

	if (write->screen == SCREEN_ANSWERED)
		return 0;
	if (len > write->route->body_max - write->body.len)
		return -E2BIG;
	if (write->body.len + len > write->length) { /* chunks reserve memory as they arrive */
		write->length = write->body.len + len;
		if (write->screen == SCREEN_PASSED && !announce(write)) {
			write->outcome = node_error_set(&write->error, -EBUSY, OVERLOADED);
			write->screen = SCREEN_ANSWERED;
			catalog_buffer_close(&write->body);
			return 0;
		}
	}
	r = catalog_buffer_append(&write->body, bytes, len);
	if (r == 0)
		r = catalog_buffer_reserve(&write->body, 1);
	if (r == 0)
		write->body.bytes[write->body.len] = '\0';
	if (write->screen == SCREEN_WAITING && write->body.len >= NODE_HTTP_WRITES_SCREEN_BYTES)
		screen(write);
	return r;
}

void node_http_writes_drop(struct node_http_write *write)
{
	if (write == NULL)
		return;
	uv_mutex_lock(&write->writes->mutex);
	write->writes->bytes -= write->announced;
	if (write->is_begun && --write->writes->unsent == 0)
		(void)pthread_cond_signal(&write->writes->idle); /* never fails */
	uv_mutex_unlock(&write->writes->mutex);
	node_http_reply_close(&write->reply);
	catalog_buffer_close(&write->body);
	free(write);
}

/* --- running on the writer -------------------------------------------------------------------- */

/* Resume the connection.  After that, the request may be freed at any time. */
static void resume(struct node_http_write *write)
{
	struct node_http_writes *writes = write->writes;

	MHD_resume_connection(write->connection);
	uv_mutex_lock(&writes->mutex);
	writes->running--;
	if (writes->running == 0)
		(void)pthread_cond_signal(&writes->idle); /* never fails */
	uv_mutex_unlock(&writes->mutex);
}

/* Runs on the writer. */
static void run(void *arg)
{
	struct node_http_write *write = arg;
	const struct node_http_writes_options *options = &write->writes->options;
	struct node_security_fields actor = {0};
	struct node_http_context context = context_of(write);

	node_security_text(&actor, "token", write->writer.token.name);
	node_security_text(&actor, "client", write->client.address);
	node_security_text(&actor, "proxy", write->client.proxy);
	write->outcome = node_control_session_new(options->control, &context.session);
	if (write->outcome == 0) {
		node_control_session_set_origin(context.session,
						&(struct node_trail_origin){.actor = &actor});
		node_crash_note_handler(write->route->name);
		write->outcome = write->route->answer(&context, &write->reply, &write->error);
		node_control_session_free(context.session);
	}
	if (write->outcome == -EACCES) /* an id outside the token's scope */
		log_failure(options->log, &write->client, "forbidden", &write->writer.token);
	if (write->route->screen != NULL && write->reply.status == 200)
		node_handover_moved(options->handover);
	resume(write);
}

static void refuse(void *arg)
{
	struct node_http_write *write = arg;

	write->outcome = -ESHUTDOWN;
	resume(write);
}

/* Hand the request to the writer.  The response is sent when the connection resumes. */
static void hand_over(struct node_http_write *write)
{
	struct node_http_writes *writes = write->writes;
	bool is_stopped;
	int r;

	write->is_begun = true;
	(void)node_error_set(&write->error, -EAGAIN, "this node is shutting down; try again later");
	MHD_suspend_connection(write->connection);
	uv_mutex_lock(&writes->mutex);
	is_stopped = writes->is_stopped;
	writes->running++;
	writes->unsent++;
	uv_mutex_unlock(&writes->mutex);
	r = is_stopped ? -ESHUTDOWN
		       : node_handover_add(writes->options.handover, run, refuse, write);
	if (r == 0)
		return;
	write->outcome = r;
	resume(write);
}

static enum MHD_Result send_error(const struct node_http_write *write, unsigned status)
{
	return node_http_send_error(write->writes->options.send, write->connection,
				    NODE_HTTP_REQUEST_JSON, status, write->error.text);
}

static enum MHD_Result answer(struct node_http_write *write)
{
	struct node_http_reply *reply = &write->reply;
	struct MHD_Response *response;

	if (write->outcome != 0)
		return send_error(write, node_http_reply_status(write->outcome));
	reply->fresh = reply->is_private = true; /* no cross-origin access */
	response = MHD_create_response_from_buffer(reply->body.len, reply->body.bytes,
						   MHD_RESPMEM_MUST_FREE);
	if (response != NULL)
		reply->body = (struct catalog_buffer){0}; /* now owned by the response */
	return node_http_send_response(write->writes->options.send, write->connection, reply,
				       response);
}

/* The reader recognises compressed bodies by their signature, and verifies them.  It would treat
 * any other encoded body as text, and publish the lines that happen to be intact.  Returns 0, or
 * the HTTP status with write->error. */
static unsigned check_coding(struct node_http_write *write)
{
	const char *name =
		node_http_send_header(write->connection, MHD_HTTP_HEADER_CONTENT_ENCODING);
	const char *signature;

	if (name == NULL || name[0] == '\0' || strcasecmp(name, "identity") == 0)
		return 0;
	if (strcasecmp(name, "gzip") == 0 || strcasecmp(name, "x-gzip") == 0) {
		signature = "\x1f\x8b";
	} else if (strcasecmp(name, "zstd") == 0) {
		signature = "\x28\xb5\x2f\xfd";
	} else {
		(void)node_error_set(&write->error, -ENOTSUP,
				     "unsupported Content-Encoding; use gzip, zstd or none");
		return 415;
	}
	if (write->body.len == 0 || (write->body.len >= strlen(signature) &&
				     memcmp(write->body.bytes, signature, strlen(signature)) == 0))
		return 0;
	(void)node_error_set(
		&write->error, -EBADMSG,
		"the request body is not valid %s data; check Content-Encoding and send it again",
		name);
	return 400;
}

enum MHD_Result node_http_writes_go_on(struct node_http_write *write, const char *target)
{
	unsigned status;
	int r;

	if (write->is_begun)
		return answer(write);
	r = node_http_request_read_write(write->route, target, &write->request, &write->error);
	if (r != 0)
		return send_error(write, r == -ENAMETOOLONG ? 414 : 400);
	if (write->screen == SCREEN_WAITING)
		screen(write);
	if (write->screen == SCREEN_ANSWERED)
		return answer(write);
	status = check_coding(write);
	if (status != 0)
		return send_error(write, status);
	write->request.json = catalog_buffer_span(&write->body);
	hand_over(write);
	return MHD_YES; /* called again when the connection resumes */
}
