/* gossip/amend.c - the charter is told before everything else: a peer that knows fewer amendments
 * is sent those it lacks, each in parts, and takes them before it judges what comes after.
 *
 * What two nodes say to each other while they go by different charters is not held against either:
 * a checkpoint by a key that one has not heard of yet, or by one that it has not heard is gone. */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "gossip/state.h"

#define WAITING_MAX  (256u * 1024) /* bytes queued for a peer */
#define CONTROL_PART GOSSIP_MESSAGE_PART_MAX
#define OWED_MS      60000 /* for the next part of an amendment that a peer claims to have */
#define BYTE_MS      16    /* that each byte before that part adds, for a slow connection */

static bool is_greeted(const struct gossip_link *link)
{
	return link->state == GOSSIP_LINK_GREETED;
}

bool gossip_amend_is_same(const struct gossip_node *node, const struct gossip_link *link)
{
	return link->amendment == catalog_charter_number(node->charter) && !link->is_astray;
}

bool gossip_amend_is_same_branch(const struct gossip_link *link)
{
	/* An amendment of the peer that is not yet verified may be a rival of ours. */
	return !link->is_astray && link->rival.number == 0 && link->amendments.len == 0 &&
	       link->judged == 0;
}

bool gossip_amend_is_to_blame(const struct gossip_link *link, uint64_t said, uint64_t judged)
{
	return said == judged && gossip_amend_is_same_branch(link);
}

/* --- amendments that do not arrive ------------------------------------------------------------ */

static bool is_owed(const struct gossip_node *node, const struct gossip_link *link)
{
	return is_greeted(link) && !link->is_astray && link->amendment > link->delivered &&
	       link->amendment > catalog_charter_number(node->charter);
}

static void set_deadline(struct gossip_link *link, uint64_t now_ms)
{
	link->owed_ms = now_ms + OWED_MS;
	link->owed_bytes = link->bytes_in;
}

/* An honest peer sends its amendments directly after the first checkpoints that depend on them. */
void gossip_amend_excuse(struct gossip_node *node, struct gossip_link *link, uint64_t now_ms)
{
	if (!link->is_excused)
		set_deadline(link, now_ms);
	link->is_excused = true;
	if (is_owed(node, link) && link->owed_ms != 0 && now_ms >= link->owed_ms)
		gossip_link_close(link, GOSSIP_BOOK_MISBEHAVED,
				  "checkpoint not signed by its member, and no amendment was sent");
}

/* A silent peer may only be cut off, so it is not banned.  Its next hello repeats the claim. */
void gossip_amend_watch(struct gossip_node *node, uint64_t now_ms, uint64_t *due_ms)
{
	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];
		uint64_t at_ms;

		if (!is_owed(node, link)) {
			link->owed_ms = 0;
			continue;
		}
		if (link->owed_ms == 0)
			set_deadline(link, now_ms);
		at_ms = link->owed_ms + (link->bytes_in - link->owed_bytes) * BYTE_MS;
		if (now_ms >= at_ms)
			gossip_link_close(link, GOSSIP_BOOK_FAILED,
					  "an announced amendment was not sent in time");
		else if (at_ms < *due_ms)
			*due_ms = at_ms;
	}
}

/* --- saying ---------------------------------------------------------------------------------- */

/* The next part of the amendment that the peer is being sent. */
static void say_part(struct gossip_link *link)
{
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_AMENDMENT};
	size_t len = link->saying.len - link->saying_at;

	if (len > CONTROL_PART)
		len = CONTROL_PART;
	message.as.amendment = (struct gossip_amendment){
		.number = link->saying_number,
		.len_all = (uint32_t)link->saying.len,
		.at = (uint32_t)link->saying_at,
		.part = {link->saying.bytes + link->saying_at, len},
	};
	gossip_link_say(link, &message);
	link->saying_at += len;
	if (link->saying_at < link->saying.len)
		return;
	catalog_buffer_close(&link->saying);
	link->saying_at = 0;
}

/* Choose the peer's next amendment.  Returns 0, -ENOENT if it lacks none, -ENOMEM. */
static int choose(struct gossip_node *node, struct gossip_link *link)
{
	struct catalog_span amendment;
	int r;

	if (link->amendment_told >= catalog_charter_number(node->charter))
		return -ENOENT;
	amendment = catalog_charter_amendment(node->charter, link->amendment_told + 1);
	r = catalog_buffer_append(&link->saying, amendment.bytes, amendment.len);
	if (r == 0)
		link->saying_number = ++link->amendment_told;
	return r;
}

void gossip_amend_say(struct gossip_node *node, struct gossip_link *link)
{
	while (gossip_link_carries_charter(link) &&
	       gossip_frame_writer_waiting(link->writer) < WAITING_MAX) {
		int r = link->saying.len > 0 ? 0 : choose(node, link);

		if (r == -ENOENT)
			return;
		if (r == 0)
			say_part(link);
		else
			gossip_link_close(link, GOSSIP_BOOK_FAILED, "out of memory");
	}
}

