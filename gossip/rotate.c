#include "gossip/rotate.h"

#include <string.h>

#include "catalog/base/span.h"
#include "gossip/state.h"

#define IDLE_MS     10000 /* without entries, after which a transfer counts as finished */
#define TRICKLE_MAX 256   /* entries since a peer was synchronised that are not yet a transfer */
#define RECENT_MS   (10ull * 60 * 1000)
#define NOT_WAITING UINT64_MAX

/* Peers recognise these reasons, so they are part of the protocol. */
#define REFUSED             "no free connection slot"
#define REASSIGNED          "connection slot reassigned"
#define REFUSED_BY_RELEASES "no room for more links"

/* --- slots ------------------------------------------------------------------------------------ */

static bool has_slot(const struct gossip_link *link)
{
	return !link->is_outgoing && link->state == GOSSIP_LINK_GREETED;
}

/* The slots in use by a member, or by all if member is GOSSIP_MESSAGE_MEMBER_NONE. */
static size_t count_slots(const struct gossip_node *node, uint32_t member)
{
	size_t count = 0;

	for (size_t i = 0; i < node->link_count; i++)
		count += has_slot(node->links[i]) && (member == GOSSIP_MESSAGE_MEMBER_NONE ||
						      node->links[i]->named_by == member);
	return count;
}

/* The newest connection of the member with the most slots, if it has at least `least`. */
static struct gossip_link *find_surplus(const struct gossip_node *node, size_t least)
{
	struct gossip_link *newest = NULL;
	size_t most = least;

	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];
		size_t count = has_slot(link) ? count_slots(node, link->named_by) : 0;

		if (count > most || (count == most && (newest == NULL || link->id > newest->id))) {
			most = count;
			newest = link;
		}
	}
	return newest;
}

/* --- turns ------------------------------------------------------------------------------------ */

void gossip_rotate_watch(struct gossip_node *node, uint64_t now_ms)
{
	node->rotate.now_ms = now_ms;
	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];
		struct gossip_rotate_turn *turn = &link->turn;
		size_t member;

		if (!has_slot(link))
			continue;
		member = gossip_node_position(node, link->named_by);
		if (member < node->log_count)
			node->logs[member].rotate.served_ms = now_ms;
		if (turn->entries != link->entries_in + link->entries_out) {
			turn->entries = link->entries_in + link->entries_out;
			turn->active_ms = now_ms;
		}
		if (link->has_vector && catalog_hash_equal(&link->vector, &node->vector)) {
			turn->was_equal = true;
			turn->entries_when_equal = turn->entries;
		}
	}
}

/* Whether a request or a response is in progress, or the peer's own entries are still to come. */
static bool is_busy(struct gossip_node *node, const struct gossip_link *link)
{
	size_t member = gossip_node_position(node, link->named_by);

	if (link->want_count > 0 || link->reading > 0 || link->unsent > 0 ||
	    gossip_frame_writer_waiting(link->writer) > 0 || link->heads_pending > 0 ||
	    link->judged > 0 || link->cosign.is_wanted || link->cosign.is_out ||
	    gossip_pull_owed(node->pull, link->id) > 0)
		return true;
	return member < node->log_count && !gossip_thin_is_idle(node) &&
	       node->logs[member].status.health == CATALOG_LOG_GOOD &&
	       gossip_pull_known(node->pull, link->id, member)->held >
		       node->logs[member].status.size;
}

static bool is_finished(struct gossip_node *node, const struct gossip_link *link, uint64_t now_ms)
{
	const struct gossip_rotate_turn *turn = &link->turn;

	if (is_busy(node, link))
		return false;
	if (turn->was_equal && turn->entries - turn->entries_when_equal < TRICKLE_MAX)
		return true;
	/* A metered peer never becomes equal.  A leaf may still be waiting for its checkpoints. */
	return now_ms >= turn->active_ms + IDLE_MS && (link->dirty_count == 0 || turn->entries > 0);
}

