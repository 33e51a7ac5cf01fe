#include "tools/editor/http/server.h"

#include <errno.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include <microhttpd.h>

#include "node/clock.h"
#include "node/http/encode.h"
#include "tools/editor/http/assets.h"

#define CONNECTION_BYTES ((size_t)128 * 1024) /* for headers and the read buffer */
#define FILE_BLOCK_BYTES 65536
#define LINGER_IDLE_MS   5000
#define NO_DEADLINE      UINT64_MAX

static_assert(2 * EDITOR_DOWNLOADS_MAX <= EDITOR_SERVER_PUBLIC_CONNECTIONS_MAX,
	      "downloads must leave connections for the forms");

struct slot {
	bool is_used;
	int fd;
	_Atomic uint64_t deadline_ms;
	uint64_t body_start_ms;
	/* An exchange that has not begun.  If a query has more parameters than fit into its memory,
	 * libmicrohttpd 0.9.75 calls neither on_request() nor on_completed(). */
	struct editor_exchange *pending;
};

struct editor_server {
	const struct editor_site *site;
	struct MHD_Daemon *daemon;
	char policy[NODE_PAGE_POLICY_BYTES];
	unsigned silence_s;
	sem_t workers;
	pthread_mutex_t mutex; /* guards is_used and fd of the slots */
	struct slot slots[EDITOR_SERVER_CONNECTIONS_MAX];
};

/* --- time limits -------------------------------------------------------------------------- */

/* libmicrohttpd limits only silence, so a client could hold a thread with a byte a minute. */
static void on_connection(void *arg, struct MHD_Connection *connection, void **context,
			  enum MHD_ConnectionNotificationCode code)
{
	struct editor_server *server = arg;
	struct slot *slot = *context;

	pthread_mutex_lock(&server->mutex);
	if (code == MHD_CONNECTION_NOTIFY_CLOSED && slot != NULL) {
		free(slot->pending);
		slot->pending = NULL;
		slot->is_used = false;
	}
	for (size_t i = 0;
	     code == MHD_CONNECTION_NOTIFY_STARTED && i < EDITOR_SERVER_CONNECTIONS_MAX; i++) {
		slot = &server->slots[i];
		if (slot->is_used)
			continue;
		slot->is_used = true;
		slot->fd = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)
				   ->connect_fd;
		slot->deadline_ms = node_clock_ms() + EDITOR_SERVER_HEADERS_MS;
		*context = slot;
		break;
	}
	pthread_mutex_unlock(&server->mutex);
}

static struct slot *slot_of(struct MHD_Connection *connection)
{
	return MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT)
		->socket_context;
}

static uint64_t transfer_deadline(const struct editor_server *server, uint64_t start_ms,
				  uint64_t len)
{
	return start_ms + 1000 * (server->silence_s + len / EDITOR_SERVER_BYTES_PER_S_MIN);
}

void editor_server_tick(struct editor_server *server, uint64_t now_ms)
{
	pthread_mutex_lock(&server->mutex);
	for (size_t i = 0; i < EDITOR_SERVER_CONNECTIONS_MAX; i++)
		if (server->slots[i].is_used && server->slots[i].deadline_ms < now_ms)
			(void)shutdown(server->slots[i].fd, SHUT_RDWR); /* may be down already */
	pthread_mutex_unlock(&server->mutex);
}

/* Browsers read a response only after they have sent the body.  Closing a socket with unread data
 * resets the connection, and some systems then discard the response. */
static void linger(int fd)
{
	uint64_t end_ms = node_clock_ms() + EDITOR_SERVER_LINGER_MS;
	struct pollfd readable = {.fd = fd, .events = POLLIN};
	char bytes[64 * 1024];

	(void)shutdown(fd, SHUT_WR); /* may be down already */
	while (node_clock_ms() < end_ms && poll(&readable, 1, LINGER_IDLE_MS) > 0)
		if (recv(fd, bytes, sizeof bytes, MSG_DONTWAIT) <= 0)
			break;
}

