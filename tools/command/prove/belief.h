/* tools/command/prove/belief.h - whom a command that verifies shall believe: a charter, or the holder of a key.
 */
#ifndef TOOLS_COMMAND_PROVE_BELIEF_H
#define TOOLS_COMMAND_PROVE_BELIEF_H

#include "catalog/ledger/publish/receipt.h"
#include "tools/command/call.h"

struct tools_belief {
	struct catalog_receipt_trust trust;
	struct catalog_charter *charter; /* owned */
	struct catalog_hash federation;
	struct catalog_key key;
};

/* Read --charter, --key and --federation into belief, which is zeros before and which the caller
 * ends with tools_belief_close(), also when this fails.  If neither --charter nor --key is
 * given, the caller may set a charter to use instead of the node's.  Returns 0 or an exit status. */
int tools_belief_read(const struct tools_call *call, struct tools_belief *belief);
void tools_belief_close(struct tools_belief *belief);

#endif