/* The number of slots that reachable members can hold without taking turns. */
static size_t exempt_max(const struct gossip_node *node)
{
	return (node->options.incoming_links + 2) / 4;
}

/* What a member without a slot could take. */
struct offer {
	size_t count;             /* connections whose turn is over */
	struct gossip_link *link; /* the first to go: a finished one if possible, then the oldest */
	size_t exempt_count;
};

static struct offer make_offer(struct gossip_node *node, uint64_t turn_ms, uint64_t now_ms)
{
	struct offer offer = {0};
	bool has_finished = false;

	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];
		bool finished;

		if (!has_slot(link))
			continue;
		if (offer.exempt_count < exempt_max(node) &&
		    gossip_book_is_reachable(node->book, link->named_by)) {
			offer.exempt_count++;
			continue;
		}
		if (now_ms < link->since_ms + turn_ms)
			continue;
		finished = is_finished(node, link, now_ms);
		if (!finished && now_ms < link->since_ms + GOSSIP_ROTATE_TURN_MS_MAX)
			continue;
		offer.count++;
		if (offer.link == NULL || (finished && !has_finished) ||
		    (finished == has_finished && link->since_ms < offer.link->since_ms)) {
			offer.link = link;
			has_finished = finished;
		}
	}
	return offer;
}

/* --- the queue -------------------------------------------------------------------------------- */

static bool is_waiting(const struct gossip_rotate_waiter *waiter, uint64_t now_ms)
{
	return waiter->refused_ms != 0 && now_ms < waiter->refused_ms + GOSSIP_ROTATE_FORGET_MS;
}

/* The element of the node at the other end of link.  If it is not waiting yet, it starts now. */
static struct gossip_rotate_waiter *waiter_of(struct gossip_rotate_member *member,
					      const struct gossip_link *link, uint64_t now_ms)
{
	struct gossip_rotate_waiter *spare = &member->waiters[0];
	uint64_t key;

	memcpy(&key, gossip_channel_remote(link->channel)->bytes, sizeof key);
	for (size_t i = 0; i < GOSSIP_ROTATE_WAITERS_MAX; i++) {
		struct gossip_rotate_waiter *waiter = &member->waiters[i];

		if (waiter->key == key && is_waiting(waiter, now_ms))
			return waiter;
		if (waiter->refused_ms < spare->refused_ms)
			spare = waiter;
	}
	*spare = (struct gossip_rotate_waiter){key, now_ms, now_ms};
	return spare;
}

/* A member starts to wait anew after each turn, so further nodes give it no advantage. */
static uint64_t waiting_since(const struct gossip_rotate_member *member,
			      const struct gossip_rotate_waiter *waiter)
{
	return waiter->since_ms > member->served_ms ? waiter->since_ms : member->served_ms;
}

/* Whether one of a member's nodes is overdue, and has waited since before before_ms. */
static bool is_ahead(const struct gossip_rotate_member *member, uint64_t before_ms, uint64_t now_ms)
{
	for (size_t i = 0; i < GOSSIP_ROTATE_WAITERS_MAX; i++) {
		const struct gossip_rotate_waiter *waiter = &member->waiters[i];
		uint64_t since_ms = waiting_since(member, waiter);

		if (is_waiting(waiter, now_ms) && since_ms < before_ms &&
		    waiter->refused_ms >= since_ms + GOSSIP_ROTATE_OVERDUE_MS)
			return true;
	}
	return false;
}

/* The slots that are reserved for members ahead of this one. */
static size_t count_reserved(const struct gossip_node *node,
			     const struct gossip_rotate_member *member, uint64_t since_ms,
			     uint64_t now_ms)
{
	size_t count = 0;

	for (size_t i = 0; i < node->log_count; i++)
		count += &node->logs[i].rotate != member &&
			 is_ahead(&node->logs[i].rotate, since_ms, now_ms);
	return count;
}

