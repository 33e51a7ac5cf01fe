/* node/peer/connections.c - the life cycle of each connection of node/peer/links: accept, adopt or
 * dial it, report its events to gossip/node, and close it. */
#include "node/peer/links_state.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "gossip/introduction.h"
#include "node/security.h"

/* The log's shared rate-limit key for unauthenticated peers, which may have any number of
 * addresses. */
#define STRANGERS "unauthenticated peers"

/* A connection, with the id that gossip/node uses for it. */
struct peer {
	struct node_links *links;
	struct node_link *link;
	struct peer *next, *previous;
	uint64_t id;
	bool told;                            /* reported to gossip/node */
	char address[GOSSIP_NODE_TEXT_BYTES]; /* dialled address; "" if incoming */
	struct node_dial dial;                /* if it was dialled */
	bool has_failed;                      /* the current route did not connect */
	bool has_received;
	bool in_handshake; /* dialled, and not yet replied to */
};

static void dial_next(struct peer *peer);

/* --- peers ------------------------------------------------------------------------------ */

static int add_peer(struct node_links *links, struct peer **ret_peer)
{
	struct peer *peer;

	if (links->count == NODE_LINKS_MAX)
		return -ENOSPC;
	peer = calloc(1, sizeof *peer);
	if (peer == NULL)
		return -ENOMEM;
	peer->links = links;
	peer->id = ++links->last_id;
	peer->next = links->first;
	if (links->first != NULL)
		links->first->previous = peer;
	links->first = peer;
	links->count++;
	*ret_peer = peer;
	return 0;
}

static void remove_peer(struct peer *peer)
{
	struct node_links *links = peer->links;

	if (peer->previous != NULL)
		peer->previous->next = peer->next;
	else
		links->first = peer->next;
	if (peer->next != NULL)
		peer->next->previous = peer->previous;
	links->count--;
	free(peer);
}

static struct peer *find_peer(struct node_links *links, uint64_t id)
{
	for (struct peer *peer = links->first; peer != NULL; peer = peer->next) {
		if (peer->id == id)
			return peer;
	}
	return NULL;
}

/* Report a new connection to gossip/node.  Returns 0, or the error with which it was refused. */
static int tell(struct peer *peer)
{
	struct node_links *links = peer->links;
	struct gossip_noise_secret ephemeral;
	int r;

	randombytes_buf(&ephemeral, sizeof ephemeral);
	r = gossip_node_opened(links->node, peer->id,
			       peer->address[0] != '\0' ? peer->address : NULL, &ephemeral,
			       now_ms(links));
	sodium_memzero(&ephemeral, sizeof ephemeral);
	if (r == 0 && links->options.secret != NULL)
		gossip_introduction_send(links->node, peer->id, links->options.secret);
	peer->told = r == 0;
	return r;
}

static const char *words_for(int code)
{
	switch (code) {
	case -ENOKEY: return "the member has no node key in the charter or in its log";
	case -EPERM: return "the member's node is temporarily banned after a protocol violation";
	case -ENOSPC: return "too many connections";
	default: return node_error_words(code);
	}
}

/* Log a failed dial and report it to gossip/node. */
static void fail_dial(struct node_links *links, const char *address, const char *why)
{
	if (!links->stopped)
		node_log_peer(links->options.log, NODE_LOG_INFO, address, now_ms(links),
			      "cannot connect to %s: %s", address, why);
	gossip_node_dial_failed(links->node, address, now_ms(links));
}

/* --- connection events ------------------------------------------------------------------ */

static void on_connected(void *arg, int status)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;

	peer->has_failed = status != 0;
	if (peer->has_failed) { /* on_closed() tries the next route */
		node_dial_failed(&peer->dial, peer->link, status);
		return;
	}
	status = tell(peer);
	peer->in_handshake = status == 0;
	if (status != 0) {
		fail_dial(links, peer->address, words_for(status));
		node_link_close(peer->link, 0);
	}
	node_links_drain(links);
}

static void on_received(void *arg, struct catalog_span bytes)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;

	peer->has_received = true;
	gossip_node_line(links->node, peer->id, node_link_line_bytes_s(peer->link));
	gossip_node_received(links->node, peer->id, bytes, now_ms(links));
	node_links_drain(links);
}

static void on_sent(void *arg, size_t len)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;

	gossip_node_sent(links->node, peer->id, len, now_ms(links));
	node_links_drain(links);
}

static void fail_handshake(struct peer *peer, const char *why)
{
	struct node_links *links = peer->links;

	peer->in_handshake = false;
	if (links->stopped)
		return;
	node_dial_unanswered(&peer->dial, why);
	node_log_peer(links->options.log, NODE_LOG_INFO, peer->address, now_ms(links),
		      "cannot connect to %s: %s", peer->address, peer->dial.reasons);
}

static void on_closed(void *arg, int status)
{
	struct peer *peer = arg;
	struct node_links *links = peer->links;
	bool told = peer->told;
	uint64_t id = peer->id;

	if (peer->in_handshake)
		fail_handshake(peer, status != 0 ? node_error_words(status)
						 : "the peer closed the connection");
	else if (status != 0 && told)
		node_log_peer(links->options.log, NODE_LOG_INFO, node_link_name(peer->link),
			      now_ms(links), "connection with %s lost: %s",
			      node_link_name(peer->link), node_error_words(status));
	if (peer->has_failed)
		dial_next(peer);
	else
		remove_peer(peer);
	if (told)
		gossip_node_closed(links->node, id, now_ms(links));
	if (links->waiting && !links->stopped)
		node_connections_accept(links);
	node_links_drain(links);
}

