/* tools/command/publish/harvest_usage.h - collects views and clicks from the other nodes. */
#ifndef TOOLS_COMMAND_PUBLISH_HARVEST_USAGE_H
#define TOOLS_COMMAND_PUBLISH_HARVEST_USAGE_H

#include "tools/command/call.h"

/* Collect now.  With if_due, do nothing if collect-usage is off or the last collection ended less
 * than a day ago.  Returns an exit status; the problems of other nodes are only printed. */
int tools_harvest_usage_collect(const struct tools_call *call, const char *dir, bool if_due);

#endif
