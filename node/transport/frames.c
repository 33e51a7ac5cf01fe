/* node/transport/frames.c - uses wslay's frame API.  Its event API would queue a copy of each
 * message and a pong for each ping, without a limit. */
#include "node/transport/frames.h"

#include <errno.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>
#include <wslay/wslay.h>

#define HEADER_MAX 14

struct control {
	uint8_t bytes[NODE_FRAMES_CONTROL_MAX];
	size_t len;
};

struct node_frames {
	wslay_frame_context_ptr context;
	struct catalog_span input;     /* during a read: what wslay has not taken yet */
	struct catalog_buffer *output; /* during a write */
	uint64_t received;             /* of the current frame's payload */
	struct control control;        /* the control frame that is arriving */
	struct control ping;           /* the latest complete one */
	const char *violation;
	int error;
	uint16_t close_code;
	bool is_client, is_in_frame, is_in_message, owes_pong, has_said_goodbye;
};

static ssize_t on_send(const uint8_t *data, size_t len, int flags, void *arg)
{
	struct node_frames *frames = arg;

	(void)flags;
	return catalog_buffer_append(frames->output, data, len) == 0 ? (ssize_t)len : -1;
}

static ssize_t on_receive(uint8_t *data, size_t len, int flags, void *arg)
{
	struct node_frames *frames = arg;

	(void)flags;
	if (frames->input.len == 0)
		return -1;
	if (len > frames->input.len)
		len = frames->input.len;
	memcpy(data, frames->input.bytes, len);
	frames->input.bytes += len;
	frames->input.len -= len;
	return (ssize_t)len;
}

static int on_mask(uint8_t *mask, size_t len, void *arg)
{
	(void)arg;
	randombytes_buf(mask, len);
	return 0;
}

int node_frames_new(bool is_client, struct node_frames **ret_frames)
{
	static const struct wslay_frame_callbacks callbacks = {on_send, on_receive, on_mask};
	struct node_frames *frames = calloc(1, sizeof *frames);

	if (frames == NULL)
		return -ENOMEM;
	if (wslay_frame_context_init(&frames->context, &callbacks, frames) != 0) {
		free(frames);
		return -ENOMEM;
	}
	frames->is_client = is_client;
	frames->close_code = WSLAY_CODE_NORMAL_CLOSURE;
	*ret_frames = frames;
	return 0;
}

void node_frames_free(struct node_frames *frames)
{
	if (frames == NULL)
		return;
	wslay_frame_context_free(frames->context);
	free(frames);
}

/* --- reading ---------------------------------------------------------------------------- */

static int refuse(struct node_frames *frames, const char *violation)
{
	frames->violation = violation;
	frames->close_code = WSLAY_CODE_PROTOCOL_ERROR;
	return -EPROTO;
}

static int begin_frame(struct node_frames *frames, const struct wslay_frame_iocb *frame)
{
	if (frame->rsv != 0)
		return refuse(frames, "frame with a reserved bit");
	if ((frame->mask != 0) == frames->is_client)
		return refuse(frames, frames->is_client ? "masked frame from the server"
							: "unmasked frame from the client");
	switch (frame->opcode) {
	case WSLAY_BINARY_FRAME:
	case WSLAY_CONTINUATION_FRAME:
		if ((frame->opcode == WSLAY_CONTINUATION_FRAME) != frames->is_in_message)
			return refuse(frames, "fragment out of order");
		frames->is_in_message = !frame->fin;
		break;
	case WSLAY_TEXT_FRAME:
		(void)refuse(frames, "text message"); /* it has a status of its own */
		frames->close_code = WSLAY_CODE_UNSUPPORTED_DATA;
		return -EPROTO;
	case WSLAY_CONNECTION_CLOSE:
		if (frame->payload_length == 1)
			return refuse(frames, "close frame with half a status");
		break;
	case WSLAY_PING:
	case WSLAY_PONG: break;
	default: return refuse(frames, "frame with an unknown opcode");
	}
	frames->is_in_frame = true;
	frames->received = 0;
	return 0;
}

