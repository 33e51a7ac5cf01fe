/* tools/editor/home/cache.h - keeps the quality report of the member's listings between requests.
 *
 * The report is rebuilt when the member's log has grown, the links have been checked again or the
 * day has changed. A thread does this, so that a large catalogue does not delay a page by more than
 * TOOLS_EDITOR_CACHE_WAIT_S; until it has finished, requests get the previous report.
 *
 * The host's report is always kept. Tenants share TOOLS_EDITOR_CACHE_TENANTS_MAX places, and the
 * report that was used least recently is dropped. This bounds the memory and the threads.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_HOME_CACHE_H
#define TOOLS_EDITOR_HOME_CACHE_H

#include "tools/editor/http/request.h"
#include "tools/quality/report.h"

#define TOOLS_EDITOR_CACHE_WAIT_S      1
#define TOOLS_EDITOR_CACHE_TENANTS_MAX 4

struct tools_editor_cached {
	const struct tools_quality_report *report; /* NULL: the first one is not ready */
	bool is_updating;                          /* report is missing or out of date */
	uint64_t listing_count;                    /* always current */
	struct tools_editor_snapshot *snapshot;    /* private */
};

/* Borrow the report until tools_editor_cache_return(), which also accepts {0}. Returns 0, or as
 * tools_editor_request_ask() with request->error. */
int tools_editor_cache_take(struct tools_editor_request *request,
			    struct tools_editor_cached *ret_cached);
void tools_editor_cache_return(struct tools_editor_cached *cached);

/* After the last request: for the host, wait for all threads and free all reports. */
void tools_editor_cache_close(struct tools_editor *editor);

#endif
