/* tools/command/seats.h - warns about the weaknesses of a council. */
#ifndef TOOLS_COMMAND_SEATS_H
#define TOOLS_COMMAND_SEATS_H

#include "catalog/ledger/charter/charter.h"
#include "node/ask/client.h"
#include "node/health/seats.h"
#include "tools/command/call.h"

/* Warn on standard error about the council of a new charter. */
void tools_seats_warn(const struct tools_call *call, const struct catalog_charter *charter);

/* Likewise for the council that results from valid changes.  With --online, also warn if too few
 * seats can write ballots.  Prints nothing with --json.  Returns 0 or an exit status. */
int tools_seats_review(const struct tools_call *call, const struct catalog_charter *charter,
		       struct node_client *client, struct catalog_span changes);

#endif
