/* tools/command/publish/publish_layout.h - the hooks (node/source/run/state.h) for a named source's
 * first table. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_LAYOUT_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_LAYOUT_H

#include "node/source/run/planning.h"

/* Ask what one row is, and describe the file again if the answer is not the proposal. */
int tools_publish_layout_ask_rows(struct node_run_planning *p);

/* Show the layout, and refuse the run unless it is accepted or a dry run. */
int tools_publish_layout_confirm(struct node_run_planning *p);

#endif
