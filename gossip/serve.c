/* gossip/serve.c - serves the requests of peers.  Each peer normally gets one chunk at a time, and
 * the next is built only when the previous one is nearly sent. */
#include "gossip/state.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#define BULK_WAITING_MAX   (256u * 1024) /* no chunk is built while more is queued */
#define BULK_WAITING_LEAST (4u * 1024)
#define WANT_MS_MAX        60000 /* how long a peer waits for a response */

static void lower(uint64_t *due_ms, uint64_t ms)
{
	if (ms < *due_ms)
		*due_ms = ms;
}

/* Refuse requests that have waited too long. */
static void refuse_old(struct gossip_link *link, uint64_t now_ms, uint64_t *due_ms)
{
	for (size_t i = 0; i < link->want_count;) {
		const struct gossip_link_want *want = &link->wants[i];
		struct gossip_message none = {.kind = GOSSIP_MESSAGE_NONE,
					      .as.none = want->request};

		if (now_ms < want->since_ms + WANT_MS_MAX) {
			lower(due_ms, want->since_ms + WANT_MS_MAX);
			i++;
			continue;
		}
		gossip_link_drop_want(link, i);
		gossip_link_say(link, &none);
	}
}

/* Across logs, prefer the request for fewer leaves, so that a small change does not wait behind a
 * bulk transfer.  Within a log, prefer the earlier range. */
static bool is_sooner(const struct gossip_link_want *want, const struct gossip_link_want *other)
{
	if (want->log == other->log)
		return want->from < other->from;
	return want->to - want->from < other->to - other->from;
}

/* Return the index of the request to serve next, or want_count if none can be served. */
static size_t next_want(struct gossip_node *node, const struct gossip_link *link, uint64_t now_ms,
			uint64_t *due_ms)
{
	size_t best = link->want_count;

	for (size_t i = 0; i < link->want_count; i++) {
		const struct gossip_link_want *want = &link->wants[i];

		if (!gossip_share_may_give(node, link, want, now_ms, due_ms))
			continue;
		if (best == link->want_count || is_sooner(want, &link->wants[best]))
			best = i;
	}
	return best;
}

/* Return the queue size at which no further chunk is built.  A peer that requests little at a time
 * is slow, and its next request may be small.  It requests a few seconds' worth of uncompressed
 * data, so a fraction of that leaves enough time to build the next chunk. */
static size_t waiting_max(const struct gossip_link_want *want)
{
	size_t part = want->bytes / 8;

	if (part < BULK_WAITING_LEAST)
		return BULK_WAITING_LEAST;
	return part < BULK_WAITING_MAX ? part : BULK_WAITING_MAX;
}

/* An empty send queue means that building is the bottleneck, so two chunks are built at once. */
static bool may_read(const struct gossip_link *link)
{
	return link->reading == 0 || (link->reading < GOSSIP_LINK_READS_MAX &&
				      gossip_frame_writer_waiting(link->writer) == 0);
}

static const struct gossip_standing *log_of(const struct gossip_node *node,
					    const struct gossip_link_want *want)
{
	return &node->logs[want->log];
}

static bool begin_read(struct gossip_node *node, struct gossip_link *link, uint64_t now_ms,
		       uint64_t *due_ms)
{
	const struct gossip_link_want *want;
	struct gossip_job *job;
	size_t next;

	refuse_old(link, now_ms, due_ms);
	next = next_want(node, link, now_ms, due_ms);
	if (next == link->want_count)
		return false;
	want = &link->wants[next];
	if (gossip_frame_writer_waiting(link->writer) >= waiting_max(want))
		return false;
	job = gossip_job_new(GOSSIP_JOB_READ);
	if (job == NULL)
		return false;
	if (want->size > log_of(node, want)->status.size &&
	    (job->edge = malloc(sizeof *job->edge)) == NULL) {
		gossip_job_free(job);
		return false;
	}
	if (job->edge != NULL)
		*job->edge = *log_of(node, want)->edge;
	job->link = link->id;
	job->request = want->request;
	job->log = log_of(node, want)->index;
	job->from = want->from;
	job->to_max = want->to;
	job->size = want->size;
	job->bytes = want->bytes;
	job->packing = want->packing;
	job->is_hasty = want->is_hasty && !gossip_thin_is_limited(node) &&
			gossip_haste_is_wanted(&node->haste, link->line_bytes_s);
	job->since_ms = now_ms;
	gossip_share_gave(node, &(struct gossip_given){.link = link->id,
						       .log = want->log,
						       .from = want->from,
						       .to = want->to,
						       .at_ms = now_ms});
	gossip_link_drop_want(link, next);
	link->reading++;
	gossip_work_hand_out(node, job);
	return true;
}

void gossip_serve_begin(struct gossip_node *node, uint64_t now_ms, uint64_t *due_ms)
{
	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];

		while (link->state == GOSSIP_LINK_GREETED && may_read(link) &&
		       begin_read(node, link, now_ms, due_ms))
			;
	}
}

/* A chunk may lack entries that a rate-limited checkpoint has erased.  The peer would ban us for
 * withholding them, unless it knows that our log is longer. */
static void report_unannounced(struct gossip_node *node, struct gossip_link *link,
			       const struct gossip_job *job)
{
	size_t i = gossip_node_position(node, job->log);
	const struct catalog_log_status *status = &node->logs[i].status;
	struct gossip_place place = gossip_compare_place(&node->logs[i]);
	struct gossip_message message = {
		.kind = GOSSIP_MESSAGE_VECTOR,
		.as.vector = {.is_answer = true, .count = 1, .places = &place}};

	if (status->kept < status->size && job->size < status->size &&
	    node->logs[i].told_size < status->target_size &&
	    link->told_of[i].reported <= job->size) {
		link->told_of[i].reported = status->target_size;
		gossip_link_say(link, &message);
	}
}

void gossip_serve_done(struct gossip_node *node, struct gossip_job *job, uint64_t now_ms)
{
	struct gossip_link *link = gossip_node_link(node, job->link);
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_CHUNK};

	if (link == NULL)
		return;
	assert(link->reading > 0);
	link->reading--;
	if (job->outcome == -ECANCELED)
		return;
	gossip_share_made(node,
			  &(struct gossip_given){.link = link->id,
						 .log = gossip_node_position(node, job->log),
						 .from = job->from,
						 .to = job->outcome == 0 ? job->to : job->from,
						 .at_ms = now_ms});
	if (job->outcome == 0) {
		report_unannounced(node, link, job);
		message.as.chunk.request = job->request;
		message.as.chunk.wire = catalog_buffer_span(&job->wire);
		if (job->is_hasty)
			gossip_haste_spared(&node->haste);
		else
			gossip_haste_made(&node->haste, job->wire.len, now_ms - job->since_ms);
		link->entries_out += job->to - job->from;
		node->totals.entries_out += job->to - job->from;
	} else {
		message.kind = GOSSIP_MESSAGE_NONE;
		message.as.none = job->request;
	}
	gossip_link_say(link, &message);
}
