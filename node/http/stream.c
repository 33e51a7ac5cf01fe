#include "node/http/stream.h"

#include <errno.h>
#include <stdlib.h>

#define STEP_BYTES ((size_t)64 * 1024) /* that libmicrohttpd is given at a time */

/* --- as it is read ------------------------------------------------------------------------ */

/* A stream that is sent. */
struct sending {
	struct node_http_reply_stream stream;
	struct MHD_Connection *connection;
};

static void resume(void *arg)
{
	MHD_resume_connection(arg);
}

static ssize_t read_stream(void *arg, uint64_t position, char *bytes, size_t len_max)
{
	const struct sending *sending = arg;
	const struct node_http_reply_stream *stream = &sending->stream;
	ssize_t n = stream->read(stream->arg, bytes, len_max);

	(void)position;
	if (n > 0)
		return n;
	if (n == -EAGAIN && stream->wait != NULL) {
		MHD_suspend_connection(sending->connection);
		if (stream->wait(stream->arg, resume, sending->connection) != 0)
			MHD_resume_connection(sending->connection);
		return 0; /* read again when it is resumed */
	}
	/* An end before the length that was promised is an error, too. */
	return n == 0 && stream->len == NODE_HTTP_REPLY_LEN_UNKNOWN
		       ? MHD_CONTENT_READER_END_OF_STREAM
		       : MHD_CONTENT_READER_END_WITH_ERROR;
}

static void end_stream(void *arg)
{
	struct sending *sending = arg;

	sending->stream.end(sending->stream.arg);
	free(sending);
}

/* The response of a stream, which is taken; NULL when out of memory. */
static struct MHD_Response *respond(struct MHD_Connection *connection,
				    struct node_http_reply *reply)
{
	struct sending *sending = malloc(sizeof *sending);
	uint64_t len = reply->stream.len;
	struct MHD_Response *response;

	if (sending == NULL)
		return NULL;
	*sending = (struct sending){reply->stream, connection};
	response = MHD_create_response_from_callback(
		len == NODE_HTTP_REPLY_LEN_UNKNOWN ? MHD_SIZE_UNKNOWN : len, STEP_BYTES,
		read_stream, sending, end_stream);
	if (response != NULL)
		reply->stream.arg = NULL; /* the response's now */
	else
		free(sending);
	return response;
}

/* --- whole -------------------------------------------------------------------------------- */

static ssize_t read_whole(void *arg, uint64_t position, char *bytes, size_t len_max)
{
	ssize_t n = node_http_buffered_read(arg, bytes, len_max);

	(void)position;
	return n > 0 ? n : MHD_CONTENT_READER_END_WITH_ERROR; /* the length was promised */
}

static void end_whole(void *arg)
{
	node_http_buffered_drop(arg);
}

static enum MHD_Result have_made(struct node_http_exchange *exchange, struct node_http_reply *reply)
{
	struct node_http_reply_stream stream = reply->stream;

	reply->stream.arg = NULL; /* taken */
	exchange->reply = *reply;
	MHD_suspend_connection(exchange->connection);
	if (node_http_buffered_make(exchange->whole, &stream, resume, exchange->connection,
				    &exchange->made) == 0)
		return MHD_YES; /* asked again when it is made */
	MHD_resume_connection(exchange->connection);
	return MHD_NO;
}

enum MHD_Result node_http_stream_send_made(struct node_http_exchange *exchange)
{
	int outcome = node_http_buffered_outcome(exchange->made);
	struct MHD_Response *response;

	if (outcome == -E2BIG)
		return node_http_send_error(
			exchange->send, exchange->connection, NODE_HTTP_REQUEST_JSON, 426,
			"the response is too large for HTTP/1.0, which cannot detect a truncated "
			"transfer; use HTTP/1.1 (in nginx, set 'proxy_http_version 1.1;')");
	if (outcome != 0)
		return node_http_send_error(exchange->send, exchange->connection,
					    NODE_HTTP_REQUEST_JSON, node_http_reply_status(outcome),
					    "cannot generate the response; try again later");
	response = MHD_create_response_from_callback(node_http_buffered_len(exchange->made),
						     STEP_BYTES, read_whole, exchange->made,
						     end_whole);
	if (response != NULL)
		exchange->made = NULL; /* the response's now */
	return node_http_send_response(exchange->send, exchange->connection, &exchange->reply,
				       response);
}

/* ------------------------------------------------------------------------------------------ */

enum MHD_Result node_http_stream_send(struct node_http_exchange *exchange,
				      struct node_http_reply *reply)
{
	bool is_known = reply->stream.len != NODE_HTTP_REPLY_LEN_UNKNOWN;
	struct MHD_Response *response;

	if (!is_known && exchange->is_old && reply->stream.wait != NULL)
		return node_http_send_error(
			exchange->send, exchange->connection, NODE_HTTP_REQUEST_JSON, 426,
			"event streams require HTTP/1.1 (in nginx, set 'proxy_http_version 1.1;')");
	if (!is_known && exchange->is_old)
		return have_made(exchange, reply);
	response = respond(exchange->connection, reply);
	/* libmicrohttpd would send HEAD the last chunk, which the client takes for an answer to its
	 * next request.  As a server of HTTP/1.0 it has no chunks, and closes. */
	if (response != NULL && !is_known && exchange->is_head)
		(void)MHD_set_response_options(response, MHD_RF_HTTP_1_0_COMPATIBLE_STRICT,
					       MHD_RO_END);
	return node_http_send_response(exchange->send, exchange->connection, reply, response);
}
