/* tools/editor/source/collector.h - turns hosted members' scans, and the scheduled harvests that
 * need a review, into drafts.  A source has at most one such draft, and none if nothing changed. */
#ifndef TOOLS_EDITOR_SOURCE_COLLECTOR_H
#define TOOLS_EDITOR_SOURCE_COLLECTOR_H

#include "tools/editor/http/tenants.h"
#include "tools/editor/upload/reading.h"

/* Set the first two members, which are borrowed, and zero the rest. */
struct editor_collector {
	struct editor *host;
	struct editor_tenants *tenants;
	struct editor_reading_state state;
	pthread_t thread;
	bool has_thread;
};

/* Start a thread for the runs in the spool, unless one is running.  One caller at a time. */
void editor_collector_tick(struct editor_collector *collector);
void editor_collector_close(struct editor_collector *collector);

#endif
