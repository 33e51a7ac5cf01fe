/* node/transport/stack.h - the layers of one connection, from the socket upwards.
 *
 * Each layer starts when the one below it is open.  The functions append the bytes for the socket
 * to wire, and return 0, -ENOMEM or the error of a layer.  After an error, close the stack.
 *
 * Threads  one caller at a time.
 */
#ifndef NODE_TRANSPORT_STACK_H
#define NODE_TRANSPORT_STACK_H

#include "node/transport/layer.h"

#define NODE_STACK_LAYERS_MAX 3

/* Initialise with {0}. */
struct node_stack {
	struct node_layer *layers[NODE_STACK_LAYERS_MAX];
	size_t count;
	size_t started;          /* layers, from the bottom */
	size_t ended;            /* layers, from the top */
	struct node_error error; /* the reason for a failure, or "" */
};

/* Add a layer on top.  The stack owns it. */
void node_stack_push(struct node_stack *stack, struct node_layer *layer);
void node_stack_close(struct node_stack *stack);

/* Whether node_stack_prepare() has work to do.  That function may block. */
bool node_stack_needs_preparing(const struct node_stack *stack);
int node_stack_prepare(struct node_stack *stack, struct node_step_failure *ret_failure);

/* The socket is connected. */
int node_stack_start(struct node_stack *stack, struct catalog_buffer *wire);

/* Bytes have arrived from the socket.  What the top layer makes of them is appended to payload. */
int node_stack_receive(struct node_stack *stack, struct catalog_span bytes,
		       struct catalog_buffer *payload, struct catalog_buffer *wire);

/* These need an open stack with at least one layer. */
int node_stack_send(struct node_stack *stack, struct catalog_span payload,
		    struct catalog_buffer *wire);
int node_stack_tick(struct node_stack *stack, struct catalog_buffer *wire);

/* Send the closing message of the top layer or, once node_stack_has_ended(), of all layers.  The
 * lower layers must stay open until then, because proxies close both directions at once. */
int node_stack_end(struct node_stack *stack, struct catalog_buffer *wire);

/* The lowest layer whose handshake is incomplete, or NULL if the stack is open. */
const struct node_layer *node_stack_opening(const struct node_stack *stack);

/* Whether any layer has received the other side's closing message. */
bool node_stack_has_ended(const struct node_stack *stack);

#endif
