/* tools/harvest/recover.h - reads a page that fails because of a bad record in smaller parts, and
 * skips that record.
 *
 * A list with positions is bisected.  OAI-PMH has none, so the page's records are requested one by
 * one.  Either starts with a request that shows whether the server works at all.
 *
 * Limits   for one list: TOOLS_RECOVER_REQUESTS_MAX requests, which are not retried, and
 *          TOOLS_RECOVER_ADJACENT_MAX unexplained failures of adjacent records.
 */
#ifndef TOOLS_HARVEST_RECOVER_H
#define TOOLS_HARVEST_RECOVER_H

#include "tools/harvest/pager.h"

#define TOOLS_RECOVER_REQUESTS_MAX 1000
#define TOOLS_RECOVER_ADJACENT_MAX 10

/* The caller sets the first three members for a pass over a list, and zeroes the others. */
struct tools_recover {
	struct tools_pager *pager;
	/* Fetch url, and add a valid page to the list if it `counts`.  The caller ends *ret_page.
	 * Returns 0, with ret_page->problem if a record may have caused a failure; or an error. */
	int (*get)(void *arg, const char *url, bool counts, struct tools_page *ret_page,
		   struct node_error *ret_error);
	void *arg;
	unsigned requests, adjacent;
	uint64_t passed; /* positions that the last call read or skipped */
};

/* Read the records of the failed page at url, which follows `before` records.  page_size is that of
 * the first page, or 0.  The URL of the following page, if any, is appended to ret_next.
 * Returns 0, -ENOTSUP if the page cannot be narrowed or the server fails anyway, -EAGAIN at a
 * limit, -ENOMEM, or as `get`. */
int tools_recover_page(struct tools_recover *recover, const char *url,
		       const struct tools_page *failed, uint64_t before, uint64_t page_size,
		       struct catalog_buffer *ret_next, struct node_error *ret_error);

/* Name the records that a CSW list skipped or silently omitted, from the server's brief Dublin Core
 * records.  Changes nothing if these do not account for the total.  Returns 0, -EINTR, -ENOMEM. */
int tools_recover_name_csw(struct tools_pager *pager);

#endif
