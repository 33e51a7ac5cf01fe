/* tools/command/publish/columns.h - saves the mappings of `fedcat publish --map` in the file
 * "columns". */
#ifndef TOOLS_COMMAND_PUBLISH_COLUMNS_H
#define TOOLS_COMMAND_PUBLISH_COLUMNS_H

#include "node/home/columns.h"
#include "tools/command/call.h"

/* Save the mappings if more than the first kept_count are given; report a failure on standard
 * error. */
void tools_columns_keep(const struct tools_call *call, const struct node_columns *columns,
			size_t kept_count);

#endif
