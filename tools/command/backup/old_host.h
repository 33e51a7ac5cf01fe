/* tools/command/backup/old_host.h - keeps a drill from stopping the host that it copies.
 *
 * A node that is restored on another machine takes over the off-site backups, and emails every
 * hosted member.  Before such a restore, the backup's public URL is therefore asked for its status.
 * The answer is not authenticated, so it can only demand a confirmation, and never forbids a
 * restore.
 */
#ifndef TOOLS_COMMAND_BACKUP_OLD_HOST_H
#define TOOLS_COMMAND_BACKUP_OLD_HOST_H

#include "tools/command/operate/keys.h"

/* If the backup's member answers at its public URL, read a confirmation from standard input.
 * Returns an exit status if that is missing, and otherwise 0, also without an answer. */
int tools_old_host_check(const struct tools_call *call, const char *backup,
			 const struct tools_keys *keys);

#endif