static const struct node_link_events events = {
	.connected = on_connected,
	.received = on_received,
	.sent = on_sent,
	.closed = on_closed,
};

static void set_options(struct peer *peer, struct node_link_options *ret_options)
{
	struct node_links *links = peer->links;

	*ret_options = (struct node_link_options){
		.loop = links->options.loop,
		.read = uv_buf_init(links->read, sizeof links->read),
		.events = &events,
		.arg = peer,
	};
}

void node_connections_accept(struct node_links *links)
{
	struct node_link_options options;
	struct peer *peer;
	int r;

	/* libuv accepts no further connections until this one is taken.  If there is no free slot,
	 * retry when there is one. */
	links->waiting = true;
	r = add_peer(links, &peer);
	if (r == 0) {
		set_options(peer, &options);
		r = node_link_accept(&options, (uv_stream_t *)&links->listener, &peer->link);
		links->waiting = r == -ENOMEM; /* may still be pending: on_due() retries */
		if (r != 0) {
			remove_peer(peer);
		} else if (node_gate_pass(links->gate, node_link_name(peer->link), now_ms(links)) !=
			   0) {
			node_log_peer(links->options.log, NODE_LOG_INFO, STRANGERS, now_ms(links),
				      "connection from %s refused: rate limit exceeded",
				      node_link_name(peer->link));
			node_link_close(peer->link, 0);
		} else {
			r = tell(peer);
			if (r != 0)
				node_link_close(peer->link, 0);
		}
	}
	if (r != 0)
		node_log_peer(links->options.log, NODE_LOG_WARNING, "incoming connections",
			      now_ms(links), "cannot accept a connection: %s", words_for(r));
}

void node_connections_on_incoming(uv_stream_t *listener, int status)
{
	struct node_links *links = listener->data;

	if (uv_is_closing((uv_handle_t *)listener))
		return;
	if (status != 0) {
		node_log_peer(links->options.log, NODE_LOG_WARNING, "incoming connections",
			      now_ms(links), "cannot accept a connection: %s",
			      node_error_words(status));
		return;
	}
	node_connections_accept(links);
	node_links_drain(links);
}

int node_connections_adopt(struct node_links *links, const struct node_link_adoption *adoption)
{
	struct node_link_options options;
	struct peer *peer;
	int r = links->stopped ? -ESHUTDOWN : add_peer(links, &peer);

	if (r != 0) {
		adoption->layer->type->free(adoption->layer);
		return r;
	}
	set_options(peer, &options);
	r = node_link_adopt(&options, adoption, &peer->link);
	if (r != 0) {
		remove_peer(peer);
		return r;
	}
	r = tell(peer);
	if (r != 0) {
		node_log_peer(links->options.log, NODE_LOG_WARNING, "incoming connections",
			      now_ms(links), "cannot accept a connection: %s", words_for(r));
		node_link_close(peer->link, 0);
	}
	node_links_drain(links);
	return 0;
}

/* Dial the remaining routes until one is under way.  If none is, the peer is removed. */
static void dial_next(struct peer *peer)
{
	struct node_links *links = peer->links;
	struct node_link_options options;

	set_options(peer, &options);
	if (links->stopped || node_dial_next(&peer->dial, &options, &peer->link) != 0) {
		fail_dial(links, peer->address, peer->dial.reasons);
		remove_peer(peer);
	}
}

/* Whether `fedcat join` copied the address from a member's details, and `peers` does not name it.
 */
static bool is_announced(const struct node_links *links, const char *address)
{
	const struct node_config *config = links->options.config;

	for (size_t i = 0; config != NULL && i < config->peer_count; i++)
		if (strcmp(config->peers[i].url, address) == 0)
			return false;
	return node_seen_is_announced(links->options.seen, address);
}

void node_connections_dial(struct node_links *links, const char *text, bool is_told)
{
	struct peer *peer;
	int r = add_peer(links, &peer);

	if (r != 0) {
		fail_dial(links, text, words_for(r));
		return;
	}
	(void)snprintf(peer->address, sizeof peer->address, "%s", text); /* it fits */
	node_dial_init(&peer->dial, &links->dialler, peer->address,
		       (is_told || is_announced(links, text)) && !links->options.may_dial_private);
	dial_next(peer);
}

/* --- sending and closing ---------------------------------------------------------------- */

void node_connections_send(struct node_links *links, uint64_t id, struct catalog_span bytes)
{
	struct peer *peer = find_peer(links, id);
	size_t taken;

	if (peer == NULL)
		return;
	/* The initiator sends again only after it has verified the responder's message. */
	if (peer->in_handshake && peer->has_received) {
		peer->in_handshake = false;
		node_dial_answered(&peer->dial);
	}
	node_link_send(peer->link, bytes, &taken);
	if (taken > 0)
		gossip_node_sent(links->node, peer->id, taken, now_ms(links));
}

void node_connections_close(struct node_links *links, const struct gossip_action *action)
{
	struct peer *peer = find_peer(links, action->link);
	struct node_log *log = links->options.log;

	if (peer == NULL)
		return;
	if (peer->in_handshake)
		fail_handshake(peer, action->text);
	else
		node_log_peer(log, NODE_LOG_INFO, node_link_name(peer->link), now_ms(links),
			      "connection with %s closed: %s", node_link_name(peer->link),
			      action->text);
	if (action->auth_failure != NULL)
		node_security_peer_failure(log, node_link_name(peer->link), action->auth_failure,
					   action->key.bytes);
	if (action->is_cut)
		node_link_close(peer->link, 0);
	else
		node_link_end(peer->link);
}

void node_connections_end(struct node_links *links)
{
	for (struct peer *peer = links->first; peer != NULL; peer = peer->next)
		node_link_end(peer->link);
}
