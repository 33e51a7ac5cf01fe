/* node/peer/link.h - one TCP link to another node: bytes in, bytes out, and an end that lets the goodbye
 * arrive.
 *
 * A link may have layers (node/transport/stack).  Its caller sends, receives and counts only the
 * payload.
 *
 * Threads  the loop's alone.
 * Limits   what waits to be written is the caller's to bound: it is told what the socket took.
 */
#ifndef NODE_PEER_LINK_H
#define NODE_PEER_LINK_H

#include <uv.h>

#include "catalog/base/buffer.h"
#include "node/home/config.h"
#include "node/transport/stack.h"

#define NODE_LINK_NAME_BYTES NODE_CONFIG_PLACE_BYTES
#define NODE_LINK_CLOSE_MS                                                                         \
	3000 /* how long the other may take to take what was sent, at the end                      \
	      */
#define NODE_LINK_UNSENT_BYTES (128 * 1024) /* that wait in the system to be sent */
#define NODE_LINK_DIAL_MS      10000        /* to look a name up; to connect */
#define NODE_LINK_TRY_MS       3000         /* to connect, while there is another address to try */
#define NODE_LINK_CONTROL_BYTES_MAX (256 * 1024) /* of unsent handshakes and keep-alives */

struct node_link;

/* What happens on a link, each called from the loop, never from within a node_link_ function. */
struct node_link_events {
	/* A dial went well (0), or not: then closed follows. */
	void (*connected)(void *arg, int status);
	/* Bytes came: borrowed. */
	void (*received)(void *arg, struct catalog_span bytes);
	/* The socket took len bytes that had to wait. */
	void (*sent)(void *arg, size_t len);
	/* The link has ended and is no more; status is 0, or what ended it.  The last call. */
	void (*closed)(void *arg, int status);
};

struct node_link_options {
	uv_loop_t *loop;
	uv_buf_t read; /* where bytes come in; links may share it; borrowed for the link's life */
	const struct node_link_events *events; /* borrowed likewise */
	void *arg;
	bool is_public_only; /* a dial does not connect to private addresses (node/socket) */
	bool has_fallback;   /* a dial waits only NODE_LINK_TRY_MS for DNS and for each address */
};

/* A connection that the HTTP server has upgraded. */
struct node_link_adoption {
	int fd;                    /* remains the caller's: the link uses a duplicate */
	struct node_layer *layer;  /* open; the link takes it, even on failure */
	struct catalog_span early; /* already read from fd; copied */
	const char *name;          /* the client's address; copied */
};

/* Take the connection that waits at listener, and read.  It ends itself, with closed.
 * Returns 0, -ENOMEM, or what the socket says. */
int node_link_accept(const struct node_link_options *options, uv_stream_t *listener,
		     struct node_link **ret_link);

/* Connect, and then read.  A name is looked up first (node/resolve), and its addresses are tried in
 * order: NODE_LINK_TRY_MS for each but the last.  Likewise.  Returns 0, -ENOMEM, -EACCES if it is
 * private and must not be, or what the socket says.
 *
 * The connection goes through the layers of stack, which the link takes even on failure.
 * Their handshakes may take NODE_LINK_DIAL_MS together.  Unless proxy is NULL, the socket connects
 * to it.  is_public_only then checks place as far as local DNS can resolve it. */
int node_link_dial_layers(const struct node_link_options *options,
			  const struct node_socket_place *place,
			  const struct node_socket_place *proxy, struct node_stack *stack,
			  struct node_link **ret_link);

/* Like node_link_accept(), for an upgraded connection. */
int node_link_adopt(const struct node_link_options *options,
		    const struct node_link_adoption *adoption, struct node_link **ret_link);

/* Describe the failure of a dial, given the status that was passed to connected. */
void node_link_failure(const struct node_link *link, int status,
		       struct node_step_failure *ret_failure);

/* Write bytes (copied as far as the socket does not take them at once).  *ret_taken is how many it
 * took at once: sent is not called for those.  A link that cannot is closed, for -ENOMEM or what
 * the socket says. */
void node_link_send(struct node_link *link, struct catalog_span bytes, size_t *ret_taken);

/* How many bytes a second the line to the other end carries, as the system saw it, which does not
 * depend on how busy the programs at its ends are.  0 if nothing was sent, or some still waits.
 * Also 0 for a link with layers: its socket may only reach a nearby proxy. */
uint64_t node_link_line_bytes_s(const struct node_link *link);

/* Write what was sent, and close when the other has taken it, or after NODE_LINK_CLOSE_MS.  Nothing
 * is read any more, and nothing can be sent. */
void node_link_end(struct node_link *link);

/* Close now, for this reason. */
void node_link_close(struct node_link *link, int status);

/* Where the other is: without the port for an accepted link, so that it names who and not which. */
const char *node_link_name(const struct node_link *link);

#endif
