/* tools/editor/review/cache.h - keeps the quality report of the member's listings between requests.
 *
 * New entries of the member's log update the report. It is rebuilt after a link check or an
 * amendment, and each day. A thread does both, so that a large catalogue does not delay a page by
 * more than EDITOR_CACHE_WAIT_S; until it has finished, requests get the previous report.
 *
 * The host's report is always kept. Tenants share EDITOR_CACHE_TENANTS_MAX places, and the
 * report that was used least recently is dropped. This bounds the memory and the threads.
 *
 * Threads  any.
 */
#ifndef TOOLS_EDITOR_REVIEW_CACHE_H
#define TOOLS_EDITOR_REVIEW_CACHE_H

#include "tools/editor/http/request.h"
#include "tools/quality/report.h"

#define EDITOR_CACHE_WAIT_S      1
#define EDITOR_CACHE_TENANTS_MAX 4

struct editor_cached {
	const struct tools_quality_report *report; /* NULL: the first one is not ready */
	bool is_updating;                          /* report is missing or out of date */
	uint64_t listing_count;                    /* always current */
	uint64_t shown_count;                      /* those that are neither hidden nor delisted */
	struct editor_snapshot *snapshot;          /* private */
};

/* Borrow the report until editor_cache_return(), which also accepts {0}. Returns 0, or as
 * editor_request_ask() with request->error. */
int editor_cache_take(struct editor_request *request, struct editor_cached *ret_cached);
void editor_cache_return(struct editor_cached *cached);

/* After the last request: for the host, wait for all threads and free all reports. */
void editor_cache_close(struct editor *editor);

#endif
