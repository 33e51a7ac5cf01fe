/* tools/command/publish/harvest_probe.h - probes the node's own public URL, and records the result.
 *
 * The harvester does this because fedcatd has no HTTP client.  No redirect is followed.
 */
#ifndef TOOLS_COMMAND_PUBLISH_HARVEST_PROBE_H
#define TOOLS_COMMAND_PUBLISH_HARVEST_PROBE_H

#include "tools/command/call.h"

/* Probe once or, with repeats, every five minutes until an interrupt.  Returns an exit status. */
int tools_harvest_probe_run(const struct tools_call *call, const char *dir, bool repeats);

#endif