/* --- hearing --------------------------------------------------------------------------------- */

static void heard_of(struct gossip_link *link, uint64_t number)
{
	if (link->amendment < number)
		link->amendment = number;
	/* On another course it may have another of that number. */
	if (link->amendment_told < number && !link->is_astray)
		link->amendment_told = number;
}

/* What a buffer of so many bytes takes: they double. */
static size_t room_of(size_t len)
{
	size_t room = 64;

	while (room < len)
		room *= 2;
	return room;
}

/* Whether a part can be held with all else that the peer makes us hold. */
static bool has_room(const struct gossip_node *node, const struct gossip_link *link,
		     const struct gossip_amendment *amendment)
{
	size_t limit = node->options.peer_bytes_max - GOSSIP_LINK_BYTES_MAX;
	size_t held = gossip_pull_bytes(node->pull, link->id) + link->judged +
		      link->rival.branch.room + room_of(amendment->len_all);

	if (link->amendments.len > 0) /* then it is put behind those */
		held += room_of(link->amendments.len + amendment->len_all);
	return held <= limit;
}

/* A whole one goes to those that wait to be judged. */
static int take_part(struct gossip_link *link, const struct gossip_amendment *amendment)
{
	int r = catalog_buffer_append(&link->amending, amendment->part.bytes, amendment->part.len);

	if (r != 0 || link->amending.len < amendment->len_all)
		return r;
	if (link->amendments.len == 0) {
		link->amendments = link->amending;
		link->amending = (struct catalog_buffer){0};
		return 0;
	}
	r = catalog_buffer_append(&link->amendments, link->amending.bytes, link->amending.len);
	catalog_buffer_close(&link->amending);
	return r;
}

/* What a peer and we said to each other of logs is as of a charter that one of us goes by no more.
 */
static void forget_said(struct gossip_node *node, struct gossip_link *link)
{
	for (size_t log = 0; log < node->log_count; log++) {
		struct gossip_pull_known *known = gossip_pull_known(node->pull, link->id, log);

		*known = (struct gossip_pull_known){.pushed = known->pushed, .bar = known->bar};
		link->told_of[log] =
			(struct gossip_link_told){.delivery = link->told_of[log].delivery};
		link->compared[log] = 0;
	}
	catalog_buffer_close(&link->push.wire); /* a cut-off may have revoked its entries */
	link->exchange_ms = 0; /* at once */
	link->exchange_pause_ms = 0;
	link->is_comparing = false; /* a request under another charter is ignored */
}

void gossip_amend_arrived(struct gossip_node *node, struct gossip_link *link,
			  const struct gossip_amendment *amendment, uint64_t now_ms)
{
	if (amendment->len_all == 0) {
		struct gossip_course course;

		memcpy(course.bytes, amendment->part.bytes, sizeof course.bytes);
		/* Its logs may have stepped back since it told of them. */
		if (link->amendment < amendment->number && link->is_joined)
			forget_said(node, link);
		heard_of(link, amendment->number);
		gossip_course_heard(node, link, amendment->number, &course);
		return;
	}
	if (amendment->at != link->amending.len) {
		gossip_link_close(link, GOSSIP_BOOK_MISBEHAVED,
				  "amendment parts received out of order");
		return;
	}
	if (!has_room(node, link, amendment)) {
		gossip_link_close(link, GOSSIP_BOOK_CLOSED, "too many pending amendments");
		return;
	}
	if (take_part(link, amendment) != 0) {
		gossip_link_close(link, GOSSIP_BOOK_FAILED, "out of memory");
		return;
	}
	gossip_pull_elsewhere(node->pull, link->id, gossip_link_amending(link));
	set_deadline(link, now_ms);
	if (link->amending.len > 0)
		return;
	/* If both nodes adopted this amendment at once, the peer may have announced checkpoints
	 * since our adoption that its own has now revoked. */
	if (link->amendment < amendment->number && amendment->number <= node->amendment &&
	    link->is_joined)
		forget_said(node, link);
	heard_of(link, amendment->number);
	if (link->delivered < amendment->number)
		link->delivered = amendment->number;
}

void gossip_amend_begin(struct gossip_node *node)
{
	for (size_t i = 0; i < node->link_count; i++) {
		size_t next = (node->amend_turn + i) % node->link_count;
		struct gossip_link *link = node->links[next];
		struct gossip_job *job;

		/* Also what it said before it closed: perhaps that our member was expelled. */
		if (link->amendments.len == 0)
			continue;
		job = gossip_job_new(GOSSIP_JOB_AMEND);
		if (job == NULL)
			return; /* they wait */
		job->link = link->id;
		job->wire = link->amendments;
		link->amendments = (struct catalog_buffer){0};
		job->rival = link->rival;
		link->rival.branch = (struct catalog_buffer){0};
		link->judged = job->wire.room + job->rival.branch.room;
		node->amend_turn = next + 1;
		gossip_work_hand_out(node, job);
		return;
	}
}

