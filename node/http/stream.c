#include "node/http/stream.h"

#include <errno.h>
#include <string.h>

#include "node/clock.h"
#include "node/crash.h"

#define SLICE_BYTES ((size_t)64 * 1024)
#define SLICE_MS    5

/* On a worker: append the next slice to the reply's body. */
static void produce(void *arg)
{
	struct node_http_exchange *exchange = arg;
	const struct node_http_reply_stream *stream = &exchange->reply.stream;
	struct catalog_buffer *body = &exchange->reply.body;
	uint64_t due_ms = node_clock_ms() + SLICE_MS;
	size_t end = body->len + SLICE_BYTES;
	ssize_t n = -ENOMEM;

	node_crash_note_handler(exchange->request.route->path);
	if (catalog_buffer_reserve(body, SLICE_BYTES) == 0) {
		do {
			n = stream->read(stream->arg, (char *)body->bytes + body->len,
					 end - body->len);
			body->len += n > 0 ? (size_t)n : 0;
		} while (n > 0 && body->len < end && node_clock_ms() < due_ms);
	}
	exchange->has_ended = n == 0;
	exchange->stream_error = n < 0 ? (int)n : 0;
}

/* Suspend the connection until there is another slice.  Returns false if the server is stopping. */
static bool request_slice(struct node_http_exchange *exchange)
{
	exchange->job.kind = NODE_HTTP_JOB_SLICE;
	exchange->job.run = produce;
	return node_http_workers_add(exchange->http->workers, &exchange->job) == 0;
}

static void resume(void *arg)
{
	MHD_resume_connection(arg);
}

/* After returning 0, this is called again when the connection is resumed. */
static ssize_t read_stream(void *arg, uint64_t position, char *bytes, size_t len_max)
{
	struct node_http_exchange *exchange = arg;
	const struct node_http_reply_stream *stream = &exchange->reply.stream;
	struct catalog_buffer *body = &exchange->reply.body;
	size_t len = body->len - exchange->sent;

	(void)position;
	if (exchange->job.failure != NULL)
		return MHD_CONTENT_READER_END_WITH_ERROR;
	if (len > 0) {
		len = len < len_max ? len : len_max;
		memcpy(bytes, body->bytes + exchange->sent, len);
		exchange->sent += len;
		return (ssize_t)len;
	}
	body->len = exchange->sent = 0;
	if (exchange->stream_error == -EAGAIN && stream->wait != NULL) {
		exchange->stream_error = 0;
		MHD_suspend_connection(exchange->connection);
		if (stream->wait(stream->arg, resume, exchange->connection) != 0)
			MHD_resume_connection(exchange->connection);
		return 0;
	}
	if (!exchange->has_ended && exchange->stream_error == 0 && request_slice(exchange))
		return 0;
	/* An end before the length that was promised is an error, too. */
	return exchange->has_ended && stream->len == NODE_HTTP_REPLY_LEN_UNKNOWN
		       ? MHD_CONTENT_READER_END_OF_STREAM
		       : MHD_CONTENT_READER_END_WITH_ERROR;
}

static enum MHD_Result refuse(struct node_http_exchange *exchange, unsigned status, const char *why)
{
	return node_http_send_error(exchange->send, exchange->connection, NODE_HTTP_REQUEST_JSON,
				    status, why);
}

/* Collect another slice for HTTP/1.0, or send them all. */
static enum MHD_Result send_buffered(struct node_http_exchange *exchange)
{
	struct node_http *http = exchange->http;
	size_t len = exchange->reply.body.len, len_max = http->options.whole_bytes;
	int r = exchange->stream_error;

	http->buffered += len - exchange->buffered;
	exchange->buffered = len;
	if (len > (len_max != 0 ? len_max : NODE_HTTP_BUFFERED_BYTES_MAX))
		return refuse(
			exchange, 426,
			"the response is too large for HTTP/1.0, which cannot detect a truncated "
			"transfer; use HTTP/1.1 (in nginx, set 'proxy_http_version 1.1;')");
	if (r != 0 || http->buffered > NODE_HTTP_BUFFERED_TOGETHER_MAX)
		return refuse(exchange, r != 0 ? node_http_reply_status(r) : 503,
			      "cannot generate the response; try again later");
	if (exchange->has_ended)
		return node_http_send_reply(exchange->send, exchange->connection, &exchange->reply);
	return request_slice(exchange) ? MHD_YES : refuse(exchange, 503, exchange->job.failure);
}

enum MHD_Result node_http_stream_send(struct node_http_exchange *exchange)
{
	const struct node_http_reply *reply = &exchange->reply;
	bool is_known = reply->stream.len != NODE_HTTP_REPLY_LEN_UNKNOWN;
	struct MHD_Response *response;

	if (!is_known && exchange->is_old && reply->stream.wait != NULL)
		return refuse(
			exchange, 426,
			"event streams require HTTP/1.1 (in nginx, set 'proxy_http_version 1.1;')");
	if (!is_known && exchange->is_old)
		return send_buffered(exchange);
	response =
		MHD_create_response_from_callback(is_known ? reply->stream.len : MHD_SIZE_UNKNOWN,
						  SLICE_BYTES, read_stream, exchange, NULL);
	/* libmicrohttpd would send HEAD the last chunk, which the client takes for an answer to its
	 * next request.  As a server of HTTP/1.0 it has no chunks, and closes. */
	if (response != NULL && !is_known && exchange->is_head)
		(void)MHD_set_response_options(response, MHD_RF_HTTP_1_0_COMPATIBLE_STRICT,
					       MHD_RO_END);
	return node_http_send_response(exchange->send, exchange->connection, reply, response);
}
