/* tools/command/search/log.h - `fedcat log`: prints a member's entries, newest first, or the
 * changes between the versions of one listing.
 *
 * It takes a parsed command line, reports its own errors and returns an exit status (enum
 * tools_exit).
 */
#ifndef TOOLS_COMMAND_SEARCH_LOG_H
#define TOOLS_COMMAND_SEARCH_LOG_H

#include "tools/command/call.h"

int tools_command_log_run(const struct tools_call *call);

#endif
