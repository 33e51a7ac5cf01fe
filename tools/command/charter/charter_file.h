/* tools/command/charter/charter_file.h - reads a complete charter file, which every node stores and
 * serves.
 */
#ifndef TOOLS_COMMAND_CHARTER_CHARTER_FILE_H
#define TOOLS_COMMAND_CHARTER_CHARTER_FILE_H

#include "tools/command/call.h"

/* Read and verify the charter in the file at path, which the caller owns; NULL if the file holds
 * something else.  ret_bytes, which is empty, gets what it holds: a pipe can be read only once.
 * Returns 0 or an exit status. */
int tools_charter_charter_file_read(const struct tools_call *call, const char *path,
				    struct catalog_buffer *ret_bytes,
				    struct catalog_charter **ret_charter);

/* Hand the node what the charter decides that it does not know, and print what came of it: for one
 * that no other node can tell.  path names the charter.  Returns 0 or an exit status. */
int tools_charter_charter_file_submit(const struct tools_call *call, const char *path,
				      const struct catalog_charter *charter);

#endif
