/* tools/command/publish/publish_layout.h - the hooks (node/ingest/state.h) for a source's first
 * file. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_LAYOUT_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_LAYOUT_H

#include "node/ingest/planning.h"
#include "tools/command/call.h"

/* Ask what one row is, and describe the file again if the answer is not the proposal. */
int tools_publish_layout_ask_rows(struct node_ingest_planning *p);

/* Show the layout, and refuse the run unless it is accepted or a dry run.  If it was accepted on a
 * terminal, set needs_consent. */
int tools_publish_layout_confirm(struct node_ingest_planning *p);

/* On a terminal, show a decoded cell, and ask whether it is correct. */
bool tools_publish_layout_confirms_text(struct node_ingest *run, const char *encoding,
					const char *example);

/* Show the counts of a dry run's report, and ask whether to publish.  Returns 0 or an exit status.
 */
int tools_publish_layout_ask_consent(const struct tools_call *call,
				     const struct catalog_value *report);

#endif
