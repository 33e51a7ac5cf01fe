#include "node/transport/websocket.h"

#include <errno.h>
#include <stdlib.h>

#include <sodium.h>

#include "node/transport/frames.h"
#include "node/transport/upgrade.h"

struct websocket {
	struct node_layer layer;
	struct node_frames *frames;
	/* Of a client, until it is open: */
	struct catalog_buffer request;
	struct node_head *response;
	char accept[NODE_UPGRADE_ACCEPT_BYTES];
};

static struct websocket *websocket_of(struct node_layer *layer)
{
	return (struct websocket *)(void *)layer;
}

static int start(struct node_layer *layer, const struct node_layer_output *output)
{
	struct catalog_buffer *request = &websocket_of(layer)->request;
	int r = catalog_buffer_append(output->down, request->bytes, request->len);

	catalog_buffer_close(request);
	return r;
}

/* Returns 0 when the layer is open, -EAGAIN, or an error. */
static int read_response(struct websocket *websocket, struct catalog_span *bytes,
			 struct node_error *ret_error)
{
	int r = node_head_read(websocket->response, bytes);

	if (r == -EAGAIN)
		return r;
	if (r != 0)
		return node_error_set(ret_error, r, "%s",
				      r == -E2BIG ? "the response headers are too large"
						  : "the response is not HTTP/1.1; check the URL's "
						    "scheme and port");
	r = node_upgrade_check(websocket->response, websocket->accept, ret_error);
	free(websocket->response);
	websocket->response = NULL;
	websocket->layer.is_open = r == 0;
	return r;
}

static int receive(struct node_layer *layer, struct catalog_span bytes,
		   const struct node_layer_output *output)
{
	struct websocket *websocket = websocket_of(layer);
	int r = layer->is_open ? 0 : read_response(websocket, &bytes, output->error);

	if (r != 0)
		return r == -EAGAIN ? 0 : r;
	r = node_frames_read(websocket->frames, bytes, output->up);
	if (r == -EPROTO) {
		(void)node_frames_goodbye(websocket->frames, output->down); /* it fails anyway */
		return node_error_set(output->error, r, "WebSocket protocol error: %s",
				      node_frames_violation(websocket->frames));
	}
	layer->has_ended = r == -ESHUTDOWN;
	if (layer->has_ended)
		return node_frames_goodbye(websocket->frames, output->down);
	return r != 0 ? r : node_frames_pong(websocket->frames, output->down);
}

static int send_payload(struct node_layer *layer, struct catalog_span bytes,
			const struct node_layer_output *output)
{
	return node_frames_write(websocket_of(layer)->frames, bytes, output->down);
}

static int tick(struct node_layer *layer, const struct node_layer_output *output)
{
	return node_frames_ping(websocket_of(layer)->frames, output->down);
}

static int end(struct node_layer *layer, const struct node_layer_output *output)
{
	return node_frames_goodbye(websocket_of(layer)->frames, output->down);
}

static void free_layer(struct node_layer *layer)
{
	struct websocket *websocket = websocket_of(layer);

	node_frames_free(websocket->frames);
	catalog_buffer_close(&websocket->request);
	free(websocket->response);
	free(websocket);
}

static struct websocket *make(bool is_client)
{
	static const struct node_layer_type type = {.start = start,
						    .receive = receive,
						    .send = send_payload,
						    .tick = tick,
						    .end = end,
						    .free = free_layer};
	struct websocket *websocket = calloc(1, sizeof *websocket);

	if (websocket == NULL || node_frames_new(is_client, &websocket->frames) != 0) {
		free(websocket);
		return NULL;
	}
	websocket->layer = (struct node_layer){
		.type = &type, .step = NODE_STEP_UPGRADE, .is_open = !is_client};
	return websocket;
}

int node_websocket_client_new(const char *host, const char *path, struct node_layer **ret_layer)
{
	struct websocket *websocket = make(true);
	uint8_t nonce[NODE_UPGRADE_NONCE_BYTES];
	int r = -ENOMEM;

	if (websocket == NULL)
		return r;
	randombytes_buf(nonce, sizeof nonce);
	websocket->response = calloc(1, sizeof *websocket->response);
	if (websocket->response != NULL)
		r = node_upgrade_request(host, path, nonce, &websocket->request, websocket->accept);
	if (r != 0)
		free_layer(&websocket->layer);
	else
		*ret_layer = &websocket->layer;
	return r;
}

int node_websocket_server_new(struct node_layer **ret_layer)
{
	struct websocket *websocket = make(false);

	if (websocket == NULL)
		return -ENOMEM;
	*ret_layer = &websocket->layer;
	return 0;
}
