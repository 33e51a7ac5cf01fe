/* tools/command/charter/charter_edition.h - `fedcat charter propose --edition`: lists the members
 * whose nodes do not support the edition.
 */
#ifndef TOOLS_COMMAND_CHARTER_CHARTER_EDITION_H
#define TOOLS_COMMAND_CHARTER_CHARTER_EDITION_H

#include "catalog/ledger/charter/charter.h"
#include "node/ask/client.h"
#include "tools/command/call.h"

/* Read --edition, and name the members whose nodes do not support it according to their logs.  If
 * one may be an edition 1 node, --yes is required.  Edition 4 also requires it while a seat reports
 * an older version or a motion is open.  *ret_edition is the current edition if
 * --edition names that or an older one.  Returns 0 or an exit status. */
int tools_charter_edition_read(const struct tools_call *call, const struct catalog_charter *charter,
			       struct node_client *client, unsigned *ret_edition);

/* Report that the requested edition is enabled already.  Returns 0 or an exit status. */
int tools_charter_edition_print_unchanged(const struct tools_call *call,
					  const struct catalog_charter *charter);

/* Check that the federation uses at least this edition.  If not, fail with a message that says how
 * to enable it; `what` names the command or option, as in "fedcat member set".  Returns 0 or an
 * exit status. */
int tools_charter_edition_require(const struct tools_call *call,
				  const struct catalog_charter *charter, unsigned edition,
				  const char *what);

#endif