/* --- responses ---------------------------------------------------------------------------- */

static bool has_header(const struct editor_request *request, const char *wanted)
{
	for (size_t at = 0; at < request->headers.len;) {
		const char *name = (const char *)request->headers.bytes + at;

		if (strcmp(name, wanted) == 0)
			return true;
		at += strlen(name) + strlen(name + strlen(name) + 1) + 2;
	}
	return false;
}

/* A handler's header replaces the default one. */
static bool add_headers(const struct editor_server *server, const struct editor_request *request,
			const char *coding, struct MHD_Response *response)
{
	const char *const headers[][2] = {
		{"Content-Type", request->type},
		{"Content-Encoding", coding},
		{"Content-Security-Policy", server->policy},
		{"Cache-Control", "no-store"},
		{"X-Content-Type-Options", "nosniff"},
		{"X-Robots-Tag", "noindex"},
		/* With "no-referrer", browsers would send "Origin: null". */
		{"Referrer-Policy", request->editor->is_public ? "no-referrer" : "same-origin"},
		{"Cross-Origin-Opener-Policy", "same-origin"},
		{"Cross-Origin-Resource-Policy", "same-origin"},
	};
	bool is_added = true;

	for (size_t i = 0; is_added && i < sizeof headers / sizeof *headers; i++)
		is_added =
			headers[i][1] == NULL || has_header(request, headers[i][0]) ||
			MHD_add_response_header(response, headers[i][0], headers[i][1]) == MHD_YES;
	for (size_t at = 0; is_added && at < request->headers.len;) {
		const char *name = (const char *)request->headers.bytes + at;
		const char *value = name + strlen(name) + 1;

		is_added = MHD_add_response_header(response, name, value) == MHD_YES;
		at += strlen(name) + strlen(value) + 2;
	}
	return is_added;
}

/* Returns the name of the coding, or NULL. */
static const char *compress_body(struct editor_request *request)
{
	enum node_http_encode_coding coding =
		node_http_encode_choose(editor_request_header(request, "Accept-Encoding"));

	if (request->body.len < NODE_HTTP_ENCODE_LEAST || coding == NODE_HTTP_ENCODE_AS_IT_IS ||
	    !node_http_encode_is_worth(request->type) ||
	    node_http_encode_body(coding, &request->body) != 0)
		return NULL;
	return node_http_encode_name(coding);
}

/* The request lasts until its response is complete or aborted. */
static ssize_t read_file(void *arg, uint64_t at, char *bytes, size_t len_max)
{
	struct editor_request *request = arg;
	uint64_t left = request->file_range.len - at;
	ssize_t len = pread(request->file_fd, bytes, left < len_max ? (size_t)left : len_max,
			    (off_t)(request->file_range.start + at));

	if (len <= 0)
		return MHD_CONTENT_READER_END_WITH_ERROR;
	request->file_sent_len = at + (uint64_t)len;
	return len;
}

struct compressed_file {
	struct node_http_reply_stream stream;
	struct editor_request *request;
	uint64_t read_len;
};

static ssize_t read_input(void *arg, char *bytes, size_t len_max)
{
	struct compressed_file *file = arg;
	ssize_t len = file->read_len < file->request->file_range.len
			      ? read_file(file->request, file->read_len, bytes, len_max)
			      : 0;

	file->read_len += (uint64_t)MAX(len, 0);
	return len;
}

/* Connections take turns, so that together they use at most one processor. */
static ssize_t read_compressed(void *arg, uint64_t at, char *bytes, size_t len_max)
{
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	struct node_http_reply_stream *stream = arg;
	ssize_t len;

	(void)at;
	pthread_mutex_lock(&mutex);
	len = stream->read(stream->arg, bytes, len_max);
	pthread_mutex_unlock(&mutex);
	return len > 0    ? len
	       : len == 0 ? MHD_CONTENT_READER_END_OF_STREAM
			  : MHD_CONTENT_READER_END_WITH_ERROR;
}

