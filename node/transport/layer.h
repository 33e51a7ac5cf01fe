/* node/transport/layer.h - one protocol between TCP and the Noise stream: a CONNECT tunnel, TLS or
 * WebSocket.
 *
 * A layer does no I/O.  It converts the bytes that it is given and appends the result to buffers;
 * node/transport/stack moves them between layers.  A layer embeds struct node_layer as its first
 * member.
 *
 * Threads  one caller at a time.
 */
#ifndef NODE_TRANSPORT_LAYER_H
#define NODE_TRANSPORT_LAYER_H

#include "catalog/base/buffer.h"
#include "node/error.h"
#include "node/transport/step.h"

#define NODE_LAYER_TICK_MS 15000

struct node_layer;

struct node_layer_output {
	struct catalog_buffer *up;   /* payload for the layer above; used only by receive */
	struct catalog_buffer *down; /* bytes for the layer below */
	struct node_error *error;    /* the reason for a failure; may be left unset */
};

/* Each function returns 0 or a negative errno.  After an error, only free is called. */
struct node_layer_type {
	/* Load what the layer needs.  Called on a worker thread before dialling.  May be NULL. */
	int (*prepare)(struct node_layer *layer, struct node_error *ret_error);
	/* The layers below are open: begin the handshake.  Not called for a layer that is created
	 * open.  May be NULL. */
	int (*start)(struct node_layer *layer, const struct node_layer_output *output);
	/* Consume all these bytes from below, which may be cut anywhere. */
	int (*receive)(struct node_layer *layer, struct catalog_span bytes,
		       const struct node_layer_output *output);
	/* Encode all this payload.  Called only while the layer is open, and not after end. */
	int (*send)(struct node_layer *layer, struct catalog_span bytes,
		    const struct node_layer_output *output);
	/* Send a keep-alive.  Called every NODE_LAYER_TICK_MS, like send.  May be NULL. */
	int (*tick)(struct node_layer *layer, const struct node_layer_output *output);
	/* Send the closing message, unless receive already did.  Called at most once, on an open
	 * layer; receive may follow.  May be NULL. */
	int (*end)(struct node_layer *layer, const struct node_layer_output *output);
	void (*free)(struct node_layer *layer);
};

/* The layer maintains these fields. */
struct node_layer {
	const struct node_layer_type *type;
	enum node_step step; /* to which a failure before is_open is attributed */
	bool is_open;        /* its handshake is complete */
	bool has_ended;      /* the other side's closing message has arrived */
};

#endif