/* Whether the member's next turn belongs to another of its nodes. */
static bool has_overdue_sibling(const struct gossip_rotate_member *member,
				const struct gossip_rotate_waiter *waiter, uint64_t now_ms)
{
	for (size_t i = 0; i < GOSSIP_ROTATE_WAITERS_MAX; i++) {
		const struct gossip_rotate_waiter *other = &member->waiters[i];

		if (is_waiting(other, now_ms) && other->since_ms < waiter->since_ms &&
		    other->refused_ms >= other->since_ms + GOSSIP_ROTATE_OVERDUE_MS)
			return true;
	}
	return false;
}

/* --- admission -------------------------------------------------------------------------------- */

static bool displace(struct gossip_node *node, struct gossip_link *link, uint64_t now_ms)
{
	size_t member;

	if (link == NULL)
		return false;
	member = gossip_node_position(node, link->named_by);
	if (member < node->log_count)
		(void)waiter_of(&node->logs[member].rotate, link,
				now_ms); /* it waits from now on */
	node->rotate.full_ms = now_ms;
	node->totals.links_rotated++;
	gossip_link_close(link, GOSSIP_BOOK_CLOSED,
			  REASSIGNED " to another member; try another peer");
	return true;
}

/* A member's oldest connection, if it has had the longest possible turn. */
static struct gossip_link *find_expired(const struct gossip_node *node, uint32_t member,
					uint64_t now_ms)
{
	struct gossip_link *oldest = NULL;

	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];

		if (has_slot(link) && link->named_by == member &&
		    now_ms >= link->since_ms + GOSSIP_ROTATE_TURN_MS_MAX &&
		    (oldest == NULL || link->since_ms < oldest->since_ms))
			oldest = link;
	}
	return oldest;
}

/* Find or make a slot for link.  Returns whether there is one now. */
static bool find_slot(struct gossip_node *node, const struct gossip_link *link,
		      const struct gossip_rotate_member *member,
		      const struct gossip_rotate_waiter *waiter, uint64_t now_ms)
{
	size_t slots = node->options.incoming_links, held = count_slots(node, link->named_by);
	size_t used = count_slots(node, GOSSIP_MESSAGE_MEMBER_NONE);
	size_t limit = held > 0 ? slots - slots / 4 : slots;
	size_t unused = used < limit ? limit - used : 0;
	size_t reserved = count_reserved(node, member, waiting_since(member, waiter), now_ms);
	bool is_new = member->served_ms == 0;
	struct offer offer;

	if (unused > reserved || displace(node, find_surplus(node, held + 2), now_ms))
		return true;
	/* Otherwise a mirror could keep out the publisher for as long as nobody else waits. */
	if (held > 0)
		return reserved == 0 && now_ms >= waiter->since_ms + GOSSIP_ROTATE_OVERDUE_MS &&
		       !has_overdue_sibling(member, waiter, now_ms) &&
		       !gossip_book_is_reachable(node->book, link->named_by) &&
		       displace(node, find_expired(node, link->named_by, now_ms), now_ms);
	if ((!is_new && now_ms < member->served_ms + GOSSIP_ROTATE_REST_MS) ||
	    has_overdue_sibling(member, waiter, now_ms))
		return false;
	offer = make_offer(node, is_new ? GOSSIP_ROTATE_FIRST_TURN_MS : GOSSIP_ROTATE_TURN_MS,
			   now_ms);
	if (offer.exempt_count < exempt_max(node) &&
	    gossip_book_is_reachable(node->book, link->named_by))
		reserved = 0;
	return unused + offer.count > reserved &&
	       (unused > 0 || displace(node, offer.link, now_ms));
}

