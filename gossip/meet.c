/* gossip/meet.c - from a connection to a known peer: whose key to expect, who came in, what a
 * channel gives and how it ends.
 */
#include "gossip/state.h"

#include <errno.h>

#include "gossip/roster.h"

/* Whom we dialled at an address: its member and the key that we expect there. */
static int find_remote(const struct gossip_node *node, const char *address, uint32_t *ret_member,
		       struct catalog_node_key *ret_key)
{
	struct catalog_node_key keys[GOSSIP_ROSTER_NODES_MAX];
	const struct catalog_node_key *told;
	size_t turn, count;

	if (gossip_book_whose(node->book, address, ret_member, &told, &turn) != 0)
		return -ENOKEY;
	if (told != NULL && gossip_roster_judge(node->roster, *ret_member, told, node->now_s,
						NULL) == CATALOG_NODE_GOOD) {
		*ret_key = *told;
		return 0;
	}
	count = gossip_roster_nodes(node->roster, *ret_member, node->now_s, keys);
	if (count == 0)
		return -ENOKEY;
	*ret_key = keys[turn % count];
	return 0;
}

static bool is_stranger(const struct gossip_link *link)
{
	return !link->is_outgoing && link->state == GOSSIP_LINK_OPEN &&
	       !gossip_channel_is_open(link->channel);
}

/* Whether a link came in and has none of the places for those who do: not yet, or no more. */
static bool is_passing(const struct gossip_link *link)
{
	return !link->is_outgoing && link->state != GOSSIP_LINK_GREETED && !link->is_cut;
}

/* Who opens links and says nothing on them must not keep others out, nor who does not close them
 * when told to: the oldest makes room, at once. */
static void make_room(struct gossip_node *node)
{
	struct gossip_link *oldest = NULL;
	size_t count = 0;

	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];

		if (!is_passing(link))
			continue;
		count++;
		if (oldest == NULL || link->id < oldest->id)
			oldest = link;
	}
	if (count >= GOSSIP_NODE_STRANGERS_MAX)
		gossip_link_cut(oldest, "too many unauthenticated connections");
}

int gossip_meet_open(struct gossip_node *node, uint64_t link_id, const char *address,
		     const struct gossip_noise_secret *ephemeral, uint64_t now_ms)
{
	struct gossip_channel_options options = {
		.role = address != NULL ? GOSSIP_NOISE_INITIATOR : GOSSIP_NOISE_RESPONDER,
		.secret = node->options.secret,
		.ephemeral = ephemeral,
		.federation = catalog_charter_federation(node->charter),
	};
	uint32_t member = GOSSIP_MESSAGE_MEMBER_NONE;
	struct catalog_node_key remote;
	struct gossip_link *link;
	int r = 0;

	if (node->is_stopping || node->has_turned)
		return -ENOSPC;
	if (address == NULL)
		make_room(node); /* for the next at least */
	if (node->link_count == GOSSIP_NODE_LINKS_MAX)
		return -ENOSPC;
	if (address != NULL) {
		r = find_remote(node, address, &member, &remote);
		options.remote = &remote;
		if (r == 0 && gossip_score_until_ms(&node->score, &remote, now_ms) != 0 &&
		    !gossip_confirm_misses(node, member))
			r = -EPERM;
	}
	if (r == 0)
		r = gossip_link_new(link_id, address, node->log_count, now_ms, &link);
	if (r != 0)
		return r;
	r = gossip_channel_new(&options, now_ms, &link->channel);
	if (r != 0) {
		gossip_link_free(link);
		return r;
	}
	link->named_by = member;
	gossip_thin_opened(node, link, now_ms);
	node->links[node->link_count++] = link;
	if (address != NULL) /* it goes with the handshake's last message */
		gossip_exchange_greet(node, link);
	return 0;
}

/* --- whose keys are good ---------------------------------------------------------------------- */

static void refuse(struct gossip_node *node, struct gossip_link *link, uint32_t member,
		   enum catalog_node_state state, enum gossip_book_end end)
{
	char why[GOSSIP_ROSTER_WHY_BYTES];

	gossip_roster_why(node->roster, member, gossip_channel_remote(link->channel), state, why);
	gossip_link_close(link, end, "%s", why);
}

/* Whether the peer's key is authorised by a member, in the roster or by an introduction. */
static enum catalog_node_state judge(const struct gossip_node *node, const struct gossip_link *link,
				     uint32_t member, int64_t *ret_until_s)
{
	enum catalog_node_state state =
		gossip_roster_judge(node->roster, member, gossip_channel_remote(link->channel),
				    node->now_s, ret_until_s);

	if ((state != CATALOG_NODE_UNNAMED && state != CATALOG_NODE_EXPIRED) ||
	    !gossip_introduction_is_valid(&link->introduction, node->charter, member, node->now_s))
		return state;
	if (ret_until_s != NULL)
		*ret_until_s = link->introduction.time_s + GOSSIP_INTRODUCTION_VALID_S;
	return CATALOG_NODE_GOOD;
}

