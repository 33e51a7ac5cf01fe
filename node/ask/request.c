#include "node/ask/request.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/base/value_read.h"
#include "node/ask/reply.h"
#include "node/wipe.h"

void node_request_wipe(struct node_request *request)
{
	node_wipe_consume(&request->bytes, request->bytes.len);
	if (request->value != NULL)
		explicit_bzero(request->room.bytes, request->room.room);
	request->value = NULL;
}

void node_request_close(struct node_request *request)
{
	node_request_wipe(request);
	catalog_buffer_close(&request->bytes);
	node_wipe_close(&request->reply);
	catalog_buffer_close(&request->room);
}

int node_request_cut(struct catalog_buffer *in, struct node_request *request)
{
	size_t len;
	int r;

	if (in->len < NODE_CONTROL_HEADER_BYTES)
		return -EAGAIN;
	len = (size_t)catalog_number_get(in->bytes, NODE_CONTROL_HEADER_BYTES);
	if (len > NODE_CONTROL_REQUEST_MAX)
		return -E2BIG;
	if (in->len - NODE_CONTROL_HEADER_BYTES < len)
		return -EAGAIN;
	request->bytes.len = request->reply.len = 0;
	request->value = NULL;
	r = catalog_buffer_append(&request->bytes, in->bytes + NODE_CONTROL_HEADER_BYTES, len);
	if (r != 0)
		return r;
	node_wipe_consume(in, NODE_CONTROL_HEADER_BYTES + len);
	return 0;
}

void node_request_decode(struct node_request *request)
{
	request->bad = catalog_value_read(catalog_buffer_span(&request->bytes),
					  CATALOG_VALUE_DEPTH_MAX, &request->room, &request->value);
}

void node_request_handle(struct node_request *request, struct node_session *session)
{
	struct catalog_value *answer = NULL;
	struct node_error error = {0};
	int r;

	r = node_control_handle(session, request->value, &answer, &error);
	node_request_answer(request, r, answer, &error);
}

void node_request_answer(struct node_request *request, int code, struct catalog_value *answer,
			 const struct node_error *error)
{
	struct catalog_value *value = node_reply_make(code, answer, error);
	struct node_error too_big;

	if (value == NULL)
		return; /* out of memory: there is no reply, and the connection ends */
	if (node_reply_frame(value, NODE_CONTROL_REPLY_MAX, &request->reply) == -E2BIG) {
		catalog_value_free(value);
		(void)node_error_set(&too_big, -E2BIG,
				     "the response is too large; request fewer items");
		value = node_reply_make(-E2BIG, NULL, &too_big);
		if (value == NULL)
			return;
		/* Short: it fails for want of memory alone, and then the connection ends. */
		(void)node_reply_frame(value, NODE_CONTROL_REPLY_MAX, &request->reply);
	}
	node_wipe_free(value);
}
