/* node/peer/links_state.h - what links.c and connections.c share.  Nothing else includes it. */
#ifndef NODE_PEER_LINKS_STATE_H
#define NODE_PEER_LINKS_STATE_H

#include "node/peer/dial.h"
#include "node/peer/gate.h"
#include "node/peer/links.h"

struct peer;

struct node_links {
	struct node_links_options options;
	struct node_socket_address address;
	struct gossip_node *node;
	struct node_gate *gate;
	struct node_dial_context dialler;
	uv_tcp_t listener;
	uv_timer_t due, show;
	bool draining, stopped;
	bool witnessing; /* witnesses are looked for */
	bool waiting;    /* somebody waits to be accepted */
	struct peer *first;
	size_t count;
	uint64_t last_id;
	uint64_t limits_ms; /* when to look next which limits there are */
	char read[NODE_LINKS_READ_BYTES];
};

static inline uint64_t now_ms(const struct node_links *links)
{
	return uv_now(links->options.loop);
}

/* Carry out the actions of gossip/node, and set the timer for the next ones. */
void node_links_drain(struct node_links *links);

/* The listener's callback. */
void node_connections_on_incoming(uv_stream_t *listener, int status);

/* Accept the connection that is waiting, if there is room. */
void node_connections_accept(struct node_links *links);

/* As node_links_adopt(). */
int node_connections_adopt(struct node_links *links, const struct node_link_adoption *adoption);

/* is_told: only another member's log announces the address. */
void node_connections_dial(struct node_links *links, const char *text, bool is_told);

/* These do nothing if the connection no longer exists. */
void node_connections_send(struct node_links *links, uint64_t id, struct catalog_span bytes);
void node_connections_close(struct node_links *links, const struct gossip_action *action);

/* End every connection, as node_link_end() does. */
void node_connections_end(struct node_links *links);

#endif
