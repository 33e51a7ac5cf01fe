#include "node/health/seats.h"

#include <string.h>

#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/council/motion.h"

bool node_seats_need_every_key(const struct catalog_council *council)
{
	return council->count > 1 && council->threshold == council->count;
}

const struct catalog_member *node_seats_owner(const struct catalog_charter *charter,
					      const struct catalog_key *key)
{
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		struct catalog_charter_line line;

		for (size_t k = 0; catalog_charter_line(charter, member->index, k, &line) == 0; k++)
			if (memcmp(&line.key, key, sizeof *key) == 0)
				return member;
	}
	return NULL;
}

const struct catalog_member *node_seats_expelled(const struct catalog_charter *charter,
						 const struct catalog_council *council)
{
	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *member = node_seats_owner(charter, &council->keys[i]);

		if (member != NULL && member->standing == CATALOG_STANDING_EXPELLED)
			return member;
	}
	return NULL;
}

/* Count the seats that belong to members once the changes are in force. */
static size_t count_members(const struct catalog_charter *charter,
			    const struct catalog_council *council, struct catalog_span changes)
{
	struct catalog_change change;
	size_t count = 0;

	for (size_t i = 0; i < council->count; i++)
		count += node_seats_owner(charter, &council->keys[i]) != NULL;
	while (changes.len > 0 && catalog_amendment_next(&changes, &change, NULL) == 0) {
		if (change.verb == CATALOG_CHANGE_ADMIT)
			count += catalog_votes_has_seat(council, &change.as.admit.key);
		else if (change.verb == CATALOG_CHANGE_ROTATE)
			count += catalog_votes_has_seat(council, &change.as.move.key);
	}
	return count;
}

bool node_seats_can_split(const struct catalog_charter *charter,
			  const struct catalog_council *council, struct catalog_span changes)
{
	return council->threshold <= council->count / 2 &&
	       (council->count != 2 || count_members(charter, council, changes) != 1);
}

void node_seats_check(const struct catalog_charter *charter, struct node_finding *findings)
{
	const struct catalog_council *council = catalog_charter_council(charter);
	const struct catalog_member *expelled = node_seats_expelled(charter, council);

	if (node_seats_can_split(charter, council, (struct catalog_span){0}))
		NODE_FINDING_ADVISE(
			findings, MAJORITY,
			"Ask the council to run 'fedcat charter propose --threshold N'.",
			NODE_SEATS_MINORITY, council->threshold, council->count);
	else if (node_seats_need_every_key(council))
		NODE_FINDING_ADVISE(
			findings, MAJORITY,
			"Add a seat or a spare key with 'fedcat charter propose --council'.",
			NODE_SEATS_EVERY_KEY);
	if (expelled != NULL)
		NODE_FINDING_ADVISE(
			findings, EXPELLED,
			"Ask the council to run 'fedcat charter propose --expel NAME' again.",
			"%s is expelled but still has a council seat", expelled->name);
	if (!catalog_motion_is_enabled(charter))
		NODE_FINDING_ADVISE(
			findings, EDITION, "Ask the council to " CATALOG_MOTION_ENABLING ".",
			"in edition %u, the council cannot vote, or change members or keys",
			catalog_charter_edition(charter));
}
