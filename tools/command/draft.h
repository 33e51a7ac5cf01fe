/* tools/command/draft.h - a directory that others may start a node in is there as a whole, or not at all.
 *
 * Functions with a call return 0, or an exit status (enum tools_exit) after saying what went wrong.
 */
#ifndef TOOLS_COMMAND_DRAFT_H
#define TOOLS_COMMAND_DRAFT_H

#include "catalog/base/buffer.h"
#include "catalog/ledger/proof/checkpoint.h"
#include "gossip/noise.h"
#include "node/home/datadir.h"
#include "tools/command/call.h"

/* Take slashes off the end of path, and refuse what no directory can be made of. */
int tools_draft_check(const struct tools_call *call, char *path);

/* Begin the directory that path, which was checked, shall be.  The caller fills it and ends it with
 * tools_draft_end(). */
int tools_draft_begin(const struct tools_call *call, const char *path,
		      char ret_draft[NODE_DATADIR_PATH_BYTES]);

/* Write the charter below dir, and the keys that are not NULL: of the member, of the node.  Returns
 * as node_datadir_write(). */
int tools_draft_write(const char *dir, struct catalog_span charter,
		      const struct catalog_secret *secret, const struct gossip_noise_secret *node,
		      struct node_error *ret_error);

/* Have the draft be path; remove it if that fails, or if filling it did: filled is what that
 * returned, and error what it said. */
int tools_draft_end(const struct tools_call *call, const char *draft, const char *path, int filled,
		    const struct node_error *error);

#endif
