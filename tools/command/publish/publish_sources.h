/* tools/command/publish/publish_sources.h - the input files of a publishing run: those on the
 * command line and those fetched from portals.
 */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_SOURCES_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_SOURCES_H

#include "tools/command/call.h"
#include "node/ingest/state.h"
#include "tools/harvest/harvest.h"

/* The harvester sets this environment variable for a portal that is not in the configuration file.
 * It selects a separate cache, because the operator's may hold responses from private addresses. */
#define TOOLS_PUBLISH_PORTAL_VARIABLE "_FEDCAT_PORTAL_RUN" /* FEDCAT_* would be a setting */

struct tools_publish_sources {
	struct node_ingest_input input;
	const char *mapping;             /* the text of --mapping, borrowed; NULL: none */
	char *stored_mapping;            /* of --source, if it was used for fetching instead */
	struct tools_harvest **harvests; /* one per URL */
	size_t harvest_count;
};

/* Fetch the URLs among the call's arguments.  The caller releases *ret_sources with _close().
 * Returns 0, or an exit status after reporting the error. */
int tools_publish_sources_open(const struct tools_call *call, struct node_reader *reader,
			       const char *mapping, struct tools_publish_sources *ret_sources);

/* Make sources->list from the arguments and the current pages of their harvests.  Returns 0,
 * -ENOMEM. */
int tools_publish_sources_list(const struct tools_call *call,
			       struct tools_publish_sources *sources);

/* Release the sources.  is_done: all were published, so the next run fetches them again. */
void tools_publish_sources_close(struct tools_publish_sources *sources, bool is_done);

/* Describe the portals in the tally's notes, and set tally->broken and tally->doubt to the reasons
 * why records may be missing. */
void tools_publish_sources_note(const struct tools_publish_sources *sources,
				struct node_ingest_tally *tally);

/* Tell the run of the records that a portal has, but did not deliver. */
void tools_publish_sources_add_unread(const struct tools_publish_sources *sources,
				      struct node_ingest *run);

#endif
