/* node/transport/response.h - reads a whole HTTP/1.x response (RFC 9112) into memory.
 *
 * The body may have a Content-Length, be chunked, or end with the connection.  Trailer fields are
 * not awaited, so the connection cannot be reused.  This module does no I/O.
 *
 * Threads  one caller at a time.
 */
#ifndef NODE_TRANSPORT_RESPONSE_H
#define NODE_TRANSPORT_RESPONSE_H

#include "node/transport/head.h"

/* Of all that follows the head, including the sizes and extensions of chunks. */
#define NODE_RESPONSE_BYTES_MAX (1024u * 1024)

enum node_response_state {
	NODE_RESPONSE_HEAD,
	NODE_RESPONSE_UNTIL_CLOSE,
	NODE_RESPONSE_LENGTH,
	NODE_RESPONSE_CHUNK_START,
	NODE_RESPONSE_CHUNK_SIZE,
	NODE_RESPONSE_CHUNK_EXTENSION,
	NODE_RESPONSE_CHUNK_DATA,
	NODE_RESPONSE_CHUNK_END,
};

/* Initialise with {0}.  The caller closes body. */
struct node_response {
	struct node_head head;
	struct catalog_buffer body;
	enum node_response_state state;
	size_t left; /* of the body or chunk */
	size_t len;  /* read after the head */
};

/* Consume bytes, which may be cut anywhere.  Returns 0 when the response is complete, -EAGAIN if
 * more is needed, -EBADMSG, -E2BIG or -ENOMEM.  Call it again only after -EAGAIN. */
int node_response_read(struct node_response *response, struct catalog_span bytes);

/* Return whether the end of the connection completes the response, after -EAGAIN. */
bool node_response_may_end(const struct node_response *response);

#endif
