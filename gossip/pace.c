/* gossip/pace.c - a tool that publishes without end must not have a thousand nodes pass on each of
 * its checkpoints.  So every node gives every log turns.  Our own is gathered here before anybody
 * hears of it; others' are paced again, for a member's node may be changed not to do so.  They have
 * twice as many turns at once: what was sent in its turn and comes bunched passes at once.
 *
 * Only what is told is paced.  Whatever a peer tells is taken, and may be signed as fast as a disk
 * writes.
 *
 * Entries of one publishing that are signed in many checkpoints leave most of the turns: so what
 * ends it is told at once. */
#include "gossip/pace.h"

#include <sys/param.h>

#include "catalog/base/count.h"
#include "gossip/state.h"

static uint64_t turn_ms(const struct gossip_node *node, const struct gossip_standing *log)
{
	uint64_t seconds = catalog_charter_profile(node->charter)->checkpoint_seconds;

	if (log->is_urgent)
		return 1000;
	return (seconds > 0 ? seconds : GOSSIP_PACE_S) * 1000;
}

static unsigned burst_of(const struct gossip_node *node, const struct gossip_standing *log)
{
	return log->index == node->options.self ? GOSSIP_PACE_TURNS : 2 * GOSSIP_PACE_TURNS;
}

/* A charter that lets turns come sooner counts for those that were used before it, too. */
static void shorten(const struct gossip_node *node, struct gossip_standing *log, uint64_t now_ms)
{
	uint64_t turns = burst_of(node, log);

	if (log->paced_ms > now_ms + turns * turn_ms(node, log))
		log->paced_ms = now_ms + turns * turn_ms(node, log);
}

/* When a log that may use so many turns at once has the next. */
static uint64_t next_ms(const struct gossip_node *node, const struct gossip_standing *log,
			unsigned turns)
{
	uint64_t credit_ms = (turns - 1) * turn_ms(node, log);

	return log->paced_ms > credit_ms ? log->paced_ms - credit_ms : 0;
}

static unsigned turns_of(const struct gossip_node *node, const struct gossip_standing *log)
{
	return log->index == node->options.self && node->is_publishing ? GOSSIP_PACE_RUN_TURNS
								       : burst_of(node, log);
}

/* Whoever asks where its own log stands must hear it at once; and no witness signs what it does not
 * know. */
static bool is_awaited(const struct gossip_node *node, const struct gossip_link *link,
		       const struct gossip_standing *log)
{
	return link->named_by == log->index ||
	       (log->index == node->options.self && node->gathering.is_on);
}

bool gossip_pace_may_tell(struct gossip_node *node, const struct gossip_link *link, size_t i,
			  uint64_t now_ms, uint64_t *due_ms)
{
	struct gossip_standing *log = &node->logs[i];
	uint64_t at_ms;

	shorten(node, log, now_ms);
	at_ms = next_ms(node, log, turns_of(node, log));
	if (log->status.target_size > log->told_size) {
		if (is_awaited(node, link, log))
			return true;
		if (now_ms < at_ms) {
			if (at_ms < *due_ms)
				*due_ms = at_ms;
			return false;
		}
		log->paced_ms = (log->paced_ms > now_ms ? log->paced_ms : now_ms) + turn_ms(node, log);
	}
	log->told_size = log->status.target_size;
	return true;
}

void gossip_pace_amended(struct gossip_node *node)
{
	const struct catalog_council *council = catalog_charter_council(node->charter);

	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(node->charter, &council->keys[i]);
		size_t log = member != NULL ? gossip_node_position(node, member->index)
					    : node->log_count;

		if (log < node->log_count)
			node->logs[log].paced_ms = 0;
	}
}

void gossip_pace_set_urgent(struct gossip_node *node, const uint32_t *members, size_t count)
{
	for (size_t i = 0; i < node->log_count; i++) {
		struct gossip_standing *log = &node->logs[i];
		bool is_urgent = false;

		for (size_t k = 0; k < count && !is_urgent; k++)
			is_urgent = members[k] == log->index;
		if (is_urgent && !log->is_urgent)
			log->paced_ms = 0;
		log->is_urgent = is_urgent;
	}
}

void gossip_pace_list_waits(const struct gossip_node *node, uint64_t now_ms,
			    struct gossip_pace_waits *ret_waits)
{
	size_t count = 0;

	for (size_t i = 0; i < node->log_count && count < COUNT(ret_waits->items); i++) {
		const struct gossip_standing *log = &node->logs[i];
		uint64_t at_ms = log->paced_ms > now_ms ? next_ms(node, log, burst_of(node, log)) : 0;

		if (at_ms <= now_ms)
			continue;
		ret_waits->items[count].member = log->index;
		ret_waits->items[count++].ms = MIN(at_ms - now_ms, turn_ms(node, log));
	}
	ret_waits->count = count;
}

bool gossip_pace_gathers(const struct gossip_node *node)
{
	size_t own = gossip_node_position(node, node->options.self);

	return own < node->log_count &&
	       node->logs[own].status.target_size > node->logs[own].told_size;
}
