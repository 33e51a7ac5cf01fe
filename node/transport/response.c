#include "node/transport/response.h"

#include <ctype.h>
#include <errno.h>
#include <strings.h>

static int add_digit(struct node_response *response, uint8_t c, unsigned base)
{
	if (base == 16 ? !isxdigit(c) : !isdigit(c))
		return -EBADMSG;
	response->left = response->left * base + (size_t)(c <= '9' ? c - '0' : (c | 32) - 'a' + 10);
	return response->left > NODE_RESPONSE_BYTES_MAX ? -E2BIG : -EAGAIN;
}

static int choose_framing(struct node_response *response)
{
	const struct node_head *head = &response->head;
	struct catalog_span value, second;
	int r = -EAGAIN;

	if (head->status == 101 || head->status == 204 || head->status == 304)
		return 0;
	if (node_head_field(head, "Transfer-Encoding", 0, &value)) {
		response->state = NODE_RESPONSE_CHUNK_START;
		return value.len == sizeof "chunked" - 1 &&
				       strncasecmp((const char *)value.bytes, "chunked",
						   value.len) == 0 &&
				       !node_head_field(head, "Transfer-Encoding", 1, &second)
			       ? -EAGAIN
			       : -EBADMSG;
	}
	response->state = NODE_RESPONSE_UNTIL_CLOSE;
	if (!node_head_field(head, "Content-Length", 0, &value))
		return -EAGAIN;
	if (value.len == 0 || node_head_field(head, "Content-Length", 1, &second))
		return -EBADMSG;
	response->state = NODE_RESPONSE_LENGTH;
	for (size_t i = 0; i < value.len && r == -EAGAIN; i++)
		r = add_digit(response, value.bytes[i], 10);
	return r == -EAGAIN && response->left == 0 ? 0 : r;
}

static int read_chunk_line(struct node_response *response, uint8_t c)
{
	if (c == '\n') {
		response->state = NODE_RESPONSE_CHUNK_DATA;
		return response->left == 0 ? 0 : -EAGAIN;
	}
	if (c == '\r' || c == ';' || c == ' ' || c == '\t')
		response->state = NODE_RESPONSE_CHUNK_EXTENSION;
	return response->state == NODE_RESPONSE_CHUNK_SIZE ? add_digit(response, c, 16) : -EAGAIN;
}

static int read_byte(struct node_response *response, uint8_t c)
{
	if (++response->len > NODE_RESPONSE_BYTES_MAX)
		return -E2BIG;
	switch (response->state) {
	case NODE_RESPONSE_CHUNK_START:
		response->state = NODE_RESPONSE_CHUNK_SIZE;
		return add_digit(response, c, 16);
	case NODE_RESPONSE_CHUNK_SIZE:
	case NODE_RESPONSE_CHUNK_EXTENSION: return read_chunk_line(response, c);
	case NODE_RESPONSE_CHUNK_END:
		if (c == '\n')
			response->state = NODE_RESPONSE_CHUNK_START;
		return c == '\n' || c == '\r' ? -EAGAIN : -EBADMSG;
	default: break;
	}
	if (catalog_buffer_append(&response->body, &c, 1) != 0)
		return -ENOMEM;
	if (response->state == NODE_RESPONSE_UNTIL_CLOSE || --response->left > 0)
		return -EAGAIN;
	if (response->state == NODE_RESPONSE_LENGTH)
		return 0;
	response->state = NODE_RESPONSE_CHUNK_END;
	return -EAGAIN;
}

int node_response_read(struct node_response *response, struct catalog_span bytes)
{
	int r = -EAGAIN;

	if (response->state == NODE_RESPONSE_HEAD) {
		r = node_head_read(&response->head, &bytes);
		if (r != 0)
			return r;
		r = choose_framing(response);
	}
	for (size_t i = 0; i < bytes.len && r == -EAGAIN; i++)
		r = read_byte(response, bytes.bytes[i]);
	return r;
}

bool node_response_may_end(const struct node_response *response)
{
	return response->state == NODE_RESPONSE_UNTIL_CLOSE;
}
