#include "tools/command/seats.h"

#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/council/votes.h"

static void warn(const struct tools_call *call, const struct catalog_charter *charter,
		 const struct catalog_council *council, struct catalog_span changes)
{
	const struct catalog_member *expelled = node_seats_expelled(charter, council);

	if (node_seats_can_split(charter, council, changes))
		tools_terminal_say(&call->err,
				   "Warning: " NODE_SEATS_MINORITY "; use --threshold %zu.",
				   council->threshold, council->count, council->count / 2 + 1);
	if (expelled != NULL)
		tools_terminal_say(&call->err,
				   "Warning: %s is expelled but still has a council seat; remove "
				   "it with --expel %s.",
				   expelled->name, expelled->name);
}

void tools_seats_warn(const struct tools_call *call, const struct catalog_charter *charter)
{
	warn(call, charter, catalog_charter_council(charter), (struct catalog_span){0});
}

static bool writes_ballots(const struct catalog_member *member, const struct catalog_value *members)
{
	const struct catalog_value *fields;
	const char *state;

	if (member == NULL || member->standing != CATALOG_STANDING_MEMBER)
		return false;
	fields = catalog_values_find(members, "name", member->name);
	state = catalog_value_get_text(fields, "state");
	return catalog_value_get_bool(fields, "has_node") && strcmp(state, "forked") != 0 &&
	       strcmp(state, "broken") != 0;
}

/* Returns whether it warned.  An incoming key signs without ballots. */
static bool warn_of_ballots(const struct tools_call *call, const struct catalog_charter *charter,
			    const struct catalog_council *council, const char *name,
			    const struct catalog_value *members)
{
	size_t count = 0;

	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_key *key = &council->keys[i];

		count += !catalog_votes_has_seat(catalog_charter_council(charter), key) ||
			 writes_ballots(catalog_charter_member_with_key(charter, key), members);
	}
	if (count >= council->threshold)
		return false;
	tools_terminal_say(&call->err,
			   "Warning: the %s needs %u of its seats, but only %zu can sign online. "
			   "Spare keys and hosted, suspended or forked members cannot. An "
			   "amendment file is needed: repeat the command without --online.",
			   name, council->threshold, count);
	return true;
}

int tools_seats_review(const struct tools_call *call, const struct catalog_charter *charter,
		       struct node_client *client, struct catalog_span changes)
{
	const struct catalog_council *current = catalog_charter_council(charter);
	struct catalog_council next;
	const struct catalog_value *members;
	struct catalog_value *answer = NULL;
	int status;

	if (call->json)
		return 0;
	catalog_votes_council(charter, changes, &next);
	warn(call, charter, &next, changes);
	if (current->threshold == 1 &&
	    (next.threshold > 1 || tools_call_option(call, "council") != NULL))
		tools_terminal_say(&call->err,
				   "Any one key of the current council can sign a rival of this "
				   "amendment, even after the handover. Once it is in force, run "
				   "'fedcat key rotate', then destroy the old key and any spare "
				   "council key that no longer has a seat.");
	if (tools_call_option(call, "online") == NULL)
		return 0;
	status = tools_call_ask(call, client, tools_call_request("members"), &answer);
	members = catalog_value_get(answer, "members");
	if (status == 0 && !warn_of_ballots(call, charter, current, "council", members))
		warn_of_ballots(call, charter, &next, "new council", members);
	catalog_value_free(answer);
	return status;
}