/* An introduction is the second message in the payload of the handshake. */
static void read_introduction(const struct gossip_node *node, struct gossip_link *link,
			      struct catalog_span payload)
{
	struct gossip_frame_reader *reader = NULL;
	struct catalog_span message;
	int r = gossip_frame_reader_new(&reader);

	for (int i = 0; i < 2 && r == 0; i++) {
		enum gossip_lane lane;
		size_t used;

		r = gossip_frame_reader_feed(reader, payload, &used, &lane, &message);
		if (r == 0)
			payload = (struct catalog_span){payload.bytes + used, payload.len - used};
	}
	if (r == 0) /* an invalid one counts as none */
		(void)gossip_introduction_read(node->charter, message,
					       gossip_channel_remote(link->channel),
					       &link->introduction);
	gossip_frame_reader_free(reader);
}

/* When the last ban on any of a member's nodes ends; 0 if there is none. */
static uint64_t member_ban_ms(const struct gossip_score *score, uint32_t member, uint64_t now_ms)
{
	uint64_t until_ms = now_ms;

	for (size_t i = 0; i < score->count; i++)
		if (score->entries[i].member == member && score->entries[i].until_ms > until_ms)
			until_ms = score->entries[i].until_ms;
	return until_ms > now_ms ? until_ms : 0;
}

/* The one who came in has shown which key it has: is it a node of the federation? */
static void meet(struct gossip_node *node, struct gossip_link *link, uint64_t now_ms)
{
	uint64_t until_ms =
		gossip_score_until_ms(&node->score, gossip_channel_remote(link->channel), now_ms);
	enum catalog_node_state state;
	uint32_t member = GOSSIP_MESSAGE_MEMBER_NONE;

	if (link->introduction.time_s != 0 &&
	    judge(node, link, link->introduction.member, NULL) == CATALOG_NODE_GOOD) {
		member = link->introduction.member;
		/* A banned node could otherwise return at once with a new key. */
		if (gossip_roster_judge(node->roster, member, gossip_channel_remote(link->channel),
					node->now_s, NULL) != CATALOG_NODE_GOOD)
			until_ms = member_ban_ms(&node->score, member, now_ms);
	} else if (gossip_roster_find(node->roster, gossip_channel_remote(link->channel),
				      node->now_s, &member, &state) != 0) {
		link->auth_failure = state == CATALOG_NODE_UNNAMED   ? "unknown"
				     : state == CATALOG_NODE_EXPIRED ? "expired"
								     : "revoked";
		if (state == CATALOG_NODE_EXPELLED) { /* it may not know */
			link->named_by = member;
			link->is_parting = true;
			gossip_exchange_greet(node, link);
			return;
		}
		refuse(node, link, member, state, GOSSIP_BOOK_MISBEHAVED);
		return;
	}
	link->named_by = member;
	node->is_judge_due = true; /* it may expire */
	if (until_ms != 0) {
		gossip_link_close(link, GOSSIP_BOOK_CLOSED,
				  GOSSIP_SCORE_BANNED " after a protocol violation; retry in %llu s",
				  (unsigned long long)(until_ms - now_ms) / 1000 + 1);
		return;
	}
	gossip_exchange_greet(node, link);
}

void gossip_meet_part(struct gossip_node *node, struct gossip_link *link,
		      const struct gossip_hello *hello)
{
	link->amendment = link->amendment_told = hello->amendment;
	link->is_charter_only = true;
	link->claimed = hello->member;
	gossip_course_heard(node, link, hello->amendment, &hello->course);
	gossip_amend_say(node, link);
	if (hello->amendment == 0 ||
	    (!link->is_astray && hello->amendment <= catalog_charter_number(node->charter)))
		gossip_meet_dismiss(node, link);
}

void gossip_meet_dismiss(struct gossip_node *node, struct gossip_link *link)
{
	if (link->is_parting)
		refuse(node, link, link->named_by, CATALOG_NODE_EXPELLED, GOSSIP_BOOK_MISBEHAVED);
	else
		gossip_link_close(
			link, link->is_astray ? GOSSIP_BOOK_FAILED : GOSSIP_BOOK_MISBEHAVED,
			"the hello message names member %u, but the node key belongs to member %u",
			link->claimed, link->named_by);
}

