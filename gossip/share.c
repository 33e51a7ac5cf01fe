/* gossip/share.c - a large load is passed on while it arrives, so that its source sends it about
 * once, however many ask.
 *
 * A node that lacks much of a log tells its peers how far it has come, now and then, in a part of a
 * vector that is not the last.  What it holds it can prove under the checkpoint that it is on its
 * way to, by the proof that the last chunk came with (catalog/ledger/chunk/edge), and so it answers
 * requests for that.  Whoever is asked by several such nodes for the same part gives it to one of
 * them and lets the others wait: they soon hear that it is to be had there.  If they do not, they
 * get it after all.
 *
 * Peers that say nothing of the kind are served as they ask. */
#include <stdlib.h>
#include <string.h>

#include "gossip/state.h"

#define LOAD      CATALOG_CHUNK_LEAVES_MAX /* who lacks more entries than that tells of its way */
#define REPORT_MS 500

/* Nothing else is given while a part moves on its way, or rests for TURN_MS; others wait HOLD_MS
 * for what somebody was given, or has come closer to since. */
#define TURN_MS 5000
#define HOLD_MS 15000

/* A part that is SLOW_MS longer on its way than a busy machine explains shows that our line is what
 * takes time, for NARROW_MS; one that is sent sooner than it was made shows that making it is. */
#define SLOW_MS   500
#define NARROW_MS 60000

static void lower(uint64_t *due_ms, uint64_t ms)
{
	if (ms < *due_ms)
		*due_ms = ms;
}

/* --- telling ---------------------------------------------------------------------------------- */

static bool is_loading(const struct gossip_standing *log)
{
	return log->status.health == CATALOG_LOG_GOOD &&
	       log->status.target_size - log->status.size > LOAD;
}

/* Take the logs of which there is something to tell: that a load begins at once, the rest in its
 * turn.
 */
static size_t gather(struct gossip_node *node, struct gossip_place *places, uint64_t now_ms)
{
	size_t count = 0;

	for (size_t i = 0; i < node->log_count && count < GOSSIP_SHARE_PLACES_MAX; i++) {
		struct gossip_standing *log = &node->logs[i];
		bool is_new;

		if (is_loading(log) && !log->is_load) {
			log->is_load = true;
			log->reported_target = 0;
		}
		is_new = log->reported_target < log->status.target_size;
		if (!log->is_load ||
		    (!is_new && (log->reported == log->status.size || now_ms < node->report_ms)))
			continue;
		places[count++] = gossip_compare_place(log);
		log->reported_target = log->status.target_size;
		log->reported = log->status.size;
		log->is_load = log->status.size < log->status.target_size;
	}
	return count;
}

void gossip_share_tell(struct gossip_node *node, uint64_t now_ms, uint64_t *due_ms)
{
	struct gossip_place places[GOSSIP_SHARE_PLACES_MAX];
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_VECTOR};

	/* Who serves nobody, or pays for bytes, does not offer to pass anything on. */
	if (node->options.is_leaf || node->limits.is_metered)
		return;
	message.as.vector = (struct gossip_vector){
		.is_answer = true, .count = gather(node, places, now_ms), .places = places};
	if (now_ms < node->report_ms)
		lower(due_ms, node->report_ms);
	if (message.as.vector.count == 0)
		return;
	node->report_ms = now_ms + REPORT_MS;
	lower(due_ms, node->report_ms);
	for (size_t i = 0; i < node->link_count; i++)
		if (node->links[i]->state == GOSSIP_LINK_GREETED && !node->links[i]->is_leaf)
			gossip_link_say(node->links[i], &message);
}

/* --- hearing ---------------------------------------------------------------------------------- */

/* What the peer has it need not be sent. */
static void drop_wants(struct gossip_link *link, size_t log, uint64_t held)
{
	for (size_t i = 0; i < link->want_count;) {
		struct gossip_message none = {.kind = GOSSIP_MESSAGE_NONE,
					      .as.none = link->wants[i].request};

		if (link->wants[i].log != log || link->wants[i].from >= held) {
			i++;
			continue;
		}
		gossip_link_drop_want(link, i);
		gossip_link_say(link, &none);
	}
}

void gossip_share_heard(struct gossip_node *node, struct gossip_link *link,
			const struct gossip_place *place, uint64_t now_ms)
{
	size_t log = gossip_node_position(node, place->log);

	if (log == node->log_count)
		return;
	gossip_pull_known(node->pull, link->id, log)->loading = place->target;
	drop_wants(link, log, place->held);
	for (size_t i = 0; i < GOSSIP_SHARE_GIVEN_MAX; i++) {
		struct gossip_given *given = &node->given[i];

		/* Once it holds it the others have so long to fetch it. */
		if (given->link == link->id && given->log == log && !given->is_held) {
			given->until_ms = now_ms + HOLD_MS;
			given->is_held = place->held >= given->to;
		}
	}
}

/* --- giving ----------------------------------------------------------------------------------- */

/* Whoever makes chunks slowly sends them slowly, too: its processors have much else to do. */
static bool is_slow(const struct gossip_given *given, uint64_t now_ms)
{
	return now_ms > given->at_ms + SLOW_MS + 2 * given->made_ms;
}