bool gossip_rotate_admit(struct gossip_node *node, struct gossip_link *link, uint64_t now_ms)
{
	size_t position = gossip_node_position(node, link->named_by);
	struct gossip_rotate_member admitted_just_now = {0};
	struct gossip_rotate_member *member =
		position < node->log_count ? &node->logs[position].rotate : &admitted_just_now;
	struct gossip_rotate_waiter *waiter;

	if (link->is_outgoing)
		return true;
	gossip_rotate_watch(node, now_ms);
	waiter = waiter_of(member, link, now_ms);
	if (!find_slot(node, link, member, waiter, now_ms)) {
		waiter->refused_ms = now_ms;
		node->totals.links_refused++;
		node->rotate.full_ms = now_ms;
		gossip_link_close(link, GOSSIP_BOOK_CLOSED, REFUSED "; try another peer");
		return false;
	}
	*waiter = (struct gossip_rotate_waiter){0};
	member->served_ms = now_ms;
	link->turn.active_ms = now_ms;
	return true;
}

/* --- the node that is turned away ------------------------------------------------------------- */

void gossip_rotate_bye(struct gossip_node *node, struct gossip_link *link, const char *reason,
		       uint64_t now_ms)
{
	bool had_turn = catalog_starts_with(reason, REASSIGNED);
	bool is_full = link->is_outgoing && (had_turn || catalog_starts_with(reason, REFUSED) ||
					     catalog_starts_with(reason, REFUSED_BY_RELEASES));

	if (is_full)
		node->rotate.turned_away_ms = now_ms;
	/* Without the second test, one peer could keep us from all other full peers. */
	if (is_full && had_turn && now_ms >= node->rotate.rest_ms + GOSSIP_ROTATE_TURN_MS)
		node->rotate.rest_ms = now_ms + GOSSIP_ROTATE_REST_MS;
	gossip_link_close(link,
			  is_full                                            ? GOSSIP_BOOK_FULL
			  : catalog_starts_with(reason, GOSSIP_SCORE_BANNED) ? GOSSIP_BOOK_BANNED
									     : GOSSIP_BOOK_FAILED,
			  "peer reported: %.150s", reason);
}

bool gossip_rotate_yields(const struct gossip_node *node, uint64_t now_ms, uint64_t *due_ms)
{
	bool is_connected = false;

	if (node->rotate.turned_away_ms == 0 || node->confirm_answers < node->confirm_needed)
		return false;
	for (size_t i = 0; i < node->link_count; i++) {
		const struct gossip_link *link = node->links[i];

		if (has_slot(link))
			return false; /* others depend on this node's connections */
		is_connected = is_connected || link->state == GOSSIP_LINK_GREETED;
	}
	if (now_ms >= node->rotate.rest_ms)
		return is_connected;
	if (node->rotate.rest_ms < *due_ms)
		*due_ms = node->rotate.rest_ms;
	return true;
}

/* --- status ----------------------------------------------------------------------------------- */

void gossip_rotate_report(const struct gossip_node *node, struct gossip_totals *totals)
{
	const struct gossip_rotate *rotate = &node->rotate;

	totals->slots = node->options.incoming_links;
	totals->is_full = rotate->full_ms != 0 && rotate->now_ms < rotate->full_ms + RECENT_MS;
	totals->is_turned_away =
		rotate->turned_away_ms != 0 && rotate->now_ms < rotate->turned_away_ms + RECENT_MS;
	for (size_t i = 0; i < node->log_count && totals->is_full; i++) {
		const struct gossip_rotate_member *member = &node->logs[i].rotate;
		uint64_t since_ms = NOT_WAITING;

		for (size_t k = 0; k < GOSSIP_ROTATE_WAITERS_MAX; k++)
			if (is_waiting(&member->waiters[k], rotate->now_ms) &&
			    waiting_since(member, &member->waiters[k]) < since_ms)
				since_ms = waiting_since(member, &member->waiters[k]);
		if (since_ms == NOT_WAITING || count_slots(node, node->logs[i].index) > 0)
			continue;
		totals->members_waiting++;
		if (rotate->now_ms - since_ms > totals->longest_wait_ms)
			totals->longest_wait_ms = rotate->now_ms - since_ms;
	}
}
