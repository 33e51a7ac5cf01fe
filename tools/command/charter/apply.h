/* tools/command/charter/apply.h - sends a join request to an application in a member's inbox. */
#ifndef TOOLS_COMMAND_CHARTER_APPLY_H
#define TOOLS_COMMAND_CHARTER_APPLY_H

#include "tools/command/operate/charter_source.h"

#define TOOLS_APPLY_LINK_BYTES 512

/* Ask the node at the source's URL whether a member accepts applications. */
bool tools_apply_is_offered(const struct tools_charter_source *source);

/* If --apply is given, send the request, and write the status link to dir and to ret_link.  Returns
 * 0 or an exit status. */
int tools_apply_send(const struct tools_call *call, const char *dir,
		     const struct tools_charter_source *source, struct catalog_span request,
		     char ret_link[TOOLS_APPLY_LINK_BYTES]);

#endif
