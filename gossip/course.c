/* gossip/course.c - a council that signs two amendments of one number can send two nodes on
 * different courses.  Both hear of both and keep to the one that counts (catalog/charter_store).
 *
 * Nodes compare a digest of their charters, which is in every hello.  Where it differs each sends
 * its trail: some of the amendments that its charter goes through, so that the other finds the last
 * that they have in common and sends what comes after.  A node sends only its own branch, because a
 * new node would adopt the rival.
 *
 * A node whose charter changes course knows members that are none.  It ends and begins anew. */
#include <string.h>

#include "gossip/state.h"

#define TRAILS_MAX 32 /* of one link: nobody honest has so much to say */

void gossip_course_of(const struct gossip_node *node, uint64_t number,
		      struct gossip_course *ret_course)
{
	const struct catalog_hash *hash = catalog_charter_hash(node->charter, number);
	struct catalog_hash digest = {0};

	if (hash != NULL) /* else it has changed course this moment */
		catalog_hash_of(hash->bytes, sizeof hash->bytes, &digest);
	memcpy(ret_course->bytes, digest.bytes, sizeof ret_course->bytes);
}

/* --- trails ----------------------------------------------------------------------------------- */

static void say_trail(struct gossip_node *node, struct gossip_link *link, bool is_answer)
{
	struct gossip_message message = {.kind = GOSSIP_MESSAGE_TRAIL};
	struct gossip_trail *trail = &message.as.trail;
	uint64_t at = catalog_charter_number(node->charter), step = 1;

	trail->is_answer = is_answer;
	while (trail->count < GOSSIP_MESSAGE_STEPS_MAX) {
		const struct catalog_hash *hash = catalog_charter_hash(node->charter, at);

		if (hash != NULL)
			trail->steps[trail->count++] = (struct gossip_step){at, *hash};
		if (at == 0)
			break;
		at -= step < at ? step : at;
		step *= 2;
	}
	link->has_trailed = true;
	gossip_link_say(link, &message);
}

void gossip_course_heard(struct gossip_node *node, struct gossip_link *link, uint64_t number,
			 const struct gossip_course *course)
{
	bool was_astray = link->is_astray;
	struct gossip_course ours;

	if (number > catalog_charter_number(node->charter))
		return; /* it can tell, and does */
	gossip_course_of(node, number, &ours);
	link->is_astray = memcmp(ours.bytes, course->bytes, sizeof ours.bytes) != 0;
	if (link->is_astray && (!link->has_trailed || !was_astray))
		say_trail(node, link, false);
}

/* A peer answers every trail with its branch, so a rival must not always cause a trail. */
void gossip_course_doubt(struct gossip_node *node, struct gossip_link *link)
{
	if (!link->has_trailed)
		say_trail(node, link, false);
}

void gossip_course_trail(struct gossip_node *node, struct gossip_link *link,
			 const struct gossip_trail *trail)
{
	uint64_t common = 0;

	if (++link->trails > TRAILS_MAX) {
		gossip_link_close(link, GOSSIP_BOOK_CLOSED, "too many charter comparisons");
		return;
	}
	link->is_astray = true;
	for (size_t i = 0; i < trail->count; i++) {
		const struct catalog_hash *ours =
			catalog_charter_hash(node->charter, trail->steps[i].number);

		if (ours == NULL || !catalog_hash_equal(ours, &trail->steps[i].hash))
			continue;
		/* Its newest is one of ours, or ours one of its. */
		if (i == 0 || trail->steps[i].number == catalog_charter_number(node->charter))
			link->is_astray = false;
		if (common < trail->steps[i].number)
			common = trail->steps[i].number;
	}
	link->ahead.number = 0;
	if (trail->count > 0 && trail->steps[0].number > node->amendment)
		link->ahead = trail->steps[0];
	link->amendment_told = common;
	if (!trail->is_answer)
		say_trail(node, link, true);
}

void gossip_course_amended(struct gossip_node *node, struct gossip_link *link)
{
	const struct catalog_hash *ours = catalog_charter_hash(node->charter, link->ahead.number);

	if (link->ahead.number > 0 && ours != NULL) {
		link->is_astray = !catalog_hash_equal(ours, &link->ahead.hash);
		link->ahead.number = 0;
	}
	if (!link->is_astray)
		link->has_trailed = false; /* the branches may separate here */
}

/* --- our own charter -------------------------------------------------------------------------- */

static void tell_of_conflicts(struct gossip_node *node)
{
	size_t count;
	const uint64_t *conflicts = catalog_charter_conflicts(node->charter, &count);

	if (count > node->conflict_count)
		gossip_node_notice(
			node,
			"CHARTER CONFLICT: the council signed two amendments numbered %llu; "
			"'fedcat charter conflict %llu' shows which one this node follows",
			(unsigned long long)conflicts[count - 1],
			(unsigned long long)conflicts[count - 1]);
	node->conflict_count = count;
}

bool gossip_course_look(struct gossip_node *node)
{
	struct gossip_action action = {.kind = GOSSIP_ACTION_TURNED};
	const struct catalog_hash *hash;

	if (node->has_turned)
		return false;
	tell_of_conflicts(node);
	hash = catalog_charter_hash(node->charter, node->amendment);
	if (hash != NULL && catalog_hash_equal(hash, &node->amendment_hash))
		return true;
	node->has_turned = true;
	for (size_t i = 0; i < node->link_count; i++)
		gossip_link_close(node->links[i], GOSSIP_BOOK_CLOSED,
				  "charter conflict resolved; restarting replication");
	gossip_node_queue(node, &action);
	return false;
}
