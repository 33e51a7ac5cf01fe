/* tools/command/publish/quality.h - `fedcat quality`: advice on the member's own listings. */
#ifndef TOOLS_COMMAND_PUBLISH_QUALITY_H
#define TOOLS_COMMAND_PUBLISH_QUALITY_H

#include "tools/command/call.h"

/* Returns an exit status. */
int tools_command_quality_run(const struct tools_call *call);

#endif