/* This also frees the file that contains the stream. */
static void end_compressed(void *arg)
{
	struct node_http_reply_stream *stream = arg;

	stream->end(stream->arg);
}

static struct MHD_Response *file_response(struct editor_request *request)
{
	struct MHD_Response *response = NULL;
	struct compressed_file *file;

	if (request->file_coding == NODE_HTTP_ENCODE_AS_IT_IS)
		return MHD_create_response_from_callback(request->file_range.len, FILE_BLOCK_BYTES,
							 read_file, request, NULL);
	if ((file = malloc(sizeof *file)) == NULL)
		return NULL;
	*file = (struct compressed_file){
		{.read = read_input, .end = free, .arg = file}, request, 0};
	if (node_http_encode_stream(request->file_coding, &file->stream) == 0)
		response = MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, FILE_BLOCK_BYTES,
							     read_compressed, &file->stream,
							     end_compressed);
	if (response == NULL)
		end_compressed(&file->stream);
	return response;
}

/* The kernel would otherwise accept megabytes at once.  They would count as traffic, and a slow
 * client would look stalled while it reads them.  Both calls only fail for unknown options. */
static void pace_download(struct MHD_Connection *connection, int fd)
{
	(void)setsockopt(fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &(int){FILE_BLOCK_BYTES}, sizeof(int));
	(void)MHD_set_connection_option(connection, MHD_CONNECTION_OPTION_TIMEOUT,
					(unsigned)EDITOR_SERVER_DOWNLOAD_SILENCE_S);
}

static enum MHD_Result respond(const struct editor_server *server, struct editor_request *request,
			       struct slot *slot)
{
	uint64_t file_len = request->file_fd >= 0 ? request->file_range.len : 0;
	const char *coding = file_len == 0 ? compress_body(request)
					   : node_http_encode_name(request->file_coding);
	struct MHD_Response *response =
		file_len == 0
			? MHD_create_response_from_buffer(request->body.len, request->body.bytes,
							  MHD_RESPMEM_PERSISTENT)
			: file_response(request);
	enum MHD_Result result = MHD_NO;

	node_client_close(request->client); /* a slow client must not hold a place at the node */
	request->client = NULL;
	if (response == NULL)
		return MHD_NO;
	if (request->download != NULL)
		pace_download(request->connection, slot->fd);
	slot->deadline_ms =
		transfer_deadline(server, node_clock_ms(), request->body.len + file_len);
	if (add_headers(server, request, coding, response))
		result = MHD_queue_response(request->connection, request->status, response);
	MHD_destroy_response(response);
	return result;
}

/* --- requests ----------------------------------------------------------------------------- */

static void *on_target(void *arg, const char *target, struct MHD_Connection *connection)
{
	struct slot *slot = slot_of(connection);
	struct editor_exchange *exchange = slot != NULL ? calloc(1, sizeof *exchange) : NULL;

	(void)arg;
	if (exchange == NULL)
		return NULL;
	free(slot->pending);
	slot->pending = exchange;
	if (target != NULL) /* a cut target is refused */
		(void)snprintf(exchange->target, sizeof exchange->target, "%s", target);
	return exchange;
}

static enum MHD_Result advance(const struct editor_server *server, struct editor_exchange *exchange,
			       struct MHD_Connection *connection, const char *method,
			       const char *bytes, size_t *len)
{
	struct slot *slot = slot_of(connection);

	if (exchange == NULL)
		return MHD_NO;
	slot->pending = NULL;
	slot->deadline_ms = NO_DEADLINE;
	if (!exchange->is_begun) {
		editor_exchange_begin(exchange, server->site, connection, method);
		/* A response at this point closes the connection, without reading the body. */
		if (exchange->is_answered && exchange->has_body)
			return respond(server, &exchange->request, slot);
		slot->body_start_ms = node_clock_ms();
	} else if (*len > 0) {
		if (!editor_exchange_receive(exchange,
					     (struct catalog_span){(const uint8_t *)bytes, *len}))
			return MHD_NO;
		*len = 0;
	} else {
		if (!exchange->is_answered)
			editor_exchange_finish(exchange);
		exchange->has_body = false; /* nothing is left to discard */
		return respond(server, &exchange->request, slot);
	}
	slot->deadline_ms = transfer_deadline(server, slot->body_start_ms, exchange->received_len);
	return MHD_YES;
}

