/* tools/command/charter/charter_file.h - reads a complete charter file, which every node stores and
 * serves.
 */
#ifndef TOOLS_COMMAND_CHARTER_CHARTER_FILE_H
#define TOOLS_COMMAND_CHARTER_CHARTER_FILE_H

#include "tools/command/call.h"

/* Read and verify the charter at path.  The caller owns *ret_charter, which is NULL if the file is
 * not a charter.  ret_bytes must be empty and receives the contents, since a pipe can be read only
 * once.  Returns 0 or an exit status. */
int tools_charter_charter_file_read(const struct tools_call *call, const char *path,
				    struct catalog_buffer *ret_bytes,
				    struct catalog_charter **ret_charter);

/* The request that submits amendments, honouring --force.  NULL when out of memory. */
struct catalog_value *tools_charter_charter_file_request(const struct tools_call *call,
							 struct catalog_span amendments);

/* Submit the charter's amendments that the node lacks and print the result, for a node that cannot
 * get them from a peer.  With --replace, discard the node's conflicting amendments after asking.
 * path names the charter.  Returns 0 or an exit status. */
int tools_charter_charter_file_submit(const struct tools_call *call, const char *path,
				      const struct catalog_charter *charter);

#endif
