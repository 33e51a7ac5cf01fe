/* node/transport/head.h - the status line and header fields of an HTTP/1.x response (RFC 9112), as
 * sent in reply to CONNECT or a WebSocket upgrade.
 *
 * Limits   NODE_HEAD_BYTES_MAX, including any interim (1xx other than 101) responses, which are
 *          skipped.
 * Threads  one caller at a time.
 */
#ifndef NODE_TRANSPORT_HEAD_H
#define NODE_TRANSPORT_HEAD_H

#include "catalog/base/buffer.h"

#define NODE_HEAD_BYTES_MAX 16384

/* Initialise with {0}. */
struct node_head {
	unsigned status; /* 100 to 599 once the status line has been read */
	size_t len, line_start, fields_start;
	uint8_t bytes[NODE_HEAD_BYTES_MAX];
};

/* Consume bytes, which may be cut anywhere, up to the end of the head; *bytes is advanced to what
 * follows.  Returns 0 when the head is complete, -EAGAIN if more is needed, -EBADMSG or -E2BIG.
 * Call it again only after -EAGAIN. */
int node_head_read(struct node_head *head, struct catalog_span *bytes);

/* Find the field with this name (in any case) in a complete head; index counts fields of that name
 * from 0.  The value is trimmed and borrowed from head.  It may contain tabs and bytes above 127,
 * but no other control characters. */
bool node_head_field(const struct node_head *head, const char *name, size_t index,
		     struct catalog_span *ret_value);

#endif
