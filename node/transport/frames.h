/* node/transport/frames.h - a byte stream carried in WebSocket frames (RFC 6455), in either role.
 *
 * The stream is the payload of all binary messages; message and fragment boundaries mean nothing.
 * Payload is passed on as it arrives, so memory does not depend on the length that a frame claims.
 *
 * Threads  one caller at a time.  No I/O.
 */
#ifndef NODE_TRANSPORT_FRAMES_H
#define NODE_TRANSPORT_FRAMES_H

#include "catalog/base/buffer.h"

/* The payload of a frame that is sent.  Some proxies buffer whole messages and limit their size. */
#define NODE_FRAMES_PAYLOAD_MAX (32u * 1024)
#define NODE_FRAMES_CONTROL_MAX 125

struct node_frames;

/* A client masks what it sends, and a server requires that.  Returns 0, -ENOMEM. */
int node_frames_new(bool is_client, struct node_frames **ret_frames);
void node_frames_free(struct node_frames *frames);

/* Decode received bytes, cut anywhere, and append their payload: at most bytes.len bytes.
 * Returns 0, -ENOMEM, -ESHUTDOWN after a close frame, or -EPROTO.  An error is final, and the
 * payload that preceded it has been appended. */
int node_frames_read(struct node_frames *frames, struct catalog_span bytes,
		     struct catalog_buffer *payload);

/* What was wrong, after -EPROTO; otherwise NULL.  A constant. */
const char *node_frames_violation(const struct node_frames *frames);

/* The functions below append frames to wire, and return 0 or -ENOMEM.  After the close frame they
 * append nothing. */

int node_frames_write(struct node_frames *frames, struct catalog_span payload,
		      struct catalog_buffer *wire);
int node_frames_ping(struct node_frames *frames, struct catalog_buffer *wire);

/* Answer the latest ping, unless it has been answered. */
int node_frames_pong(struct node_frames *frames, struct catalog_buffer *wire);

/* The close frame, with the status for the violation if there was one, else 1000. */
int node_frames_goodbye(struct node_frames *frames, struct catalog_buffer *wire);

#endif
