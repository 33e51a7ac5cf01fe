/* tools/harvest/pager.h - fetches all pages of one list and decides whether the list is complete.
 *
 * A list is complete only with positive evidence: it has as many distinct records as the server
 * announced; or no total was announced, the protocol ended the list, and nothing suggests a page
 * limit.  A record that the server cannot deliver is skipped (tools/harvest/recover.h), and counts
 * towards the total.
 *
 * Limits   TOOLS_PAGER_PAGES_MAX pages.
 * Threads  none: one caller at a time.
 */
#ifndef TOOLS_HARVEST_PAGER_H
#define TOOLS_HARVEST_PAGER_H

#include "catalog/base/value.h"
#include "tools/harvest/response.h"
#include "tools/harvest/idset.h"
#include "tools/harvest/page.h"
#include "tools/harvest/pages.h"

#define TOOLS_PAGER_PAGES_MAX 100000

/* The caller zeroes it, sets the first group of members and calls tools_pager_run(). */
struct tools_pager {
	struct tools_response *ask;
	enum tools_page_kind kind;
	const struct tools_idset *known; /* omit pages that have only these records; may be NULL */
	bool stops_at_total;             /* the caller only needs the size of the list */
	bool wants_unknown;              /* it needs only `unknown`; no bad record is skipped */

	char *first; /* the URL of the first page */
	struct tools_pages pages;
	struct tools_idset ids; /* of all records */
	uint64_t read, total;   /* distinct records; the largest total announced, or 0 */
	bool is_paged;          /* it is, or could have been, more than one page */
	bool has_rdf;           /* as in struct tools_page, of any page */
	char format[TOOLS_PAGE_FORMAT_BYTES]; /* likewise, of the first page that has one */
	struct catalog_buffer sample;         /* the id of one record, NUL-terminated; or empty */
	struct catalog_buffer unknown;        /* the ids that `known` lacks, each NUL-terminated */
	struct catalog_value *skipped;        /* see tools/harvest/skipped.h; NULL if none was */
	bool is_short; /* the only doubt is that it has fewer records than the total */
	enum tools_page_error error;
	struct node_error broken; /* why a page could not be fetched; "" if all were */
	struct node_error doubt;  /* why the list is incomplete nonetheless; "" if it is complete */
};

/* Fetch the list that starts at url (copied).  A failure after the first page is not an error: it
 * is reported in pager->broken.  Returns 0, -EBADMSG and pager->error if the first response is not
 * a page of the list, -EINTR, -ENOMEM, or as tools_response_page(). */
int tools_pager_run(struct tools_pager *pager, const char *url, struct node_error *ret_error);

bool tools_pager_is_complete(const struct tools_pager *pager);

/* Whether the list was read to its end, but some of its records were not delivered. */
bool tools_pager_has_gaps(const struct tools_pager *pager);

/* Free the results, so that the pager can run again. */
void tools_pager_close(struct tools_pager *pager);

#endif
