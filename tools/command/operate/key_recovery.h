/* tools/command/operate/key_recovery.h - moves a member key between a node directory and a recovery
 * file: `fedcat key export`, and the recovery file of `fedcat init --key`. */
#ifndef TOOLS_COMMAND_OPERATE_KEY_RECOVERY_H
#define TOOLS_COMMAND_OPERATE_KEY_RECOVERY_H

#include "catalog/ledger/charter/charter.h"
#include "tools/command/call.h"

int tools_key_recovery_export(const struct tools_call *call);

/* If path is a recovery file, check it against the charter, ask for the passphrase and decrypt the
 * key.  The caller ends *ret_secret with node_keyfile_free(); it stays NULL for any other file.
 * Returns 0 or an exit status. */
int tools_key_recovery_open(const struct tools_call *call, const char *path,
			    const struct catalog_charter *charter,
			    struct catalog_secret **ret_secret);

#endif