bool gossip_meet_is_named_by(struct gossip_node *node, struct gossip_link *link, uint32_t member)
{
	if (gossip_roster_judge(node->roster, member, gossip_channel_remote(link->channel),
				node->now_s, NULL) != CATALOG_NODE_GOOD)
		return false;
	link->named_by = member;
	return true;
}

int gossip_meet_told(struct gossip_node *node, uint32_t member, const struct catalog_node *nodes,
		     size_t count)
{
	bool has_changed;
	int r = gossip_roster_set(node->roster, member, nodes, count, &has_changed);

	if (r != 0 || !has_changed)
		return r;
	node->is_judge_due = true;
	return gossip_book_told(node->book, member, nodes, count, node->now_s);
}

void gossip_meet_judge(struct gossip_node *node, uint64_t now_ms, uint64_t *due_ms)
{
	const int64_t ahead_s = 60 * 60; /* since the time of day may jump */
	int64_t first_s = INT64_MAX;

	if (node->is_judge_due || node->now_s >= node->judge_s) {
		for (size_t i = 0; i < node->link_count; i++) {
			struct gossip_link *link = node->links[i];
			int64_t until_s = INT64_MAX;
			enum catalog_node_state state;

			if (link->state >= GOSSIP_LINK_CLOSING || link->is_parting ||
			    !gossip_channel_is_open(link->channel))
				continue;
			state = judge(node, link, link->named_by, &until_s);
			if (state != CATALOG_NODE_GOOD)
				refuse(node, link, link->named_by, state, GOSSIP_BOOK_CLOSED);
			else if (until_s < first_s)
				first_s = until_s;
		}
		node->judge_s = first_s;
		node->is_judge_due = false;
	}
	if (node->judge_s == INT64_MAX)
		return;
	first_s = node->judge_s - node->now_s < ahead_s ? node->judge_s - node->now_s : ahead_s;
	if (now_ms + (uint64_t)first_s * 1000 < *due_ms)
		*due_ms = now_ms + (uint64_t)first_s * 1000;
}

/* What stood in a record: a part of a message, or more. */
static void take_plain(struct gossip_node *node, struct gossip_link *link,
		       struct catalog_span plain, uint64_t now_ms)
{
	while (link->state < GOSSIP_LINK_CLOSING) {
		struct catalog_span message;
		enum gossip_lane lane;
		size_t used;
		int r = gossip_frame_reader_feed(link->reader, plain, &used, &lane, &message);

		if (r == -EAGAIN)
			break;
		if (r == -ENOMEM) {
			gossip_link_close(link, GOSSIP_BOOK_FAILED, "out of memory");
			break;
		}
		if (r != 0) {
			gossip_link_close(link, GOSSIP_BOOK_MISBEHAVED, "invalid frame");
			break;
		}
		gossip_exchange_message(node, link, message, now_ms);
		plain.bytes += used;
		plain.len -= used;
	}
}

void gossip_meet_break(struct gossip_link *link, int code)
{
	bool is_open = link->state == GOSSIP_LINK_GREETED;

	if (code == -ENOMEM)
		gossip_link_close(link, GOSSIP_BOOK_FAILED, "out of memory");
	else if (code == -ETIMEDOUT)
		gossip_link_close(link, GOSSIP_BOOK_FAILED, "handshake timed out");
	else if (code == -EPROTO)
		gossip_link_close(link, GOSSIP_BOOK_FAILED, "session key was not renewed in time");
	else if (is_open)
		gossip_link_close(link, GOSSIP_BOOK_FAILED,
				  "decryption failed: data was modified in transit");
	else
		gossip_link_close(link, GOSSIP_BOOK_FAILED,
				  link->is_outgoing
					  ? "handshake failed: the peer has an unexpected node "
					    "key, or another protocol version or federation"
					  : "handshake failed: the peer expected another node key, "
					    "or has another protocol version or federation");
}

void gossip_meet_received(struct gossip_node *node, struct gossip_link *link,
			  struct catalog_span bytes, uint64_t now_ms)
{
	while (link->state < GOSSIP_LINK_CLOSING) {
		bool was_stranger = is_stranger(link);
		struct catalog_span plain;
		size_t used;
		int r = gossip_channel_feed(link->channel, bytes, now_ms, &used, &plain);

		if (r == -EAGAIN)
			break;
		if (r != 0) {
			if (was_stranger && r != -ENOMEM)
				link->auth_failure = "handshake";
			gossip_meet_break(link, r);
			break;
		}
		if (was_stranger) {
			read_introduction(node, link, plain);
			meet(node, link, now_ms);
		}
		take_plain(node, link, plain, now_ms);
		bytes.bytes += used;
		bytes.len -= used;
	}
}