/* --- taking ---------------------------------------------------------------------------------- */

/* More logs, in the charter's order: those that there were stay where they are. */
static int grow(struct gossip_node *node)
{
	size_t count = catalog_charter_member_count(node->charter);
	struct gossip_standing *logs = reallocarray(node->logs, count + 1, sizeof *logs);
	int r;

	if (logs == NULL)
		return -ENOMEM;
	node->logs = logs;
	memset(logs + node->log_count, 0, (count + 1 - node->log_count) * sizeof *logs);
	if ((r = gossip_pull_grow(node->pull, count)) != 0 ||
	    (r = gossip_book_grow(node->book, node->charter, node->options.self)) != 0)
		return r;
	for (size_t i = 0; i < node->link_count && r == 0; i++)
		r = gossip_link_grow(node->links[i], count);
	if (r == 0)
		node->log_count = count;
	return r;
}

void gossip_amend_report(struct gossip_node *node, struct gossip_link *link)
{
	struct gossip_message known = {.kind = GOSSIP_MESSAGE_AMENDMENT};
	struct gossip_course course;

	known.as.amendment.number = node->amendment;
	known.as.amendment.part = (struct catalog_span){course.bytes, sizeof course.bytes};
	gossip_course_of(node, node->amendment, &course);
	if (link->amendment >= known.as.amendment.number)
		gossip_link_say(link, &known);
	else
		gossip_amend_say(node, link);
}

/* What was said of logs by another charter is said anew. */
static void begin_anew(struct gossip_node *node, uint64_t now_ms)
{
	for (size_t i = 0; i < node->log_count; i++)
		gossip_pull_reset(node->pull, i);
	for (size_t i = 0; i < node->link_count; i++) {
		struct gossip_link *link = node->links[i];

		if (!is_greeted(link) || !link->is_joined)
			continue;
		if (!link->is_counted) { /* its hello came after the charter, and before this */
			link->is_counted = gossip_book_linked(node->book, link->member, 1);
			if (link->is_leaf)
				gossip_pull_leaf(node->pull, link->id,
						 gossip_node_position(node, link->member));
		}
		gossip_course_amended(node, link);
		gossip_amend_report(node, link);
		forget_said(node, link);
		link->exchange_ms = now_ms;
		link->is_excused = false;
		while (link->want_count > 0) { /* it may be of what is no more */
			struct gossip_message none = {.kind = GOSSIP_MESSAGE_NONE,
						      .as.none = link->wants[0].request};

			gossip_link_drop_want(link, 0);
			gossip_link_say(link, &none);
		}
	}
	node->is_told = false;
	node->is_judge_due = true; /* a member may have been suspended or expelled */
}

int gossip_amend_take(struct gossip_node *node, uint64_t now_ms)
{
	struct gossip_action action = {.kind = GOSSIP_ACTION_AMENDED};
	uint64_t number = catalog_charter_number(node->charter);
	struct catalog_hash hash = *catalog_charter_head(node->charter);
	int r = grow(node);

	if (r == 0)
		r = gossip_node_look(node);
	if (r != 0)
		return r;
	/* Should it change course meanwhile, these two are of no charter, which is seen. */
	node->amendment = number;
	node->amendment_hash = hash;
	gossip_confirm_adopted(node);
	gossip_pace_amended(node);
	begin_anew(node, now_ms);
	gossip_node_queue(node, &action);
	return 0;
}

void gossip_amend_done(struct gossip_node *node, struct gossip_job *job, uint64_t now_ms)
{
	struct gossip_link *link = gossip_node_link(node, job->link);

	if (link != NULL) {
		if (job->outcome == -EPROTO ||
		    !catalog_hash_equal(&job->rival.last, &link->rival.last))
			gossip_course_doubt(node, link);
		link->rival = job->rival;
		job->rival.branch = (struct catalog_buffer){0};
		link->judged = 0;
		gossip_pull_elsewhere(node->pull, link->id, gossip_link_amending(link));
	}
	switch (job->outcome) {
	case 0:
	case -EAGAIN:          /* the next greeting brings those before it */
	case -EPROTO:          /* of a course that another counts beside */
	case -ENOTUNIQ: break; /* gossip/course tells of it */
	case -EPROTONOSUPPORT: gossip_node_notice(node, "%s", job->why); break;
	case -EBADMSG:
	case -E2BIG:
	case -EKEYREJECTED:
		if (link != NULL)
			gossip_link_close(link, GOSSIP_BOOK_MISBEHAVED, "%s", job->why);
		break;
	default:
		gossip_work_trouble(node, "applying an amendment", job->outcome, now_ms);
		if (link != NULL) /* it tells that but once; the next greeting brings it again */
			gossip_link_close(link, GOSSIP_BOOK_FAILED, "cannot store an amendment");
		break;
	}
	if (catalog_charter_number(node->charter) == node->amendment)
		return;
	if (gossip_amend_take(node, now_ms) != 0)
		gossip_work_trouble(node, "applying an amendment", -ENOMEM, now_ms);
}
