/* tools/command/charter/consequences.h - reports what an expulsion or a delisting leaves visible.
 */
#ifndef TOOLS_COMMAND_CHARTER_CONSEQUENCES_H
#define TOOLS_COMMAND_CHARTER_CONSEQUENCES_H

#include "catalog/ledger/charter/charter.h"
#include "node/ask/client.h"
#include "tools/command/call.h"

/* Find the consequences of an amendment's changes before it is adopted.  *ret_consequences, which
 * the caller frees, is NULL unless it suspends, expels or delists, and otherwise a map:
 *
 *   remaining    [{member, listings}]: expelled members whose listings stay visible
 *   shown_by     [{member, version}]: expelled members, whose nodes will not get a delisting; null
 *                if the amendment delists nothing
 *   not_found    [{member, id}]: delisted ids that have no current listing on this node
 *   edition      the federation's edition after the amendment
 *   cut_off      "latest" or "fixed"; only for a suspension or expulsion
 *
 * Also prints the warnings of tools_seats_review().  Returns 0 or an exit status. */
int tools_charter_consequences_find(const struct tools_call *call,
				    const struct catalog_charter *charter,
				    struct node_client *client, struct catalog_span changes,
				    struct catalog_value **ret_consequences);

/* Print them as text.  NULL prints nothing. */
void tools_charter_consequences_print(const struct tools_call *call,
				      const struct catalog_value *consequences);

/* Print the "warnings" of an answer on standard error.  Returns whether there are any. */
bool tools_charter_consequences_warn(const struct tools_call *call,
				     const struct catalog_value *answer);

#endif