/* Take the next part of a frame. */
static int take(struct node_frames *frames, const struct wslay_frame_iocb *part,
		struct catalog_buffer *payload)
{
	int r = frames->is_in_frame ? 0 : begin_frame(frames, part);

	if (r != 0)
		return r;
	if (wslay_is_ctrl_frame(part->opcode)) /* wslay has checked its length */
		memcpy(frames->control.bytes + frames->received, part->data, part->data_length);
	else if (part->data_length > 0 &&
		 catalog_buffer_append(payload, part->data, part->data_length) != 0)
		return -ENOMEM;
	frames->received += part->data_length;
	if (frames->received < part->payload_length)
		return 0;
	frames->is_in_frame = false;
	if (part->opcode == WSLAY_PING) {
		frames->control.len = (size_t)frames->received;
		frames->ping = frames->control;
		frames->owes_pong = true;
	}
	return part->opcode == WSLAY_CONNECTION_CLOSE ? -ESHUTDOWN : 0;
}

int node_frames_read(struct node_frames *frames, struct catalog_span bytes,
		     struct catalog_buffer *payload)
{
	frames->input = bytes;
	while (frames->error == 0) {
		struct wslay_frame_iocb part;
		ssize_t n = wslay_frame_recv(frames->context, &part);

		if (n >= 0)
			frames->error = take(frames, &part, payload);
		else if (n != WSLAY_ERR_WANT_READ)
			frames->error = refuse(frames, "frame with an invalid header");
		else if (frames->input.len == 0)
			break;
	}
	frames->input = (struct catalog_span){NULL, 0};
	return frames->error;
}

const char *node_frames_violation(const struct node_frames *frames)
{
	return frames->violation;
}

/* --- writing ---------------------------------------------------------------------------- */

static int put(struct node_frames *frames, uint8_t opcode, const uint8_t *bytes, size_t len,
	       struct catalog_buffer *wire)
{
	struct wslay_frame_iocb frame = {.fin = 1,
					 .opcode = opcode,
					 .payload_length = len,
					 .mask = frames->is_client,
					 .data = bytes,
					 .data_length = len};
	ssize_t n;

	if (frames->has_said_goodbye)
		return 0;
	/* With this room wslay cannot stop in the middle of the frame. */
	if (catalog_buffer_reserve(wire, HEADER_MAX + len) != 0)
		return -ENOMEM;
	frames->output = wire;
	n = wslay_frame_send(frames->context, &frame);
	frames->output = NULL;
	return n == (ssize_t)len ? 0 : -ENOMEM;
}

int node_frames_write(struct node_frames *frames, struct catalog_span payload,
		      struct catalog_buffer *wire)
{
	size_t count = payload.len / NODE_FRAMES_PAYLOAD_MAX + 1, len;
	int r = ckd_mul(&len, count, HEADER_MAX) || ckd_add(&len, len, payload.len)
			? -ENOMEM
			: catalog_buffer_reserve(wire, len);

	for (size_t at = 0; at < payload.len && r == 0; at += NODE_FRAMES_PAYLOAD_MAX) {
		size_t left = payload.len - at;

		r = put(frames, WSLAY_BINARY_FRAME, payload.bytes + at,
			left < NODE_FRAMES_PAYLOAD_MAX ? left : NODE_FRAMES_PAYLOAD_MAX, wire);
	}
	return r;
}

int node_frames_ping(struct node_frames *frames, struct catalog_buffer *wire)
{
	return put(frames, WSLAY_PING, NULL, 0, wire);
}

int node_frames_pong(struct node_frames *frames, struct catalog_buffer *wire)
{
	if (!frames->owes_pong)
		return 0;
	frames->owes_pong = false;
	return put(frames, WSLAY_PONG, frames->ping.bytes, frames->ping.len, wire);
}

int node_frames_goodbye(struct node_frames *frames, struct catalog_buffer *wire)
{
	const uint8_t code[] = {(uint8_t)(frames->close_code >> 8), (uint8_t)frames->close_code};
	int r = put(frames, WSLAY_CONNECTION_CLOSE, code, sizeof code, wire);

	frames->has_said_goodbye = true;
	return r;
}
