/* tools/command/backup/facts.h - the file in which a backup describes itself, for the next backup
 * and for fedcat-offsite, which sees nothing else of the node.  For example:
 *
 *   verified 1798761600               when all attached files were last read
 *   tag fedcat-3f9c1a7be02d4c55-nbs   the federation and member, which mark the node's snapshots
 *   id 1c9e04b2                       random; it is part of the upload's mark
 *   restored 77a10d4e                 the id of a backup that was restored since the last upload
 *   lost-key museum                   this member's kept key is missing or damaged
 *   unchecked-keys                    fedcatd was not running, so no key was decrypted
 */
#ifndef TOOLS_COMMAND_BACKUP_FACTS_H
#define TOOLS_COMMAND_BACKUP_FACTS_H

#include "tools/command/operate/keys.h"

/* Describe a new backup of the node in dir, and warn of each lost key.  Returns 0, or an error with
 * a message. */
int tools_facts_write(const struct tools_call *call, const char *dir, const char *backup,
		      const struct tools_keys *keys, int64_t verified_s,
		      struct node_error *ret_error);

/* The time of "verified"; 0 if it is unknown. */
int64_t tools_facts_verified(const char *backup);

bool tools_facts_has_lost_key(const char *backup, const char *member);

/* Tell fedcat-offsite which backup was restored in dir, and end an alert that asked for it.  After
 * a failure, the alert stays or returns. */
void tools_facts_note_restored(const char *backup, const char *dir);

/* After a restore, warn of the keys that the backup is known to lack. */
void tools_facts_warn(const struct tools_call *call, const char *backup, bool is_new_machine);

#endif
