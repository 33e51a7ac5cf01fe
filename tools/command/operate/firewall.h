/* tools/command/operate/firewall.h - `fedcat doctor --firewall`: the connections that a firewall
 * must allow for a node. */
#ifndef TOOLS_COMMAND_OPERATE_FIREWALL_H
#define TOOLS_COMMAND_OPERATE_FIREWALL_H

#include "tools/command/call.h"

/* Print the rules, without connecting to anything but fedcatd.  Returns an exit status. */
int tools_firewall_run(const struct tools_call *call, const char *dir);

#endif
