/* tools/command/operate/links.h - `fedcat links`: checks the URLs in this member's listings.
 *
 * It takes a parsed command line, reports its own errors and returns an exit status (enum
 * tools_exit).
 */
#ifndef TOOLS_COMMAND_OPERATE_LINKS_H
#define TOOLS_COMMAND_OPERATE_LINKS_H

#include "tools/command/call.h"

int tools_command_links_run(const struct tools_call *call);

#endif
