#include "node/health/turns.h"

#include <inttypes.h>
#include <stdio.h>

#include "catalog/base/value_get.h"

static bool is_set(const struct catalog_value *work, const char *key)
{
	return work != NULL && catalog_value_type(work) == CATALOG_VALUE_MAP &&
	       catalog_value_get_bool(work, key);
}

bool node_turns_is_full(const struct catalog_value *status, char ret_text[NODE_TURNS_TEXT_BYTES])
{
	const struct catalog_value *work = catalog_value_get(status, "work");

	if (!is_set(work, "full"))
		return false;
	(void)snprintf(
		ret_text, NODE_TURNS_TEXT_BYTES,
		"members were turned away in the last ten minutes (incoming-links is %" PRIu64
		"); %" PRIu64 " waiting for a turn, the longest for %" PRIu64
		" s (since start-up: %" PRIu64 " connections refused, %" PRIu64 " rotated)",
		catalog_value_get_count(work, "slots"),
		catalog_value_get_count(work, "members_waiting"),
		catalog_value_get_count(work, "longest_wait_s"),
		catalog_value_get_count(work, "links_refused"),
		catalog_value_get_count(work, "links_rotated")); /* it fits */
	return true;
}

bool node_turns_is_turned_away(const struct catalog_value *status)
{
	return is_set(catalog_value_get(status, "work"), "turned_away");
}