/* Whether the peer tells of its way to the checkpoint that it asks under. */
static bool does_share(struct gossip_node *node, uint64_t link, size_t log, uint64_t size)
{
	const struct gossip_pull_known *known = gossip_pull_known(node->pull, link, log);

	return known != NULL && known->loading >= size;
}

/* See whether what was given takes long, and who is gone and will not pass it on. */
static void look(struct gossip_node *node, uint64_t now_ms)
{
	for (size_t i = 0; i < GOSSIP_SHARE_GIVEN_MAX; i++) {
		struct gossip_given *given = &node->given[i];
		const struct gossip_link *link;

		if (given->link == 0)
			continue;
		link = gossip_node_link(node, given->link);
		if (link == NULL || link->state != GOSSIP_LINK_GREETED)
			given->link = 0;
		else if (given->is_made && !given->is_sent && is_slow(given, now_ms))
			node->narrow_ms = now_ms + NARROW_MS;
	}
}

void gossip_share_sent(struct gossip_node *node, const struct gossip_link *link, uint64_t now_ms)
{
	bool is_sent = link->unsent == 0 && gossip_frame_writer_waiting(link->writer) == 0;

	for (size_t i = 0; i < GOSSIP_SHARE_GIVEN_MAX; i++) {
		struct gossip_given *given = &node->given[i];

		if (given->link != link->id || !given->is_made || given->is_sent)
			continue;
		if (is_slow(given, now_ms))
			node->narrow_ms = now_ms + NARROW_MS;
		else if (is_sent && now_ms - given->at_ms < given->made_ms &&
			 !gossip_thin_is_limited(node))
			node->quick_ms = now_ms + NARROW_MS;
		given->moved_ms = now_ms;
		given->is_sent = is_sent;
		if (is_sent) /* so long the peer has to say that it holds it */
			given->until_ms = now_ms + HOLD_MS;
	}
}

/* Whether a part is on its way to another, or was given to it and will be passed on: one after the
 * other arrives sooner than all at the same time, unless it is the making that takes time. */
static bool is_held_back(struct gossip_node *node, const struct gossip_link *link,
			 const struct gossip_link_want *want, uint64_t now_ms, uint64_t *due_ms)
{
	if (now_ms < node->quick_ms && now_ms >= node->narrow_ms)
		return false;
	for (size_t i = 0; i < GOSSIP_SHARE_GIVEN_MAX; i++) {
		const struct gossip_given *given = &node->given[i];
		uint64_t until_ms = given->is_sent ? 0 : given->moved_ms + TURN_MS;

		if (given->link == 0 || given->link == link->id || given->log != want->log ||
		    !does_share(node, given->link, want->log, want->size))
			continue;
		if (want->from >= given->from && want->from < given->to && now_ms < node->narrow_ms)
			until_ms = until_ms > given->until_ms ? until_ms : given->until_ms;
		if (until_ms <= now_ms)
			continue;
		lower(due_ms, until_ms);
		return true;
	}
	return false;
}

bool gossip_share_may_give(struct gossip_node *node, const struct gossip_link *link,
			   const struct gossip_link_want *want, uint64_t now_ms, uint64_t *due_ms)
{
	const struct gossip_standing *log = &node->logs[want->log];

	if (want->size > log->status.size &&
	    (log->edge == NULL || log->edge->size != want->size || log->edge->held < want->to))
		return false;
	if (!does_share(node, link->id, want->log, want->size))
		return true;
	look(node, now_ms);
	return !is_held_back(node, link, want, now_ms, due_ms);
}

void gossip_share_gave(struct gossip_node *node, const struct gossip_given *given)
{
	struct gossip_given *place = &node->given[0];

	for (size_t i = 1; i < GOSSIP_SHARE_GIVEN_MAX; i++)
		if (node->given[i].at_ms < place->at_ms)
			place = &node->given[i];
	*place = *given;
	place->moved_ms = given->at_ms;
	place->until_ms = given->at_ms + HOLD_MS;
}

void gossip_share_made(struct gossip_node *node, const struct gossip_given *made)
{
	for (size_t i = 0; i < GOSSIP_SHARE_GIVEN_MAX; i++) {
		struct gossip_given *given = &node->given[i];

		if (given->link != made->link || given->log != made->log ||
		    given->from != made->from)
			continue;
		if (made->to == made->from)
			given->link = 0; /* it could not be */
		given->to = made->to;
		given->made_ms = made->at_ms - given->at_ms;
		given->is_made = true;
		given->at_ms = given->moved_ms = made->at_ms;
		given->until_ms = made->at_ms + HOLD_MS;
	}
}

/* --- what is held can be proven --------------------------------------------------------------- */

void gossip_share_committed(struct gossip_node *node, const struct catalog_chunk *chunk)
{
	struct gossip_standing *log =
		&node->logs[gossip_node_position(node, catalog_chunk_log(chunk))];

	if (catalog_chunk_to(chunk) == catalog_chunk_size(chunk)) {
		gossip_share_forget(log);
		return;
	}
	if (log->edge == NULL)
		log->edge = malloc(sizeof *log->edge);
	if (log->edge != NULL) /* else nobody is served before all is there */
		catalog_chunk_edge_of(chunk, log->edge);
}

void gossip_share_forget(struct gossip_standing *log)
{
	free(log->edge);
	log->edge = NULL;
}
