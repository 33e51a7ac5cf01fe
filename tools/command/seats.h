/* tools/command/seats.h - finds weaknesses of a council, and warns about them. */
#ifndef TOOLS_COMMAND_SEATS_H
#define TOOLS_COMMAND_SEATS_H

#include "catalog/ledger/charter/charter.h"
#include "node/ask/client.h"
#include "tools/command/call.h"

/* A format for the threshold and the number of seats. */
#define TOOLS_SEATS_MINORITY                                                                       \
	"a threshold of %u of %zu is not a majority, so two parts of the council can adopt "       \
	"conflicting amendments"

/* The member that has this key or, as far as the charter records it, had it; else NULL. */
const struct catalog_member *tools_seats_owner(const struct catalog_charter *charter,
					       const struct catalog_key *key);

/* The first expelled member with a seat, or NULL. */
const struct catalog_member *tools_seats_expelled(const struct catalog_charter *charter,
						  const struct catalog_council *council);

/* Whether two disjoint sets of seats meet the threshold.  One member with a spare key is exempt. */
bool tools_seats_can_split(const struct catalog_charter *charter);

/* Warn on standard error about the council of a new charter. */
void tools_seats_warn(const struct tools_call *call, const struct catalog_charter *charter);

/* Likewise for the council that results from valid changes.  With --online, also warn if too few
 * seats can write ballots.  Prints nothing with --json.  Returns 0 or an exit status. */
int tools_seats_review(const struct tools_call *call, const struct catalog_charter *charter,
		       struct node_client *client, struct catalog_span changes);

/* Whether a member in the response to "members" reports an edition without ballots. */
bool tools_seats_is_outdated(const struct catalog_value *member);

#endif
