#include "gossip/unserved.h"

#include "gossip/state.h"

#define REFUSALS_MIN 3 /* a single refusal is normal while an amendment or an erasure spreads */

static bool is_unserved(const struct gossip_node *node, size_t log)
{
	const struct catalog_log_status *status = &node->logs[log].status;
	bool is_refused = false;

	if (status->health != CATALOG_LOG_GOOD || status->size == status->target_size)
		return false;
	for (size_t i = 0; i < node->link_count; i++) {
		const struct gossip_link *link = node->links[i];
		const struct gossip_pull_known *known =
			gossip_pull_known(node->pull, link->id, log);

		if (known == NULL || (link->is_leaf && link->member != node->logs[log].index))
			continue;
		if (known->refusals >= REFUSALS_MIN)
			is_refused = true;
		else if (known->held >= status->target_size)
			return false;
	}
	return is_refused;
}

size_t gossip_unserved_list(const struct gossip_node *node, size_t max, uint32_t *ret_members)
{
	size_t count = 0;

	for (size_t log = 0; log < node->log_count && count < max; log++)
		if (is_unserved(node, log))
			ret_members[count++] = node->logs[log].index;
	return count;
}
