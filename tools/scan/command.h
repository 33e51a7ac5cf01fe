/* tools/scan/command.h - `fedcat scan`: adds sizes, digests and columns to this member's listings.
 *
 * It takes a parsed command line, reports its own errors and returns an exit status (enum
 * tools_exit).
 */
#ifndef TOOLS_SCAN_COMMAND_H
#define TOOLS_SCAN_COMMAND_H

#include "tools/command/call.h"

int tools_scan_command_run(const struct tools_call *call);

#endif
