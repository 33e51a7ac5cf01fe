#include "tools/editor/erasure/backup.h"

#include <errno.h>

#include "node/home/state.h"
#include "tools/command/backup/backup.h"
#include "tools/editor/draft/erased.h"
#include "tools/editor/inbox/store.h"

static int clean(const char *dir, const struct node_erasures *set)
{
	int r = 0;

	for (const struct node_state *state = node_state_table; r == 0 && state->pattern != NULL;
	     state++) {
		if ((state->flags & NODE_STATE_HOSTED) != 0)
			continue; /* dir is that of one member */
		if (state->format == NODE_STATE_INBOX)
			r = editor_inbox_erase(dir, set);
		if (state->format == NODE_STATE_DRAFTS &&
		    (r = editor_erased_clean_copy(dir, set)) == -EBUSY)
			r = 0;
	}
	return r;
}

int editor_backup_run(const struct tools_call *call)
{
	return tools_command_backup_run(call, clean);
}