/* A worker never waits for its client, so slow clients cannot occupy the workers. */
static enum MHD_Result on_request(void *arg, struct MHD_Connection *connection, const char *url,
				  const char *method, const char *version, const char *bytes,
				  size_t *len, void **context)
{
	struct editor_server *server = arg;
	enum MHD_Result result;

	(void)url;
	(void)version;
	while (sem_wait(&server->workers) != 0)
		; /* interrupted */
	result = advance(server, *context, connection, method, bytes, len);
	(void)sem_post(&server->workers); /* cannot overflow */
	return result;
}

static void on_completed(void *arg, struct MHD_Connection *connection, void **context,
			 enum MHD_RequestTerminationCode code)
{
	struct editor_exchange *exchange = *context;
	struct slot *slot = slot_of(connection);
	bool has_unread_body;

	(void)arg;
	if (exchange == NULL)
		return;
	has_unread_body = exchange->is_answered && exchange->has_body;
	editor_exchange_close(exchange);
	free(exchange);
	*context = NULL;
	slot->pending = NULL;
	if (has_unread_body && code == MHD_REQUEST_TERMINATED_COMPLETED_OK)
		linger(slot->fd);
	slot->deadline_ms = node_clock_ms() + EDITOR_SERVER_HEADERS_MS;
}

int editor_server_open(const struct editor_site *site, int listen_fd,
		       struct editor_server **ret_server)
{
	struct editor_server *server = malloc(sizeof *server);
	bool is_public = site->editor->is_public;
	unsigned connections_max =
		is_public ? EDITOR_SERVER_PUBLIC_CONNECTIONS_MAX : EDITOR_SERVER_CONNECTIONS_MAX;

	if (server == NULL) {
		(void)close(listen_fd); /* nothing was written */
		return -ENOMEM;
	}
	*server = (struct editor_server){.site = site, .mutex = PTHREAD_MUTEX_INITIALIZER};
	server->silence_s = is_public ? EDITOR_SERVER_PUBLIC_SILENCE_S : EDITOR_SERVER_SILENCE_S;
	(void)sem_init(&server->workers, 0, /* cannot fail with these values */
		       is_public ? EDITOR_SERVER_PUBLIC_WORKERS_MAX : connections_max);
	node_page_policy_for(&editor_assets_script, server->policy);
	server->daemon = MHD_start_daemon(
		MHD_USE_POLL_INTERNAL_THREAD | MHD_USE_THREAD_PER_CONNECTION | MHD_USE_ITC, 0, NULL,
		NULL, on_request, server, MHD_OPTION_LISTEN_SOCKET, listen_fd,
		MHD_OPTION_CONNECTION_LIMIT, connections_max, MHD_OPTION_CONNECTION_TIMEOUT,
		server->silence_s, MHD_OPTION_CONNECTION_MEMORY_LIMIT, CONNECTION_BYTES,
		MHD_OPTION_URI_LOG_CALLBACK, on_target, server, MHD_OPTION_NOTIFY_COMPLETED,
		on_completed, server, MHD_OPTION_NOTIFY_CONNECTION, on_connection, server,
		MHD_OPTION_END);
	if (server->daemon == NULL) {
		free(server);
		return -EIO;
	}
	*ret_server = server;
	return 0;
}

void editor_server_close(struct editor_server *server)
{
	if (server == NULL)
		return;
	MHD_stop_daemon(server->daemon);
	free(server);
}
