/* tools/command/search/install.h - `fedcat dictionary install`: installs the system's dictionary
 * packages for some languages, and adds them to the node.
 */
#ifndef TOOLS_COMMAND_SEARCH_INSTALL_H
#define TOOLS_COMMAND_SEARCH_INSTALL_H

#include "tools/command/call.h"

/* Returns an exit status. */
int tools_command_install_run(const struct tools_call *call);

#endif
