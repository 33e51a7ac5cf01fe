/* tools/command/publish/publish_sources.h - the input files of a publishing run: those on the
 * command line and those fetched from portals.
 */
#ifndef TOOLS_COMMAND_PUBLISH_PUBLISH_SOURCES_H
#define TOOLS_COMMAND_PUBLISH_PUBLISH_SOURCES_H

#include <stdbool.h>

#include "tools/command/call.h"
#include "tools/command/publish/publish_tally.h"
#include "tools/harvest/harvest.h"

/* One file.  Strings are borrowed from the sources, or from the call. */
struct tools_publish_source {
	const char *path;
	const char *name;   /* as the report calls it: the path, or the address of the page */
	const char *given;  /* the argument that it belongs to */
	const char *format; /* what its portal speaks; NULL: it is a file of the user's */
	bool is_page;       /* of a list whose completeness the harvester has judged */
	bool is_supplement; /* as in struct tools_pages_item */
};

struct tools_publish_sources {
	struct node_reader *reader; /* parses them; borrowed */
	const char *mapping;        /* the text of --mapping, borrowed; NULL: none */
	struct tools_publish_source *list;
	size_t count;
	struct tools_harvest **harvests; /* one for each address */
	size_t harvest_count;
	bool has_supplements;
};

/* Fetch the addresses among the call's arguments.  The caller ends *ret_sources with _close().
 * Returns 0, or an exit status after saying what went wrong. */
int tools_publish_sources_open(const struct tools_call *call, struct node_reader *reader,
			       const char *mapping, struct tools_publish_sources *ret_sources);

/* Make sources->list from the arguments and the current pages of their harvests.  Returns 0,
 * -ENOMEM. */
int tools_publish_sources_list(const struct tools_call *call,
			       struct tools_publish_sources *sources);

/* is_done: all of it was published, so that the next run asks the portals anew. */
void tools_publish_sources_close(struct tools_publish_sources *sources, bool is_done);

/* Put into the tally's notes what the portals are, and into tally->broken and tally->doubt why
 * something of them may be missing. */
void tools_publish_sources_note(const struct tools_publish_sources *sources,
				struct tools_publish_tally *tally);

#endif
