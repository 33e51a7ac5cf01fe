/* tools/editor/erasure/follower.h - applies the erasures in the logs of the node's member and of
 * hosted members to their drafts, attached files and the inbox.  Once an hour, it also deletes the
 * attached files whose retention has ended.
 *
 * No position is saved: each start reads the whole log, which also covers restored files.  While
 * the store is unchanged, a tick makes one request, whatever the number of members.
 *
 * Threads  one caller at a time.
 */
#ifndef TOOLS_EDITOR_ERASURE_FOLLOWER_H
#define TOOLS_EDITOR_ERASURE_FOLLOWER_H

#include "tools/command/activity.h"
#include "tools/editor/http/tenants.h"

/* Set the first two members, which are borrowed, and zero the rest. */
struct editor_follower {
	struct editor *host;
	struct editor_tenants *tenants;
	struct editor_charter *charter;
	struct editor_followed *logs; /* one for each member of the charter */
	struct tools_activity activity;
};

/* Read new entries and clean the copies.  Failures are logged, and retried by later calls. */
void editor_follower_tick(struct editor_follower *follower);
void editor_follower_close(struct editor_follower *follower);

#endif
