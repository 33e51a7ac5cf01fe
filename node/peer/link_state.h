/* node/peer/link_state.h - state shared by link.c and link_dial.c.  Nothing else includes it. */
#ifndef NODE_PEER_LINK_STATE_H
#define NODE_PEER_LINK_STATE_H

#include "node/peer/link.h"
#include "node/peer/resolve.h"

enum state {
	STATE_DIALLING,
	STATE_NEGOTIATING, /* the layers' handshakes are under way */
	STATE_OPEN,
	STATE_ENDING, /* output is flushed, input is discarded */
	STATE_CLOSED, /* its handles are being closed */
};

struct node_link {
	uv_tcp_t tcp;
	uv_timer_t timer; /* timeout for dialling or closing */
	uv_connect_t connect;
	uv_shutdown_t shutdown;
	struct node_resolve *resolve; /* NULL if no lookup is pending */
	struct sockaddr_storage addresses[NODE_RESOLVE_ADDRESSES_MAX]; /* to try */
	size_t address_count, tried;
	struct node_link_options options;
	enum state state;
	bool told;  /* the dial result was reported; true if accepted */
	int status; /* the reason for closing */
	unsigned handles;
	char name[NODE_LINK_NAME_BYTES];
	struct node_socket_place place; /* where the socket connects */
	bool is_proxied;
	bool is_shut;                     /* our side is shut down */
	struct node_step_failure failure; /* the step under way, and any specific reason */
	struct node_stack stack;
	size_t control_bytes; /* of queued writes without payload */
	struct {
		uv_work_t work;
		int status;
		struct node_step_failure failure;
	} preparation;               /* owned by the worker until on_prepared() */
	struct catalog_buffer early; /* as in struct node_link_adoption */
};

/* Allocate a link without a socket.  Returns 0, -ENOMEM. */
int node_link_make(const struct node_link_options *options, struct node_link **ret_link);

/* Discard a link that was never returned to a caller.  No callback is called. */
void node_link_drop(struct node_link *link);

/* One of the link's handles, or its worker, has finished.  The last one frees the link. */
void node_link_release(struct node_link *link);

/* The dialled socket is connected: start reading, and start the layers.  Returns 0, or the socket's
 * error. */
int node_link_begin(struct node_link *link);

#endif
