/* gossip/push.c - sends a small change without waiting for a request, which saves a round trip.
 *
 * A node that has committed a few entries reads them back from its store, and sends this chunk to
 * the peers that have not announced them.  A larger chunk goes only to the peers that dialled the
 * node, which halves the copies, unless the node has published it.
 *
 * The receiver treats the chunk as the response to a request, so it is verified like any other.
 * Announcements and requests continue unchanged, and deliver whatever a push does not.
 *
 * The invariants:
 *
 *  1. Only committed entries are pushed, and only after their checkpoint was announced.
 *  2. A connection holds one received push, and each peer gets one try for each checkpoint.
 *  3. A push is taken only under the verified target, after its sender's announcements were judged.
 *  4. A push has no pruned parts, so it never rolls a log back, and it cancels no request.
 *  5. A push counts only while both nodes have the charter under which it was sent.  After a
 * cut-off, a checkpoint of the same size may have other entries, and the sender would be banned. */
#include "gossip/state.h"

#include <assert.h>
#include <errno.h>

#define FLOOD_MAX   1024 /* bytes of a chunk that all peers get */
#define BACKLOG_MAX 4096 /* bytes; a connection with more unsent output gets no push */

/* The dictionary of the chunks that we push and accept, or 0 if we do neither. */
static uint32_t own_packing(const struct gossip_node *node)
{
	return node->options.is_leaf || gossip_thin_is_limited(node) ? 0 : node->packing;
}

static bool is_eager(const struct gossip_node *node, const struct gossip_link *link)
{
	return link->state == GOSSIP_LINK_GREETED && link->push.packing != 0 &&
	       link->push.packing == own_packing(node);
}

/* --- sending ---------------------------------------------------------------------------------- */

bool gossip_push_is_wanted(const struct gossip_node *node)
{
	for (size_t i = 0; i < node->link_count; i++)
		if (is_eager(node, node->links[i]))
			return true;
	return false;
}

void gossip_push_invite(struct gossip_node *node, struct gossip_link *link)
{
	struct gossip_message eager = {.kind = GOSSIP_MESSAGE_EAGER, .as.eager = own_packing(node)};

	if (link->state != GOSSIP_LINK_GREETED || link->push.packing_told == eager.as.eager ||
	    !gossip_amend_is_same(node, link))
		return;
	link->push.packing_told = eager.as.eager;
	gossip_link_say(link, &eager);
}

static void send_place(struct gossip_node *node, size_t log, const struct gossip_job_place *place,
		       bool is_published)
{
	const struct gossip_standing *ours = &node->logs[log];
	bool is_for_all = is_published || place->fresh.len <= FLOOD_MAX;
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_PUSH,
					 .as.push = {.log = ours->index,
						     .from = place->fresh_from,
						     .size = ours->status.size,
						     .wire = catalog_buffer_span(&place->fresh)}};

	assert(ours->status.size == ours->status.target_size);
	assert(ours->status.size - place->fresh_from <= GOSSIP_JOB_FRESH_MAX);
	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];

		/* Only a peer that heard of the checkpoint from us, so the pace limits pushes. */
		if (!is_eager(node, link) || (link->is_outgoing && !is_for_all) ||
		    link->told_of[log].size != ours->status.size ||
		    gossip_pull_known(node->pull, link->id, log)->target >= ours->status.size ||
		    link->unsent + gossip_frame_writer_waiting(link->writer) > BACKLOG_MAX)
			continue;
		gossip_link_say(link, &message);
		link->push.sent = message.as.push;
		link->push.sent.wire = (struct catalog_span){0};
		link->entries_out += ours->status.size - place->fresh_from;
		node->totals.entries_out += ours->status.size - place->fresh_from;
	}
}

void gossip_push_send(struct gossip_node *node, const struct gossip_job *job, uint64_t now_ms)
{
	bool has_announced = false;

	for (size_t i = 0; i < job->place_count; i++) {
		const struct gossip_job_place *place = &job->places[i];
		size_t log = gossip_node_position(node, place->log);

		if (place->fresh.len == 0 || log == node->log_count ||
		    place->snapshot != node->logs[log].snapshot)
			continue;
		if (!has_announced)
			gossip_exchange_announce(node, now_ms);
		has_announced = true;
		send_place(node, log, place, job->kind == GOSSIP_JOB_STATUS);
	}
}

bool gossip_push_has_answered(struct gossip_link *link, const struct gossip_pull_ask *pull)
{
	struct gossip_push *sent = &link->push.sent;

	if (pull->log != sent->log || pull->size != sent->size || pull->from < sent->from)
		return false;
	sent->from = pull->to; /* a repeated request is served */
	return true;
}

/* --- receiving -------------------------------------------------------------------------------- */

void gossip_push_arrived(struct gossip_node *node, struct gossip_link *link,
			 const struct gossip_push *push)
{
	catalog_buffer_close(&link->push.wire);
	link->push.received = *push;
	link->push.received.wire = (struct catalog_span){0};
	if (link->push.packing_told == 0 || own_packing(node) == 0 ||
	    !gossip_amend_is_same(node, link) || push->size - push->from > GOSSIP_JOB_FRESH_MAX ||
	    gossip_node_position(node, push->log) == node->log_count)
		return;
	/* Without memory, the entries are requested. */
	(void)catalog_buffer_append(&link->push.wire, push->wire.bytes, push->wire.len);
	gossip_push_take(node, link);
}

void gossip_push_take(struct gossip_node *node, struct gossip_link *link)
{
	const struct gossip_push *push = &link->push.received;
	struct gossip_pull_request request = {.link = link->id,
					      .from = push->from,
					      .size = push->size,
					      .chunk_bytes = GOSSIP_JOB_FRESH_BYTES,
					      .wire_bytes = link->push.wire.len};
	size_t bytes_max;
	int r;

	if (link->push.wire.len == 0 || link->state != GOSSIP_LINK_GREETED ||
	    link->heads_pending > 0)
		return;
	request.log = gossip_node_position(node, push->log);
	r = gossip_pull_push_take(node->pull, &request, &bytes_max);
	if (r == -EAGAIN)
		return;
	if (r == 0)
		(void)gossip_work_parse(node, link->id, request.request,
					catalog_buffer_span(&link->push.wire), bytes_max);
	catalog_buffer_close(&link->push.wire);
}
