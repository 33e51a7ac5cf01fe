/* tools/command/publish/publish_confirm.h - checks at paged sources that the listings which a run
 * would withdraw are really gone. */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_CONFIRM_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_CONFIRM_H

#include "tools/command/publish/publish_options.h"

/* Whether a source is paged, and none is known to be partial, which withdraws nothing anyway. */
bool tools_publish_confirm_is_needed(const struct tools_publish_sources *sources);

/* Check the member's listings with these ids, the first of those that are missing, at each paged
 * source, and update sources with the result.  No run may be open.  Returns 0, or an exit status
 * after printing an error. */
int tools_publish_confirm_missing(struct tools_publish_run *command, const char *member,
				  const struct catalog_value *ids);

/* Whether missing listings may be withdrawn although a portal returned fewer records than it
 * announced, because each was looked up, or will be after this rehearsal. */
bool tools_publish_confirm_lifts_doubt(const struct node_ingest *run);

#endif
